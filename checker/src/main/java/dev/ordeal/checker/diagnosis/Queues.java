package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.model.Absent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What goes wrong with queues and stacks: an element is lost, or comes twice, from nowhere, or out of order.
final class Queues {
    private static final Set<String> ADDS = Set.of("enqueue", "push", "insert", "send");
    private static final Set<String> TAKES = Set.of("dequeue", "pop", "poll", "receive");
    private static final int MAX_ELEMENTS_NAMED = 8;

    /// Everything that was done with one element.
    private static final class Element {
        final List<Operation> adds = new ArrayList<>();
        final List<Operation> takes = new ArrayList<>();

        /// The operation that added it, where that is certain.
        Optional<Operation> added() {
            return adds.stream().filter(it -> adds.size() == 1 && Core.answered(it)).findFirst();
        }
    }

    private final Core core;
    private final Map<Object, Element> elements = new HashMap<>();
    private final List<Operation> unknownTakes = new ArrayList<>();

    private Queues(Core core) {
        this.core = core;
        core.ofTheSameObject()
                .filter(operation -> operation.outcome() != Outcome.FAILED)
                .forEach(operation -> {
                    if (adds(operation)) {
                        of(operation.argument()).adds.add(operation);
                    } else if (takes(operation)) {
                        Core.seen(operation)
                                .ifPresentOrElse(
                                        seen -> of(seen).takes.add(operation),
                                        () -> unknownTakes.add(operation));
                    }
                });
    }

    private Element of(@Nullable Object element) {
        return elements.computeIfAbsent(Core.orAbsent(element), e -> new Element());
    }

    static boolean adds(Operation operation) {
        return ADDS.contains(operation.f());
    }

    static boolean takes(Operation operation) {
        return TAKES.contains(operation.f());
    }

    static boolean foundNothing(Operation operation) {
        return takes(operation) && Core.seen(operation).orElse("") == Absent.ABSENT;
    }

    static Optional<Diagnosis> diagnose(Core core) {
        return core.all(o -> adds(o) || takes(o)) ? new Queues(core).diagnosed() : Optional.empty();
    }

    private Optional<Diagnosis> diagnosed() {
        for (Operation take : core.where(it -> takes(it) && Core.seen(it).isPresent())) {
            Optional<Diagnosis> known =
                    Core.seen(take).orElseThrow() == Absent.ABSENT
                            ? missed(take)
                            : unexpected(take).or(() -> outOfOrder(take));
            if (known.isPresent()) {
                return known;
            }
        }
        return Optional.empty();
    }

    /// Somebody got what nobody had added, or what another had got.
    private Optional<Diagnosis> unexpected(Operation take) {
        Object value = Core.seen(take).orElseThrow();
        Element element = of(value);
        if (element.adds.isEmpty()) {
            return Diagnosis.found(
                    "phantom element: %s took %s, which nobody added", take, Core.value(value));
        }
        Optional<Operation> other =
                element.takes.stream().filter(o -> !o.equals(take) && core.has(o)).findFirst();
        if (element.adds.size() == 1 && other.isPresent()) {
            return Diagnosis.found(
                    "element taken twice: %s and %s both took %s, which was added once",
                    take, other.get(), Core.value(value));
        }
        Operation add = element.adds.getFirst();
        return element.adds.size() == 1 && core.before(take, add)
                ? Diagnosis.found(
                        "element from the future: %s took %s, %s before %s began to add it",
                        take, Core.value(value), core.gap(take, add), add)
                : Optional.empty();
    }

    /// Somebody found nothing, though an element was there.
    private Optional<Diagnosis> missed(Operation empty) {
        List<Operation> neverTaken = new ArrayList<>();
        long unknown = countUnknownTakesBefore(empty);
        for (Operation add : core.where(Queues::adds)) {
            Element element = of(add.argument());
            if (element.added().isEmpty() || !core.before(add, empty)) {
                continue;
            }
            if (element.takes.isEmpty()) {
                neverTaken.add(add);
                if (neverTaken.size() > unknown) {
                    return describeLoss(empty, neverTaken);
                }
            } else if (core.before(empty, element.takes.getFirst())) {
                return Diagnosis.found(
                        "missed element: %s found nothing, %s after %s had added %s, which %s took only later",
                        empty,
                        core.gap(add, empty),
                        add,
                        Core.value(add.argument()),
                        element.takes.getFirst());
            }
        }
        return Optional.empty();
    }

    /// @param adds of elements that nobody got, one more than removals of unknown outcome can have taken
    private Optional<Diagnosis> describeLoss(Operation empty, List<Operation> adds) {
        Operation add = adds.getFirst();
        if (adds.size() == 1) {
            return Diagnosis.found(
                    "lost element: %s found nothing, %s after %s had added %s, which nobody ever got",
                    empty, core.gap(add, empty), add, Core.value(add.argument()));
        }
        return Diagnosis.found(
                "lost element: %s found nothing while one of %s was there, which nobody ever got; %s",
                empty, listElements(adds), describeUnknownTakes(adds.size() - 1));
    }

    /// Somebody got an element while another, which comes first, was there. A stack gives the youngest first.
    private Optional<Diagnosis> outOfOrder(Operation take) {
        Object value = Core.seen(take).orElseThrow();
        Operation own = of(value).added().orElse(null);
        boolean stack = take.f().equals("pop");
        if (own == null || take.f().equals("poll")) {
            return Optional.empty();
        }
        String order = stack ? "after" : "before";
        Set<Operation> neverTaken = new LinkedHashSet<>();
        long unknown = countUnknownTakesBefore(take);
        for (Operation one : core.operations()) {
            Object other = adds(one) ? one.argument() : Core.seen(one).orElse(null);
            Element first = other == null || other.equals(value) ? new Element() : of(other);
            Operation add = first.added().orElse(null);
            if (add == null
                    || !core.before(add, take)
                    || !first.takes.stream().allMatch(t -> core.before(take, t))
                    || !(stack ? core.before(own, add) : core.before(add, own))) {
                continue;
            }
            if (unknown == 0 || !first.takes.isEmpty()) {
                return Diagnosis.found(
                        "out of order: %s took %s while %s was there, which had been added %s it",
                        take, Core.value(value), Core.value(other), order);
            }
            neverTaken.add(add);
            if (neverTaken.size() > unknown) {
                return Diagnosis.found(
                        "out of order: %s took %s while one of %s was there, which had been added %s it; %s",
                        take,
                        Core.value(value),
                        listElements(neverTaken),
                        order,
                        describeUnknownTakes(unknown));
            }
        }
        return Optional.empty();
    }

    /// Counts the removals without a known result that began before an operation returned. Each may have removed any element that
    /// nobody got.
    private long countUnknownTakesBefore(Operation operation) {
        return unknownTakes.stream().filter(take -> !core.before(operation, take)).count();
    }

    private static String listElements(Collection<Operation> adds) {
        List<String> values = adds.stream().map(add -> Core.value(add.argument())).toList();
        return Descriptions.firstOf(values, MAX_ELEMENTS_NAMED, ", ");
    }

    private static String describeUnknownTakes(long count) {
        return "removals of unknown outcome can have taken only %s of them".formatted(count);
    }
}
