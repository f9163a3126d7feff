package dev.ordeal.checker.diagnosis;

import static java.util.stream.Collectors.groupingBy;

import dev.ordeal.checker.Damage;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.model.Absent;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Recognizes violations of objects with one value: `read`, `write`, `cas` and similar operations.
record Registers(Core core) {
    private static final Set<String> READS = Set.of("read", "get");
    private static final Set<String> WRITES = Set.of("write", "put", "declare");
    private static final Comparator<Operation> BY_RETURN =
            Comparator.comparingLong(Operation::returnedNanos);

    static Optional<Diagnosis> diagnose(Core core) {
        if (!core.all(it -> read(it) || write(it) || cas(it))) {
            return Optional.empty();
        }
        Registers registers = new Registers(core);
        return core.size() == 1
                ? registers.unwritten(core.operations().getFirst())
                : registers.lostUpdate().or(registers::staleRead);
    }

    private static boolean read(Operation operation) {
        return READS.contains(operation.f()) && !(operation.argument() instanceof List);
    }

    private static boolean write(Operation operation) {
        return WRITES.contains(operation.f());
    }

    private static boolean cas(Operation operation) {
        return operation.f().equals("cas")
                && operation.argument() instanceof List<?> pair
                && pair.size() == 2;
    }

    /// The value that a successful operation found: the result of a read, or the expected value of a compare-and-set.
    private static Optional<Object> found(Operation operation) {
        if (read(operation)) {
            return Core.seen(operation);
        }
        return operation.argument() instanceof List<?> pair
                        && cas(operation)
                        && Core.answered(operation)
                ? Optional.of(Core.orAbsent(pair.getFirst()))
                : Optional.empty();
    }

    /// The value that an operation writes if it happens.
    private static Optional<Object> left(Operation operation) {
        if (write(operation)) {
            return Optional.of(Core.orAbsent(operation.argument()));
        }
        return operation.argument() instanceof List<?> pair && cas(operation)
                ? Optional.of(Core.orAbsent(pair.getLast()))
                : Optional.empty();
    }

    /// Finds a value that no operation, or only a failed one, wrote.
    private Optional<Diagnosis> unwritten(Operation reader) {
        Optional<Object> seen = Core.seen(reader);
        if (!read(reader) || seen.isEmpty()) {
            return Optional.empty();
        }
        Object value = seen.get();
        List<Operation> writers = core.ofTheSameObject().filter(o -> left(o).equals(seen)).toList();
        String saw = core.saw(reader, "");
        boolean began = mayHaveBegunAs(value, reader);
        String initial = began ? "initial value or " : "";
        if (began) {
            String initially = "--initial " + Core.value(value) + " says that the object began so";
            saw = initially + "; otherwise, " + saw;
        }
        if (writers.isEmpty()) {
            return Diagnosis.found("%sphantom read: %s, which nobody wrote", initial, saw);
        }
        Operation writer = writers.getFirst();
        if (writers.stream().allMatch(it -> it.outcome() == Outcome.FAILED)) {
            return Diagnosis.found(
                    "%saborted read: %s, which only the %s of %s wrote, and that had failed: either it was visible all the same, or that client took an unknown outcome for a failure",
                    initial, saw, writer.f(), writer);
        }
        return writers.stream().allMatch(it -> core.before(reader, it))
                ? Diagnosis.found(
                        "read from the future: %s, %s before %s began to write it",
                        saw, core.gap(reader, writer), writer)
                : Optional.empty();
    }

    /// Whether this is what objects usually hold at first, and before the read began, nobody had written, or found the object absent.
    private boolean mayHaveBegunAs(Object value, Operation reader) {
        return Set.of(0L, "", "0", false, List.of(), Map.of()).contains(value)
                && core.ofTheSameObject()
                        .filter(it -> core.before(it, reader) && Core.answered(it))
                        .allMatch(it ->
                                left(it).isEmpty()
                                        && !(read(it)
                                                && Core.seen(it)
                                                        .equals(Optional.of(Absent.ABSENT))));
    }

    /// Finds two compare-and-sets that replaced the same value.
    private Optional<Diagnosis> lostUpdate() {
        List<Operation> changes = core.where(it -> cas(it) && Core.answered(it));
        if (changes.size() != 2 || !core.where(Registers::read).isEmpty()) {
            return Optional.empty();
        }
        Operation one = changes.getFirst();
        Operation other = changes.getLast();
        String found = text(found(one));
        return found(one).equals(found(other))
                ? Diagnosis.found(
                        "lost update: %s replaced %s with %s, and %s replaced the same %s with %s",
                        core.who(one),
                        found,
                        text(left(one)),
                        core.who(other),
                        found,
                        text(left(other)))
                : Optional.empty();
    }

    /// Finds a value that was seen after another operation had replaced it.
    private Optional<Diagnosis> staleRead() {
        List<Operation> seeing = core.where(operation -> found(operation).isPresent());
        if (seeing.isEmpty()) {
            return Optional.empty();
        }
        Operation stale = seeing.getLast();
        Object old = found(stale).orElseThrow();
        Set<Object> origins = withOrigins(old);
        Operation by =
                core.where(it -> core.before(it, stale) && Core.answered(it)).stream()
                        .filter(it -> !origins.contains(current(it).orElse(old)))
                        .max(BY_RETURN)
                        .orElse(null);
        if (by == null) {
            return Optional.empty();
        }
        Set<Object> replaced = replacedBy(by);
        Object origin = origins.stream().filter(replaced::contains).findFirst().orElse(null);
        if (origin == null) {
            return Optional.empty();
        }
        String still =
                read(stale)
                        ? core.saw(stale, " still")
                        : "%s still replaced %s with %s"
                                .formatted(core.who(stale), Core.value(old), text(left(stale)));
        if (!origin.equals(old)) {
            still += " (%s was made from %s)".formatted(Core.value(old), Core.value(origin));
        }
        String replacedValue = origin.equals(old) ? "it" : Core.value(origin);
        String after =
                read(by)
                        ? core.saw(by, " had")
                        : old == Absent.ABSENT
                                ? core.who(by) + " had written " + text(left(by))
                                : core.who(by)
                                        + " had replaced "
                                        + replacedValue
                                        + " with "
                                        + text(left(by));
        if (core.fate()
                .map(Damage.Fate.LOST::equals)
                .orElseGet(() -> isGone(by, origins) && !mayBeOlder(by, old))) {
            String later = core.gap(by, stale) + " later " + still;
            return cameBack(stale, old, core.gap(by, stale) + " after " + after)
                    .or(() -> lostWrite(by, later));
        }
        return Diagnosis.found(
                "%s: %s, %s after %s",
                read(stale) ? "stale read" : "lost update", still, core.gap(by, stale), after);
    }

    /// Whether the value that a read saw was sent before the other one. Then that read may be the stale one, and nothing was lost.
    private boolean mayBeOlder(Operation read, Object other) {
        Optional<Long> sent = found(read).flatMap(this::lastSent);
        Optional<Long> otherSent = lastSent(other);
        return read(read)
                && sent.isPresent()
                && otherSent.isPresent()
                && sent.get() < otherSent.get();
    }

    private Optional<Long> lastSent(Object value) {
        return core.ofTheSameObject()
                .filter(it -> left(it).equals(Optional.of(value)))
                .map(Operation::invokedNanos)
                .max(Long::compare);
    }

    /// A write without a response took effect, and once more after another one. A client or a proxy may have repeated it.
    private Optional<Diagnosis> cameBack(Operation reader, Object value, String after) {
        return core.ofTheSameObject()
                .filter(it -> left(it).equals(Optional.of(value)) && !core.before(reader, it))
                .filter(it -> it.outcome() != Outcome.FAILED)
                .reduce((earlier, later) -> later)
                .filter(it -> it.outcome() == Outcome.UNKNOWN)
                .flatMap(it ->
                        Diagnosis.found(
                                "%s: %s found %s again, %s; the %s of %s had no response, and took effect twice",
                                Diagnosis.CAME_BACK,
                                core.who(reader),
                                Core.value(value),
                                after,
                                it.f(),
                                it));
    }

    private Optional<Diagnosis> lostWrite(Operation by, String later) {
        if (read(by)) {
            String saw = core.saw(by, "");
            return Diagnosis.found("lost write: %s, which then disappeared: %s", saw, later);
        }
        boolean everSeen = core.ofTheSameObject().anyMatch(it -> found(it).equals(left(by)));
        return Diagnosis.found(
                "lost write: %s wrote %s, which %s: %s",
                core.who(by),
                text(left(by)),
                everSeen ? "was read and then disappeared" : "nobody ever read",
                later);
    }

    /// Whether a newer value was gone, and not only unknown to a node that is behind. From the first operation that found an old value, all is as
    /// if the object had gone back to it. A compare-and-set that changed the old value shows that, and [reads may][LossOrLag].
    private boolean isGone(Operation newer, Set<Object> old) {
        List<Operation> finders =
                core.ofTheSameObject()
                        .filter(it -> core.before(newer, it) && found(it).isPresent())
                        .toList();
        List<Operation> stale =
                finders.stream().filter(it -> old.contains(found(it).orElseThrow())).toList();
        Operation first = Collections.min(stale, BY_RETURN);
        List<Operation> changes =
                core.ofTheSameObject()
                        .filter(it -> left(it).isPresent() && it.outcome() != Outcome.FAILED)
                        .filter(it -> !core.before(it, first))
                        .filter(it -> core.before(newer, it) || !left(it).equals(current(newer)))
                        .toList();
        Optional<Operation> change = changes.stream().filter(Core::answered).min(BY_RETURN);
        List<Operation> witnesses =
                stale.stream()
                        .filter(it -> change.isEmpty() || !core.before(change.get(), it))
                        .toList();
        return (witnesses.stream().anyMatch(Registers::cas)
                        || core.lossOrLag().isLoss(newer, witnesses))
                && followFrom(
                        finders.stream().filter(it -> core.before(first, it)).toList(),
                        old,
                        changes);
    }

    /// Whether operations found only old values and what these changes wrote, and no old value after another one.
    private boolean followFrom(List<Operation> finders, Set<Object> old, List<Operation> changes) {
        Map<Object, Operation> firstWriters = new HashMap<>();
        changes.forEach(it -> firstWriters.putIfAbsent(left(it).orElseThrow(), it));
        Operation movedOn = null;
        for (Operation finder : finders) {
            Object value = found(finder).orElseThrow();
            Operation writer = firstWriters.get(value);
            boolean written = writer != null && !core.before(finder, writer);
            boolean stillOld =
                    old.contains(value) && (movedOn == null || !core.before(movedOn, finder));
            if (!written && !stillOld) {
                return false;
            }
            if (!old.contains(value) && movedOn == null) {
                movedOn = finder;
            }
        }
        return true;
    }

    /// The value that was certainly current when an operation took effect.
    private static Optional<Object> current(Operation operation) {
        Optional<Object> left = left(operation);
        return left.isPresent() ? left : found(operation);
    }

    /// A value, and those from which compare-and-sets made it, the latest first, as far as each was there only once.
    private Set<Object> withOrigins(Object value) {
        Map<Object, List<Operation>> writers =
                core.ofTheSameObject()
                        .filter(it -> left(it).isPresent() && it.outcome() != Outcome.FAILED)
                        .collect(groupingBy(it -> left(it).orElseThrow()));
        Set<Object> values = new LinkedHashSet<>(List.of(value));
        List<Operation> makers = writers.getOrDefault(value, List.of());
        while (makers.size() == 1 && found(makers.getFirst()).isPresent()) {
            Object origin = found(makers.getFirst()).orElseThrow();
            makers = writers.getOrDefault(origin, List.of());
            if (makers.size() > (origin == Absent.ABSENT ? 0 : 1) || !values.add(origin)) {
                break;
            }
        }
        return values;
    }

    /// The values that were certainly current before that of `newer`.
    private Set<Object> replacedBy(Operation newer) {
        Set<Object> values = withOrigins(current(newer).orElseThrow());
        values.add(Absent.ABSENT);
        found(newer).ifPresent(values::add);
        for (Operation same : core.where(it -> current(it).equals(current(newer)))) {
            core.where(it -> core.before(it, same))
                    .forEach(it -> current(it).ifPresent(values::add));
        }
        return values;
    }

    private static String text(Optional<Object> value) {
        return Core.value(value.orElse(Absent.ABSENT));
    }
}
