package dev.ordeal.checker.graph;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Choices.Option;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds an order of moments in which every read sees the last write of its key (a polygraph, Papadimitriou 1979).
///
/// It starts with the order of time and plays it back. Where a write replaces a version that a later moment still reads, one of the two
/// versions must come first, with all its readers. [Choices] decides which, and the playback resumes at the first moment that moved. So
/// only pairs of writes that actually collide cost anything, and the time is almost linear if the order of time is almost right.
public final class Polygraph {
    /// In place of a moment: the writer of an initial version.
    public static final int NOBODY = -1;

    /// The number of writes on each side of a version that are tried as the one that replaced it before a [refusal][#addRefusal].
    private static final int MAX_REPLACERS = 32;

    private static final int BYTES_PER_MOMENT = 50;
    private static final int BYTES_PER_VERSION = 50;

    /// The outcome of [#solve].
    // The array has a whole history, and solutions are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    public sealed interface Solution {
        /// All moments, in an order that explains every read.
        record Order(int[] moments) implements Solution {}

        /// Moments that have no order. If refusals are among them, this is only a suspicion.
        record Conflict(BitSet moments) implements Solution {}
    }

    private final Budget budget;
    private final int keys;

    /// By moment: its estimated time, and the version that it did not find, or -1.
    private final Ints times = new Ints();

    private final Ints refused = new Ints();

    /// By version: its key, the moment that writes it, and that at which its writer locks the key.
    private final Ints keyOf = new Ints();

    private final Ints writers = new Ints();
    private final Ints locks = new Ints();

    private final Ints tails = new Ints();
    private final Ints heads = new Ints();
    private final Ints readVersions = new Ints();
    private final Ints readMoments = new Ints();

    /// Makes an empty polygraph. The initial version of each key has the number of the key.
    public Polygraph(int keys, Budget budget) {
        this.keys = keys;
        this.budget = budget;
        for (int key = 0; key < keys; key++) {
            addWrite(key, NOBODY, NOBODY);
        }
    }

    /// Adds a moment and returns its number, which counts up from 0.
    ///
    /// @param time when it probably happened, at least 0. A wrong estimate only costs time
    public int addMoment(int time) {
        budget.take(BYTES_PER_MOMENT);
        times.add(time);
        refused.add(-1);
        return times.size() - 1;
    }

    /// Requires that one moment comes before a different one.
    public void addEdge(int earlier, int later) {
        tails.add(earlier);
        heads.add(later);
    }

    /// Adds a version that a moment writes, and returns its number.
    ///
    /// @param lock no other write of the key may lie between this moment and the write; the same moment if writes do not exclude each other
    public int addWrite(int key, int moment, int lock) {
        budget.take(BYTES_PER_VERSION);
        keyOf.add(key);
        writers.add(moment);
        locks.add(lock);
        return keyOf.size() - 1;
    }

    /// Requires that a version is the current one at a moment other than its own. A moment reads before it writes.
    public void addRead(int version, int moment) {
        readVersions.add(version);
        readMoments.add(moment);
        if (writers.get(version) != NOBODY) {
            addEdge(writers.get(version), moment);
        }
    }

    /// Requires that a version is not the current one at a moment that writes nothing, as for a refused compare-and-set.
    public void addRefusal(int version, int moment) {
        refused.set(moment, version);
    }

    /// Finds an order of all moments, or some moments that have none.
    public Solution solve() {
        return new Playback().run();
    }

    /// Sorts some numbers by the times of their moments; of equal ones, the smallest comes first.
    private int[] sortByTime(IntStream numbers, IntUnaryOperator moment) {
        return numbers.mapToLong(n -> ((long) times.get(moment.applyAsInt(n)) << 32) | n)
                .sorted()
                .mapToInt(timeAndNumber -> (int) timeAndNumber)
                .toArray();
    }

    private final class Playback {
        private final TopologicalOrder order =
                new TopologicalOrder(sortByTime(IntStream.range(0, times.size()), n -> n), budget);
        private final Choices choices = new Choices(order, budget);
        private final Groups readers = new Groups(readVersions, readMoments, keyOf.size());
        private final Groups written = groupByWriter();

        /// By the two versions that collided, or by the complement of the moment of a refusal.
        private final Map<Long, List<Option>> constraints = new HashMap<>();

        /// For refusals: the written versions of each key, by time.
        private @Nullable Groups versionsOfKeys;

        private final int[] current = IntStream.range(0, keys).toArray();

        /// For rewinding: the position of each write that was played, and the version that it replaced.
        private final int[] playedAt = new int[keyOf.size()];

        private final int[] replaced = new int[keyOf.size()];
        private int played;

        private Groups groupByWriter() {
            Ints moments = new Ints();
            Ints versions = new Ints();
            for (int version = keys; version < keyOf.size(); version++) {
                moments.add(writers.get(version));
                versions.add(version);
            }
            return new Groups(moments, versions, times.size());
        }

        Solution run() {
            for (int e = 0; e < tails.size(); e++) {
                if (!choices.addKnownEdge(tails.get(e), heads.get(e))) {
                    return new Solution.Conflict(choices.collectContradiction());
                }
            }
            int position = 0;
            while (position < order.size()) {
                List<Option> violated = play(position);
                if (violated == null) {
                    position++;
                } else if (choices.advance(violated)) {
                    position = Math.min(position, order.takeFirstMoved());
                    rewindTo(position);
                } else {
                    return new Solution.Conflict(choices.collectContradiction());
                }
            }
            return new Solution.Order(IntStream.range(0, position).map(order::nodeAt).toArray());
        }

        /// Applies the writes of the moment at a position. Returns the first constraint that it violates, or null.
        private @Nullable List<Option> play(int position) {
            budget.step();
            int moment = order.nodeAt(position);
            int unwanted = refused.get(moment);
            if (unwanted >= 0 && current[keyOf.get(unwanted)] == unwanted) {
                return constraints.computeIfAbsent(
                        (long) ~moment, id -> createRefusalConstraint(unwanted, moment));
            }
            for (int w = written.start[moment]; w < written.start[moment + 1]; w++) {
                int version = written.items[w];
                int previous = current[keyOf.get(version)];
                if (!canReplace(previous, version, position)) {
                    int low = Math.min(previous, version);
                    int high = Math.max(previous, version);
                    return constraints.computeIfAbsent(
                            (long) low * keyOf.size() + high,
                            id -> createPairConstraint(low, high));
                }
                playedAt[played] = position;
                replaced[played++] = previous;
                current[keyOf.get(version)] = version;
            }
            return null;
        }

        private boolean canReplace(int previous, int version, int position) {
            for (int r = readers.start[previous]; r < readers.start[previous + 1]; r++) {
                if (order.position(readers.items[r]) > position) {
                    return false;
                }
            }
            return previous < keys
                    || order.position(writers.get(previous)) < order.position(locks.get(version));
        }

        private void rewindTo(int position) {
            while (played > 0 && playedAt[played - 1] >= position) {
                int version = replaced[--played];
                current[keyOf.get(version)] = version;
            }
        }

        /// Either version may come first, except that nothing comes before an initial one.
        private List<Option> createPairConstraint(int low, int high) {
            if (low < keys) {
                return choices.createConstraint(List.of(createOption(low, high)));
            }
            boolean isLowFirst = estimate(low) <= estimate(high);
            int first = isLowFirst ? low : high;
            int second = isLowFirst ? high : low;
            return choices.createConstraint(
                    List.of(createOption(first, second), createOption(second, first)));
        }

        private long estimate(int version) {
            return times.get(writers.get(version));
        }

        /// The option that one version, with all its readers, comes before another.
        private Option createOption(int earlier, int later) {
            Ints ends = new Ints();
            int writer = writers.get(later);
            if (earlier >= keys) {
                ends.add(writers.get(earlier));
                ends.add(locks.get(later));
            }
            for (int r = readers.start[earlier + 1] - 1; r >= readers.start[earlier]; r--) {
                if (readers.items[r] != writer) {
                    ends.add(readers.items[r]);
                    ends.add(writer);
                }
            }
            budget.take(6L * ends.size());
            return new Option(ends.toArray());
        }

        /// Another write comes between the version and the refusal, or the refusal comes before the version.
        private List<Option> createRefusalConstraint(int version, int moment) {
            if (versionsOfKeys == null) {
                versionsOfKeys = groupByKey();
            }
            int key = keyOf.get(version);
            int start = versionsOfKeys.start[key];
            int end = versionsOfKeys.start[key + 1];
            int writer = writers.get(version);
            int center = version < keys ? start - 1 : find(versionsOfKeys, start, end, version);
            List<Option> options = new ArrayList<>();
            for (int distance = 1; distance <= MAX_REPLACERS; distance++) {
                for (int place : new int[] {center + distance, center - distance}) {
                    if (place >= start && place < end) {
                        int other = writers.get(versionsOfKeys.items[place]);
                        options.add(
                                writer == NOBODY
                                        ? new Option(other, moment)
                                        : new Option(writer, other, other, moment));
                    }
                }
            }
            if (writer != NOBODY) {
                options.addFirst(new Option(moment, writer));
            }
            return choices.createConstraint(options);
        }

        private Groups groupByKey() {
            Ints groups = new Ints();
            Ints versions = new Ints();
            for (int version : sortByTime(IntStream.range(keys, keyOf.size()), writers::get)) {
                groups.add(keyOf.get(version));
                versions.add(version);
            }
            return new Groups(groups, versions, keys);
        }

        /// Finds a version in a range that is sorted by time and number.
        private int find(Groups sorted, int start, int end, int version) {
            int low = start;
            int high = end - 1;
            while (sorted.items[(low + high) >>> 1] != version) {
                int middle = (low + high) >>> 1;
                int other = sorted.items[middle];
                long difference = estimate(other) - estimate(version);
                if (difference < 0 || (difference == 0 && other < version)) {
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
            return (low + high) >>> 1;
        }
    }
}
