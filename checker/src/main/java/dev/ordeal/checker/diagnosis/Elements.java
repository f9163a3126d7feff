package dev.ordeal.checker.diagnosis;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.model.UniqueIds;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// What goes wrong with sets and counters, and with those who give out ids.
final class Elements {
    private static final Set<String> CHANGES = Set.of("add", "increment", "decrement");

    private static final int MAX_NAMED = 6;

    private Elements() {}

    static Optional<Diagnosis> diagnose(Core core) {
        if (core.all(operation -> operation.f().startsWith("generate"))) {
            return duplicateId(core.operations());
        }
        return core.size() == 2 ? lost(core).or(() -> declaredTwice(core)) : Optional.empty();
    }

    /// Finds reads that no order of the changes explains. Numbers alone do not show which change is missing.
    static Optional<Diagnosis> count(Core core) {
        List<Operation> reads = core.where(it -> it.f().equals("read"));
        // A set is added to and read, too.
        boolean numbers = reads.stream().allMatch(it -> Core.seen(it).orElse("") instanceof Number);
        if (!numbers || reads.isEmpty()) {
            return Optional.empty();
        }
        Set<String> kinds = core.ofTheSameObject().map(Operation::f).collect(toSet());
        if (!kinds.remove("read") || kinds.isEmpty() || !CHANGES.containsAll(kinds)) {
            return Optional.empty();
        }
        List<Operation> changes = core.where(it -> CHANGES.contains(it.f()));
        if (reads.size() == 2
                && !changes.isEmpty()
                && changes.stream()
                        .allMatch(it ->
                                core.before(reads.getFirst(), it)
                                        && core.before(it, reads.getLast()))) {
            List<String> between =
                    changes.stream()
                            .map(it ->
                                    "%s %s by process %s"
                                            .formatted(
                                                    it.f(),
                                                    Objects.requireNonNullElse(it.argument(), 1),
                                                    it.process()))
                            .toList();
            return Diagnosis.found(
                    "impossible count: %s, then %s succeeded (%s), and then %s",
                    core.saw(reads.getFirst(), ""),
                    Plural.plain(changes.size(), "change"),
                    Descriptions.firstOf(between, MAX_NAMED, ", "),
                    core.saw(reads.getLast(), ""));
        }
        String seen = reads.stream().map(read -> core.saw(read, "")).collect(joining(", and "));
        return Diagnosis.found(
                "impossible count: %s, which no ordering of the increments can produce", seen);
    }

    /// Finds a read of a set or list with an element that it cannot have.
    static Optional<Diagnosis> phantom(Core core) {
        Operation read = core.operations().getFirst();
        if (core.size() != 1 || !(Core.seen(read).orElse("") instanceof Collection<?> seen)) {
            return Optional.empty();
        }
        Map<Object, List<Operation>> adds =
                core.ofTheSameObject()
                        .filter(it -> adds(it, read))
                        .collect(groupingBy(Elements::argument));
        if (adds.isEmpty()) {
            return Optional.empty();
        }
        Set<Object> met = new HashSet<>();
        for (Object element : seen) {
            List<Operation> of = adds.getOrDefault(element, List.of());
            String why =
                    of.isEmpty()
                            ? ", which nobody added"
                            : of.stream().allMatch(add -> add.outcome() == Outcome.FAILED)
                                    ? ", which %s failed to add"
                                    : of.stream().allMatch(add -> core.before(read, add))
                                            ? " before %s added it"
                                            : !met.add(element) && of.size() == 1
                                                    ? " twice, which %s added once"
                                                    : "";
            if (!why.isEmpty()) {
                return Diagnosis.found(
                        "phantom element: %s read a %s with %s" + why,
                        read,
                        collection(core),
                        Core.value(element),
                        of.isEmpty() ? "" : of.getFirst());
            }
        }
        return Optional.empty();
    }

    /// Whether an operation adds an element to what this read returns. A watch returns all writes.
    private static boolean adds(Operation operation, Operation read) {
        return read.f().equals("watch")
                ? operation.f().equals("write")
                : operation.f().equals("add") || operation.f().equals("append");
    }

    private static Optional<Diagnosis> duplicateId(List<Operation> operations) {
        if (operations.size() != 2 || operations.stream().anyMatch(it -> Core.seen(it).isEmpty())) {
            return Optional.empty();
        }
        Operation one = operations.getFirst();
        Operation other = operations.getLast();
        List<?> others = UniqueIds.ids(Core.seen(other).orElseThrow());
        return UniqueIds.ids(Core.seen(one).orElseThrow()).stream()
                .filter(others::contains)
                .findFirst()
                .flatMap(id ->
                        Diagnosis.found(
                                "duplicate id: %s and %s both got %s", one, other, Core.value(id)));
    }

    /// Of a set or list that only grows, a read that lacks what had been added, or seen, before it began.
    private static Optional<Diagnosis> lost(Core core) {
        Operation first = core.operations().getFirst();
        Operation read = core.operations().getLast();
        if (!core.before(first, read)
                || !Core.answered(first)
                || core.ofTheSameObject().noneMatch(operation -> adds(operation, read))
                || core.ofTheSameObject().anyMatch(operation -> operation.f().equals("remove"))) {
            return Optional.empty();
        }
        Set<Object> missing = new LinkedHashSet<>(elements(first, read));
        elements(read, read).forEach(missing::remove);
        if (missing.isEmpty() || adds(read, read)) {
            return Optional.empty();
        }
        Object element = missing.iterator().next();
        boolean back =
                core.ofTheSameObject()
                        .filter(operation -> core.before(read, operation))
                        .filter(operation -> !adds(operation, read))
                        .anyMatch(operation -> elements(operation, read).contains(element));
        return Diagnosis.found(
                "%s: %s %s %s, and %s later %s read the %s without it",
                back ? "stale read" : "lost element",
                first,
                adds(first, read) ? "added" : "read",
                Core.value(element),
                core.gap(first, read),
                read,
                collection(core));
    }

    private static String collection(Core core) {
        return core.ofTheSameObject().anyMatch(it -> it.f().equals("add")) ? "set" : "list";
    }

    /// The elements that an operation shows to be there.
    private static Collection<?> elements(Operation operation, Operation read) {
        if (adds(operation, read)) {
            return Set.of(argument(operation));
        }
        return Core.seen(operation).orElse("") instanceof Collection<?> seen ? seen : Set.of();
    }

    private static Object argument(Operation add) {
        return Objects.requireNonNullElse(add.argument(), "");
    }

    /// Finds a list that was declared although there was one.
    private static Optional<Diagnosis> declaredTwice(Core core) {
        Operation first = core.operations().getFirst();
        Operation second = core.operations().getLast();
        if (!second.f().equals("declare")
                || !Core.answered(second)
                || !(Core.seen(first).orElse(argument(first)) instanceof List<?> list)) {
            return Optional.empty();
        }
        String had = first.f().equals("read") ? "read" : "declared";
        return Diagnosis.found(
                "second declaration: %s declared %s, though %s had %s %s",
                second, Core.value(second.argument()), first, had, Core.value(list));
    }
}
