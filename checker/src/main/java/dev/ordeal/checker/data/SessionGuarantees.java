package dev.ordeal.checker.data;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.linear.Descriptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks the session guarantees of Terry and others (1994) on registers whose written values are unique, for each key.
///
/// - *Monotonic reads*: no process reads an older value than it has read before. Which value is older is known if one process
/// wrote both, or if others read them in this order.
/// - *Read your writes*: after a write, a process reads that value or a newer one. So it reads neither the initial value nor its
/// own earlier writes, and later values have one order for all processes.
/// - *Monotonic writes*: no process sees two writes of one process in the opposite order.
/// - *Writes follow reads*: no process sees a write before another one whose value the writer had read, directly or indirectly.
///
/// Each guarantee demands that some versions are older than others. It is broken if these demands have a cycle, or if a process
/// reads against them.
public enum SessionGuarantees {
    MONOTONIC_READS("monotonic-reads"),
    READ_YOUR_WRITES("read-your-writes"),
    MONOTONIC_WRITES("monotonic-writes"),
    WRITES_FOLLOW_READS("writes-follow-reads");

    private final String title;

    SessionGuarantees(String title) {
        this.title = title;
    }

    public static Optional<Check> named(String name) {
        return Arrays.stream(values())
                .filter(it -> it.title.equals(name))
                .findFirst()
                .map(it ->
                        Check.of(name, (run, bounds) -> it.check(run.history(), bounds.start())));
    }

    private record Step(int version, boolean write, int operation) {}

    /// The versions of one key by number; 0 is the initial one.
    private static final class Key {
        final Map<Object, Integer> versions = new HashMap<>();
        final List<Integer> writers = new ArrayList<>(List.of(-1));
        final Map<Integer, List<Step>> processes = new LinkedHashMap<>();
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation would need a library
    private Finding undecided(String why, Object... words) {
        return Finding.undecided(title, why.formatted(words));
    }

    private Finding check(History history, Budget budget) {
        Map<Object, Key> keys = new LinkedHashMap<>();
        for (int i = 0; i < history.size(); i++) {
            budget.step();
            Deed deed = history.outcome(i) == Outcome.FAILED ? Deed.NONE : Deed.of(history, i);
            if (!deed.writes) {
                continue;
            }
            Key key = keys.computeIfAbsent(orNothing(history.key(i)), k -> new Key());
            Integer other = key.versions.put(deed.written, key.writers.size());
            if (other != null) {
                return undecided(
                        "%s and %s write the same value, so it is unknown which of them a read saw",
                        Descriptions.operation(history, key.writers.get(other)),
                        Descriptions.operation(history, i));
            }
            key.writers.add(i);
        }
        int seenValues = 0;
        for (int i = 0; i < history.size(); i++) {
            budget.step();
            if (history.outcome(i) != Outcome.OK) {
                continue;
            }
            Key key = keys.computeIfAbsent(orNothing(history.key(i)), k -> new Key());
            List<Step> steps =
                    key.processes.computeIfAbsent(history.processId(i), p -> new ArrayList<>());
            Deed deed = Deed.of(history, i);
            Object seen = deed.seen;
            boolean reads = this != MONOTONIC_READS || !deed.writes;
            if (!NOTHING.equals(seen) && reads) {
                if (seen == null && key.versions.containsKey(NOTHING)) {
                    return undecided(
                            "%s may have seen the initial value or one that was deleted",
                            Descriptions.operation(history, i));
                }
                Integer version = seen == null ? Integer.valueOf(0) : key.versions.get(seen);
                if (version == null) {
                    return undecided(
                            "%s saw a value that nobody wrote", Descriptions.operation(history, i));
                }
                seenValues++;
                steps.add(new Step(version, false, i));
            }
            if (deed.writes) {
                steps.add(new Step(key.versions.getOrDefault(deed.written, 0), true, i));
            }
        }
        if (seenValues == 0) {
            return undecided("no read succeeded, so there is nothing to check");
        }
        Stream<Evidence> broken =
                keys.values().stream().flatMap(key -> broken(key, history, budget).stream());
        List<Evidence> evidence = broken.limit(1).toList();
        String valid = "%s reads show nothing against %s".formatted(seenValues, title);
        Map<String, Object> figures = Map.of("reads", seenValues);
        return Finding.of(
                title,
                evidence,
                List.of(),
                valid,
                Compared.of(seenValues, Unit.READ),
                List.of(),
                figures);
    }

    /// Reads against an order of versions.
    ///
    /// @param operations those that demand the order, perhaps repeatedly
    private Optional<Evidence> broken(String what, List<Integer> operations, History history) {
        List<Integer> all = operations.stream().distinct().toList();
        Stream<String> said = all.stream().map(i -> Descriptions.operation(history, i));
        String sentence = "not %s: %s: %s".formatted(title, what, said.collect(joining("; ")));
        return Optional.of(new Evidence(sentence, all, List.of()));
    }

    private static final Object NOTHING = new Object();

    /// What an operation did to a register.
    ///
    /// @param seen null for the initial value, [#NOTHING] if it is unknown
    /// @param written [#NOTHING] if it deleted the value
    private record Deed(boolean writes, @Nullable Object seen, Object written) {
        static final Deed NONE = new Deed(false, NOTHING, NOTHING);

        static Deed of(History history, int i) {
            Object argument = history.argument(i);
            return switch (history.f(i)) {
                case "read", "get" ->
                        history.resultId(i) == Values.NONE
                                ? NONE
                                : new Deed(
                                        false, history.values().get(history.resultId(i)), NOTHING);
                case "write", "put" -> new Deed(true, NOTHING, orNothing(argument));
                case "cas" -> {
                    if (argument instanceof List<?> pair && pair.size() == 2) {
                        yield new Deed(true, pair.get(0), orNothing(pair.get(1)));
                    }
                    throw new IllegalArgumentException("a cas needs the value [expected, new]");
                }
                case String other ->
                        throw new IllegalArgumentException(
                                "the session guarantees know read, write and cas, but the history has "
                                        + other);
            };
        }
    }

    private static Object orNothing(@Nullable Object value) {
        return value == null ? NOTHING : value;
    }

    /// Whether a process that has seen another value must not see the initial one.
    private boolean beginsWithTheInitialValue() {
        return this == READ_YOUR_WRITES || this == MONOTONIC_READS;
    }

    private Optional<Evidence> broken(Key key, History history, Budget budget) {
        VersionDemands demands = new VersionDemands(budget);
        for (List<Step> steps : key.processes.values()) {
            budget.steps(steps.size());
            if (this == WRITES_FOLLOW_READS) {
                demandReadsBeforeWrites(steps, demands);
            } else {
                demand(steps, demands);
            }
        }
        if (beginsWithTheInitialValue()) {
            demands.putInitialFirst();
        }
        List<Integer> cycle = demands.findCycle();
        if (!cycle.isEmpty()) {
            return broken("each of these versions must be older than the next", cycle, history);
        }
        if (beginsWithTheInitialValue()) {
            return Optional.empty();
        }
        for (List<Step> steps : key.processes.values()) {
            List<Step> reads = steps.stream().filter(step -> !step.write).toList();
            var inversion = demands.findInversion(reads.stream().map(Step::version).toList());
            if (inversion.isPresent()) {
                Step first = reads.get(inversion.get().first());
                Step second = reads.get(inversion.get().second());
                List<Integer> all =
                        new ArrayList<>(demands.findPath(second.version, first.version));
                all.addAll(List.of(first.operation, second.operation));
                return broken("a process read the newer before the older", all, history);
            }
        }
        return Optional.empty();
    }

    /// Notes which versions must be older than others, because of the steps of one process.
    private void demand(List<Step> steps, VersionDemands demands) {
        Step lastWrite = null;
        Step lastRead = null;
        for (Step step : steps) {
            if (step.write || this == READ_YOUR_WRITES) {
                demandOlder(lastWrite, step, demands);
            } else if (this == MONOTONIC_READS) {
                demandOlder(lastRead, step, demands);
            }
            if (step.write) {
                lastWrite = step;
            } else {
                lastRead = step;
            }
        }
    }

    private static void demandOlder(@Nullable Step older, Step step, VersionDemands demands) {
        if (older != null && older.version != step.version) {
            demands.add(older.version, step.version, List.of(older.operation, step.operation));
        }
    }

    /// Demands that each write of a process is newer than all that it has read before. A chain of growing sets stands for these reads.
    private static void demandReadsBeforeWrites(List<Step> steps, VersionDemands demands) {
        Set<Integer> unwritten = new HashSet<>();
        steps.stream().filter(Step::write).forEach(step -> unwritten.add(step.version));
        // Reads of the process's own later writes stay out of the sets, which would make these
        // older than themselves.
        List<Step> futureReads = new ArrayList<>();
        int known = demands.createSet();
        for (Step step : steps) {
            if (step.write) {
                unwritten.remove(step.version);
                futureReads.forEach(read -> demandOlder(read, step, demands));
                demands.add(known, step.version, List.of(step.operation));
                int next = demands.createSet();
                demands.add(known, next, List.of());
                known = next;
            } else if (unwritten.contains(step.version)) {
                futureReads.add(step);
            } else {
                demands.add(step.version, known, List.of(step.operation));
            }
        }
    }
}
