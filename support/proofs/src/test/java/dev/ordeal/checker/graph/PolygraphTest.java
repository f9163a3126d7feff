package dev.ordeal.checker.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Compares the solver with trying all orders, on random polygraphs whose times are useless, so that it must take back many choices.
class PolygraphTest {
    private static final int PROBLEMS = Boolean.getBoolean("ordeal.nightly") ? 200_000 : 4_000;

    /// @param writer -1 for the initial version
    private record Read(int key, int writer) {}

    /// @param earlier a moment that must come before this one, or -1
    private record Moment(Set<Integer> writes, List<Read> reads, int earlier) {}

    private record Position(BitSet done, List<Integer> writers) {}

    @Test
    void findsAnOrderExactlyIfThereIsOne() {
        int conflicts = 0;
        for (int seed = 0; seed < PROBLEMS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int keys = 1 + random.nextInt(4);
            List<Moment> moments = draw(keys, random);
            switch (build(keys, moments, random).solve()) {
                case Polygraph.Solution.Order(int[] order) ->
                        assertThat(explains(keys, moments, order)).as("seed " + seed).isTrue();
                case Polygraph.Solution.Conflict(BitSet members) -> {
                    conflicts++;
                    assertThat(hasOrder(moments, members, start(keys), new HashSet<>()))
                            .as("seed " + seed)
                            .isFalse();
                }
            }
        }
        assertThat(conflicts).isBetween(PROBLEMS / 10, PROBLEMS * 9 / 10);
    }

    /// Most reads show the last write, and some an earlier one.
    private static List<Moment> draw(int keys, SplittableRandom random) {
        List<Moment> moments = new ArrayList<>();
        for (int m = 0, count = 4 + random.nextInt(10); m < count; m++) {
            Set<Integer> writes = new HashSet<>();
            List<Read> reads = new ArrayList<>();
            for (int key = 0; key < keys; key++) {
                if (random.nextInt(3) == 0) {
                    int writer = m - 1;
                    while (writer >= 0
                            && (!moments.get(writer).writes.contains(key)
                                    || random.nextInt(5) == 0)) {
                        writer--;
                    }
                    reads.add(new Read(key, writer));
                }
                if (random.nextInt(3) == 0) {
                    writes.add(key);
                }
            }
            moments.add(
                    new Moment(
                            writes, reads, random.nextBoolean() ? -1 : random.nextInt(m + 1) - 1));
        }
        return moments;
    }

    private static Polygraph build(int keys, List<Moment> moments, SplittableRandom random) {
        Polygraph graph = new Polygraph(keys, Bounds.defaults().start());
        int[][] versions = new int[moments.size()][keys];
        for (Moment moment : moments) {
            int m = graph.addMoment(random.nextInt(100));
            moment.writes.forEach(key -> versions[m][key] = graph.addWrite(key, m, m));
            for (Read read : moment.reads) {
                graph.addRead(read.writer < 0 ? read.key : versions[read.writer][read.key], m);
            }
            if (moment.earlier >= 0) {
                graph.addEdge(moment.earlier, m);
            }
        }
        return graph;
    }

    private static Position start(int keys) {
        return new Position(new BitSet(), IntStream.range(0, keys).mapToObj(key -> -1).toList());
    }

    private static boolean explains(int keys, List<Moment> moments, int[] order) {
        BitSet all = new BitSet();
        all.set(0, moments.size());
        Position position = start(keys);
        for (int m : order) {
            if (!fits(moments.get(m), all, position)) {
                return false;
            }
            position = apply(moments, m, position);
        }
        return position.done.equals(all);
    }

    /// Moments that are not members are ignored, with what was read of them.
    private static boolean hasOrder(
            List<Moment> moments, BitSet members, Position position, Set<Position> seen) {
        return position.done.equals(members)
                || (seen.add(position)
                        && members.stream()
                                .filter(m -> !position.done.get(m))
                                .filter(m -> fits(moments.get(m), members, position))
                                .anyMatch(m ->
                                        hasOrder(
                                                moments,
                                                members,
                                                apply(moments, m, position),
                                                seen)));
    }

    private static boolean fits(Moment moment, BitSet members, Position position) {
        boolean waits =
                moment.earlier >= 0
                        && members.get(moment.earlier)
                        && !position.done.get(moment.earlier);
        return !waits
                && moment.reads.stream()
                        .filter(read -> read.writer < 0 || members.get(read.writer))
                        .allMatch(read -> position.writers.get(read.key) == read.writer);
    }

    private static Position apply(List<Moment> moments, int m, Position position) {
        BitSet done = (BitSet) position.done.clone();
        done.set(m);
        List<Integer> writers = new ArrayList<>(position.writers);
        moments.get(m).writes.forEach(key -> writers.set(key, m));
        return new Position(done, writers);
    }
}
