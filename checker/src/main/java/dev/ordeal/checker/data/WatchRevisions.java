package dev.ordeal.checker.data;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.answers.Status;
import dev.ordeal.checker.history.FieldNames;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.linear.Descriptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Judges watches by the revisions of the whole store, which the model of one key cannot see: a watch delivers no change from before
/// its start revision, and skips none from there on.
///
/// A change has the revision that it answered. In a history without any, they are counted as in a new etcd: the first change has
/// revision 2. Concurrent changes then have a range of revisions, and only what holds for the whole range is a violation.
final class WatchRevisions {
    private static final long FIRST_REVISION = 2;
    private static final long UNBOUNDED = Long.MAX_VALUE - 1;

    /// A value that was written more often says too little about where a watch is.
    private static final int MAX_SOURCES = 100;

    private record Change(int operation, long earliest, long latest) {}

    private final History history;

    /// The changes that may have happened, by key and value.
    private final Map<List<Integer>, List<Change>> possible = new HashMap<>();

    /// Those that did, by key and earliest revision.
    private final Map<Integer, TreeMap<Long, Change>> certain = new HashMap<>();

    private WatchRevisions(History history) {
        this.history = history;
    }

    static Optional<Evidence> contradiction(History history) {
        WatchRevisions revisions = new WatchRevisions(history);
        revisions.collect();
        return revisions
                .watches()
                .mapToObj(revisions::contradiction)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private IntStream watches() {
        return IntStream.range(0, history.size())
                .filter(i ->
                        history.f(i).equals("watch")
                                && history.values().isList(history.resultId(i)));
    }

    /// The start revision of a watch; 0 if it has none.
    private long start(int watch) {
        Object from = history.argument(watch);
        if (from instanceof Map<?, ?> request) {
            from = new FieldNames().first(FieldNames.plain(request), "(start|from)?rev(ision)?");
        }
        return Status.bare(from) instanceof Long revision ? Math.max(0, revision) : 0;
    }

    private void collect() {
        int[] changes =
                IntStream.range(0, history.size())
                        .filter(i ->
                                value(i) != Values.NONE && history.outcome(i) != Outcome.FAILED)
                        .toArray();
        BitSet done = certainly(changes);
        int[] calls = Arrays.stream(changes).map(history::invokeRank).toArray();
        int[] returns = done.stream().map(history::returnRank).sorted().toArray();
        boolean counted =
                Arrays.stream(changes).allMatch(i -> history.version(i) == History.NO_VERSION);
        boolean isNew =
                counted && watches().allMatch(i -> start(i) <= FIRST_REVISION + changes.length);
        for (int i : changes) {
            long version = history.version(i);
            long earliest = counted ? FIRST_REVISION + before(returns, history.invokeRank(i)) : 0;
            long latest =
                    isNew ? FIRST_REVISION - 1 + before(calls, history.returnRank(i)) : UNBOUNDED;
            Change change =
                    version == History.NO_VERSION
                            ? new Change(i, earliest, latest)
                            : new Change(i, version, version);
            possible.computeIfAbsent(
                            List.of(history.keyId(i), value(i)), first -> new ArrayList<>())
                    .add(change);
            if (done.get(i)) {
                certain.computeIfAbsent(history.keyId(i), first -> new TreeMap<>())
                        .putIfAbsent(change.earliest, change);
            }
        }
    }

    /// The changes that got a revision. A delete gets one only if the key was there: it follows a write, and no other delete can
    /// have come between them.
    private BitSet certainly(int[] changes) {
        BitSet done = new BitSet();
        Map<Integer, Integer> lastWrite = new HashMap<>();
        Map<Integer, Integer> lastDelete = new HashMap<>();
        for (int i : changes) {
            int key = history.keyId(i);
            boolean ok = history.outcome(i) == Outcome.OK;
            if (history.f(i).equals("delete")) {
                Integer write = lastWrite.get(key);
                Integer other = lastDelete.get(key);
                done.set(
                        i,
                        ok
                                && write != null
                                && precedes(write, i)
                                && (other == null || precedes(other, write)));
                if (other != null && !precedes(other, i)) {
                    done.clear(other);
                }
                if (other == null || history.returnRank(other) < history.returnRank(i)) {
                    lastDelete.put(key, i);
                }
            } else if (ok) {
                done.set(i);
                lastWrite.put(key, i);
            }
        }
        return done;
    }

    private boolean precedes(int first, int second) {
        return history.returnRank(first) < history.invokeRank(second);
    }

    /// How many of these ranks are smaller than another one.
    private static int before(int[] ranks, int rank) {
        return -Arrays.binarySearch(ranks, rank) - 1;
    }

    /// The value after a change; none for other operations.
    private int value(int i) {
        int argument = history.argumentId(i);
        return switch (history.f(i)) {
            case "put", "write" -> argument;
            case "cas" ->
                    history.values().isList(argument)
                            ? history.values().element(argument, 1)
                            : Values.NONE;
            case "delete" -> Values.ABSENT;
            default -> Values.NONE;
        };
    }

    private Optional<Evidence> contradiction(int watch) {
        int key = history.keyId(watch);
        int delivered = history.resultId(watch);
        // The watch goes on from a revision between these two.
        long earliest = start(watch);
        long latest = earliest == 0 ? UNBOUNDED : earliest;
        for (int place = 0; place < history.values().listSize(delivered); place++) {
            List<Change> sources =
                    possible.get(List.of(key, history.values().element(delivered, place)));
            if (sources == null) {
                break; // The model finds that.
            }
            long from = earliest;
            List<Change> fitting =
                    sources.stream().filter(change -> change.latest >= from).toList();
            if (fitting.isEmpty()) {
                return evidence(
                        "old change",
                        watch,
                        sources.getLast(),
                        "%s, though %s is older than revision %s",
                        from);
            }
            var next = certain.getOrDefault(key, new TreeMap<>()).ceilingEntry(latest);
            if (next != null
                    && fitting.stream().allMatch(change -> isOlder(next.getValue(), change))) {
                return evidence(
                        "skipped change",
                        watch,
                        next.getValue(),
                        "%s, and so skipped %s, which is not older than revision %s",
                        latest);
            }
            if (fitting.size() > MAX_SOURCES) {
                break;
            }
            earliest =
                    1
                            + Math.max(
                                    from,
                                    fitting.stream()
                                            .mapToLong(Change::earliest)
                                            .min()
                                            .orElseThrow());
            latest = 1 + fitting.stream().mapToLong(Change::latest).max().orElseThrow();
        }
        return Optional.empty();
    }

    private boolean isOlder(Change first, Change second) {
        return first.latest < second.earliest || precedes(first.operation, second.operation);
    }

    private Optional<Evidence> evidence(
            String kind, int watch, Change change, String sentence, long revision) {
        String whole =
                sentence.formatted(
                        Descriptions.operation(history, watch),
                        Descriptions.operation(history, change.operation),
                        revision);
        return Optional.of(new Evidence(kind, whole, List.of(change.operation, watch)));
    }
}
