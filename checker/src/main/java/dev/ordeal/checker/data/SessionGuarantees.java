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
import java.util.Collection;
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

    private static final int BYTES_A_DEMAND = 150;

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
        // For each version, the newer ones, with the operations that show it.
        Map<Integer, Map<Integer, List<Integer>>> newer = new HashMap<>();
        key.processes.values().forEach(steps -> demand(steps, newer, budget));
        if (beginsWithTheInitialValue()) {
            // The initial version is older than all others.
            Map<Integer, List<Integer>> all = newer.computeIfAbsent(0, v -> new LinkedHashMap<>());
            List.copyOf(newer.keySet()).stream()
                    .filter(version -> version != 0)
                    .forEach(version -> all.putIfAbsent(version, List.of()));
        }
        for (int version : newer.keySet()) {
            List<Integer> cycle = path(newer, version, version, budget);
            if (!cycle.isEmpty()) {
                return broken("each of these versions must be older than the next", cycle, history);
            }
        }
        if (beginsWithTheInitialValue()) {
            return Optional.empty();
        }
        for (List<Step> steps : key.processes.values()) {
            Set<Long> compared = new HashSet<>();
            List<Step> earlier = new ArrayList<>();
            for (Step read : steps.stream().filter(step -> !step.write).toList()) {
                budget.step();
                for (Step other : earlier) {
                    budget.step();
                    if (other.version != read.version
                            && compared.add(((long) other.version << 32) | read.version)) {
                        List<Integer> order = path(newer, read.version, other.version, budget);
                        if (!order.isEmpty()) {
                            List<Integer> all = new ArrayList<>(order);
                            all.addAll(List.of(other.operation, read.operation));
                            return broken(
                                    "a process read the newer before the older", all, history);
                        }
                    }
                }
                earlier.add(read);
            }
        }
        return Optional.empty();
    }

    /// Notes which versions must be older than others, because of the steps of one process.
    private void demand(
            List<Step> steps, Map<Integer, Map<Integer, List<Integer>>> newer, Budget budget) {
        List<Step> lastWrite = List.of();
        List<Step> lastRead = List.of();
        Map<Integer, Step> read = new LinkedHashMap<>();
        for (Step step : steps) {
            budget.step();
            Collection<Step> older =
                    switch (this) {
                        case READ_YOUR_WRITES -> lastWrite;
                        case MONOTONIC_READS -> step.write ? lastWrite : lastRead;
                        case MONOTONIC_WRITES -> step.write ? lastWrite : List.of();
                        case WRITES_FOLLOW_READS -> step.write ? read.values() : List.of();
                    };
            for (Step one : older) {
                if (one.version != step.version) {
                    Map<Integer, List<Integer>> known =
                            newer.computeIfAbsent(one.version, v -> new LinkedHashMap<>());
                    List<Integer> shown = List.of(one.operation, step.operation);
                    if (known.putIfAbsent(step.version, shown) == null) {
                        budget.take(BYTES_A_DEMAND);
                    }
                }
            }
            if (step.write) {
                lastWrite = List.of(step);
            } else {
                lastRead = List.of(step);
                read.putIfAbsent(step.version, step);
            }
        }
    }

    /// The operations that show that one version is older than another, along a shortest path; empty if there is none.
    private static List<Integer> path(
            Map<Integer, Map<Integer, List<Integer>>> newer, int from, int to, Budget budget) {
        // For each version, the operations that show that it is newer.
        Map<Integer, List<Integer>> ways = new HashMap<>();
        List<Integer> open = new ArrayList<>(List.of(from));
        for (int next = 0; next < open.size(); next++) {
            int version = open.get(next);
            for (var other : newer.getOrDefault(version, Map.of()).entrySet()) {
                budget.step();
                if (ways.containsKey(other.getKey())) {
                    continue;
                }
                List<Integer> way = new ArrayList<>(ways.getOrDefault(version, List.of()));
                way.addAll(other.getValue());
                if (other.getKey() == to) {
                    return way.stream().distinct().toList();
                }
                ways.put(other.getKey(), way);
                open.add(other.getKey());
            }
        }
        return List.of();
    }
}
