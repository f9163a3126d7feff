package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/// Decides FIFO queues in which each value is enqueued once. Exact, without a search, O(n log n).
///
/// Value a must come before b if its enqueue returned before b's was invoked, or its dequeue before b's was; values without a
/// dequeue come last. With [ResidencyIntervals] both are interval orders, which have no 2+2 (a < b and c < d imply a < d or c < b).
/// So any cycle of the two orders together contains a pair in which each value must come before the other; that pair is the
/// reported violation. Without a cycle, the values are put in order, and enqueues happen as early, and dequeues as late, as the
/// order allows.
///
/// A dequeue that found nothing needs a moment in its interval at which no value is certainly in the queue, from the return of its
/// enqueue to the invocation of its dequeue; otherwise these times cover the interval, which is the reported violation. At such a
/// moment every value can be finished or not yet begun: values whose enqueue returned, or whose dequeue was invoked, before it come
/// before it. No order forbids that, because every value that must precede such a value is also one.
///
/// After Henzinger, Sezgin and Vafeiadis (*Aspect-oriented linearizability proofs*, 2013), who found these four patterns; the
/// construction of the witness is new.
final class UniqueValueQueue {
    private final Part part;
    private final Budget budget;
    private final ResidencyIntervals stays;
    private final int values;

    private UniqueValueQueue(ResidencyIntervals stays) {
        this.part = stays.part;
        this.budget = stays.budget;
        this.stays = stays;
        values = stays.count;
    }

    static Decision decide(ResidencyIntervals stays) {
        return new UniqueValueQueue(stays).decide();
    }

    private Decision decide() {
        int[] order = new int[values];
        BitSet done = new BitSet(values);
        order(order, done);
        if (done.cardinality() < values) {
            return outOfOrder(done);
        }
        stays.all().forEach(v -> stays.obstacles.requireRemoval(stays.addFrom[v], stays.takeTo[v]));
        int[] moments = new int[stays.empties.size()];
        Decision neverEmpty = stays.emptyMoments(moments);
        return neverEmpty != null ? neverEmpty : witness(order, moments);
    }

    /// Puts the values in a possible order, as far as there is one, beginning with those that can be finished early.
    ///
    /// A value may be next if no enqueue of another remaining value returned before its own was invoked, and the same for
    /// dequeues. Each condition becomes true as the smallest return among the remaining values grows.
    private void order(int[] order, BitSet done) {
        Side enqueues = new Side(stays.addFrom, stays.addTo);
        Side dequeues = new Side(stays.takeFrom, stays.takeTo);
        int[] passed = new int[values];
        PriorityQueue<Integer> ready = new PriorityQueue<>(Comparator.comparingInt(this::finished));
        for (int placed = 0; placed < values; placed++) {
            budget.step();
            enqueues.pass(done, passed, ready);
            dequeues.pass(done, passed, ready);
            if (ready.isEmpty()) {
                return;
            }
            order[placed] = ready.remove();
            done.set(order[placed]);
        }
    }

    private int finished(int v) {
        return Math.min(stays.addTo[v], stays.takeFrom[v]);
    }

    /// The enqueues or the dequeues.
    private final class Side {
        private final int[] from;
        private final int[] to;
        private final int[] byFrom;
        private final int[] byTo;
        private int next;
        private int first;

        Side(int[] from, int[] to) {
            this.from = from;
            this.to = to;
            byFrom = Part.sorted(stays.all(), v -> from[v]);
            byTo = Part.sorted(stays.all(), v -> to[v]);
        }

        /// Values whose operation began before all remaining ones had returned pass this side.
        void pass(BitSet done, int[] passed, PriorityQueue<Integer> ready) {
            while (done.get(byTo[first])) {
                first++;
            }
            for (; next < values && from[byFrom[next]] <= to[byTo[first]]; next++) {
                if (++passed[byFrom[next]] == 2) {
                    ready.add(byFrom[next]);
                }
            }
        }
    }

    /// Some two of the remaining values must each come before the other. For some value a, the other one is, among those whose
    /// enqueue began after a's had returned, the one whose dequeue returned first.
    private Decision outOfOrder(BitSet done) {
        int[] byFrom = Part.sorted(stays.all(), v -> stays.addFrom[v]);
        int[] byTo = Part.sorted(stays.all(), v -> stays.addTo[v]);
        int best = -1;
        int f = values - 1;
        for (int k = values - 1; k >= 0; k--) {
            budget.step();
            int a = byTo[k];
            for (; f >= 0 && stays.addFrom[byFrom[f]] > stays.addTo[a]; f--) {
                int b = byFrom[f];
                if (!done.get(b) && (best < 0 || stays.takeTo[b] < stays.takeTo[best])) {
                    best = b;
                }
            }
            if (!done.get(a) && best >= 0 && stays.takeTo[best] < stays.takeFrom[a]) {
                return wrongOrder(a, best);
            }
        }
        throw new IllegalStateException("values in no order, yet no pair is at odds");
    }

    private Decision wrongOrder(int a, int b) {
        boolean taken = stays.take[a] >= 0;
        return stays.violated(
                "%s returned before %s began, yet %s %s"
                        .formatted(
                                part.words(stays.add[a]),
                                part.words(stays.add[b]),
                                part.words(stays.take[b]),
                                taken
                                        ? "returned before " + part.words(stays.take[a]) + " began"
                                        : "took the latter and nobody ever took the former"),
                List.of(a, b));
    }

    /// Enqueues happen right after an invocation, and dequeues right before a return; both are given by the rank of the
    /// previous event. The moments of empty dequeues divide the order into epochs.
    private Decision witness(int[] order, int[] empty) {
        int[] cuts = Arrays.stream(empty).distinct().sorted().toArray();
        Moments moments = new Moments();
        int after = -1;
        for (int v : order) {
            budget.step();
            int epoch = epoch(cuts, finished(v));
            after = Math.max(after, stays.addFrom[v]);
            after = Math.max(after, epoch > 0 ? cuts[epoch - 1] : -1);
            moments.put(stays.add[v], after, 3 * epoch);
        }
        // Values after one without a dequeue can only have remained in the queue too.
        int taken = 0;
        while (taken < order.length && stays.take[order[taken]] >= 0) {
            taken++;
        }
        int[] until = new int[taken];
        int last = History.NEVER;
        for (int k = taken - 1; k >= 0; k--) {
            int epoch = epoch(cuts, finished(order[k]));
            last = Math.min(last, stays.takeTo[order[k]] - 1);
            last = Math.min(last, epoch < cuts.length ? cuts[epoch] : History.NEVER);
            until[k] = last;
        }
        for (int k = 0; k < taken; k++) {
            moments.put(stays.take[order[k]], until[k], 3 * epoch(cuts, finished(order[k])) + 1);
        }
        for (int e = 0; e < empty.length; e++) {
            moments.put(stays.empties.get(e), empty[e], 3 * epoch(cuts, empty[e]) + 2);
        }
        return moments.witness(part);
    }

    /// The number of moments before a rank.
    private static int epoch(int[] cuts, int rank) {
        int found = Arrays.binarySearch(cuts, rank);
        return found >= 0 ? found : -1 - found;
    }
}
