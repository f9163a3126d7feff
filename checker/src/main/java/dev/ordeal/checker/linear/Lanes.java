package dev.ordeal.checker.linear;

import dev.ordeal.checker.graph.Ints;
import dev.ordeal.checker.history.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/// The required operations of a part in as few lanes as possible, so that those of one lane do not overlap. A set of operations that can
/// begin an order is then one position in each lane.
final class Lanes {
    private final int[][] lanes;

    /// The optional operations that may change the state, and the ranks of their invocations.
    private final int[] optional;

    private final int[] optionalRanks;
    private final int[] invokeRanks;
    private final int[] returnRanks;

    /// The mean number of ranks from an invocation to its return.
    private final double latency;

    Lanes(Part part, Transitions<?> transitions) {
        invokeRanks = new int[part.size()];
        returnRanks = new int[part.size()];
        Arrays.setAll(invokeRanks, part::invokeRank);
        Arrays.setAll(returnRanks, part::returnRank);
        List<Ints> all = new ArrayList<>();
        PriorityQueue<Ints> byEnd = new PriorityQueue<>(Comparator.comparingInt(this::lastReturn));
        Ints uncertain = new Ints();
        long ranks = 0;
        int required = 0;
        for (int i = 0; i < part.size(); i++) {
            if (!part.required(i)) {
                if (!transitions.readOnly(transitions.kind(i))) {
                    uncertain.add(i);
                }
                continue;
            }
            boolean isFree = !byEnd.isEmpty() && lastReturn(byEnd.element()) < invokeRanks[i];
            Ints lane = isFree ? byEnd.remove() : new Ints();
            if (!isFree) {
                all.add(lane);
            }
            lane.add(i);
            byEnd.add(lane);
            ranks += returnRanks[i] - invokeRanks[i];
            required++;
        }
        lanes = all.stream().map(Ints::toArray).toArray(int[][]::new);
        optional = uncertain.toArray();
        optionalRanks = Arrays.stream(optional).map(part::invokeRank).toArray();
        latency = (ranks + 1.0) / (required + 1);
    }

    private int lastReturn(Ints lane) {
        return returnRanks[lane.get(lane.size() - 1)];
    }

    int count() {
        return lanes.length;
    }

    /// Returns the operation at a position of a lane, or -1 behind its end.
    int operation(int lane, int position) {
        return position < lanes[lane].length ? lanes[lane][position] : -1;
    }

    int invokeRank(int operation) {
        return invokeRanks[operation];
    }

    /// Returns the first return among the operations at these positions; [History#NEVER] if all lanes have ended.
    int findDeadline(int[] positions) {
        int deadline = History.NEVER;
        for (int lane = 0; lane < lanes.length; lane++) {
            if (positions[lane] < lanes[lane].length) {
                deadline = Math.min(deadline, returnRanks[lanes[lane][positions[lane]]]);
            }
        }
        return deadline;
    }

    /// Returns the operation with the [deadline][#findDeadline], which must exist.
    int findDue(int[] positions) {
        int deadline = findDeadline(positions);
        return IntStream.range(0, lanes.length)
                .map(lane -> operation(lane, positions[lane]))
                .filter(operation -> operation >= 0 && returnRanks[operation] == deadline)
                .findFirst()
                .orElseThrow();
    }

    /// Returns how long after a rank an operation probably took effect, in mean latencies.
    double latenciesAhead(int operation, int rank) {
        double length =
                returnRanks[operation] == History.NEVER
                        ? latency
                        : returnRanks[operation] - invokeRanks[operation];
        return (invokeRanks[operation] + length / 2 - rank) / latency;
    }

    int optional(int index) {
        return optional[index];
    }

    /// Counts the optional operations that were invoked before the rank of a return.
    int countOptionalBefore(int rank) {
        return -1 - Arrays.binarySearch(optionalRanks, rank);
    }
}
