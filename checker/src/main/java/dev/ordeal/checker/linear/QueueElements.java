package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.model.Model;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Decides FIFO queues in which values repeat or dequeues have an unknown outcome. It searches the order of the elements, not that
/// of the operations. The k-th element is an enqueue together with its dequeue, and both are chosen at once. So an order of
/// enqueues without matching dequeues is abandoned early, not when its element reaches the head.
///
/// Let E_1, E_2, … be enqueues and D_1, D_2, … dequeues, where D_k returns the value of E_k. A queue that is never found empty has
/// an order with exactly these enqueues and dequeues if and only if
///
/// 1. no E_i was invoked after a later E_j had returned, and the same for dequeues; and
/// 2. no D_j had returned before some E_i with i ≤ j was invoked.
///
/// Proof: let E_i happen at the largest invocation among E_1…E_i, and D_j at the largest among E_1…E_j and D_1…D_j; equal times are
/// in the order E_1 D_1 E_2 D_2 …. Then E_k comes before D_k, both sequences keep their order, and no operation happens before its
/// invocation or, by 1 and 2, after its return. The other direction is obvious. Enqueues without a dequeue follow in the order of
/// their invocations.
///
/// A dequeue that found nothing divides the sequence: the elements before it are enqueued and dequeued before it, and the others
/// after it. So it fits after k elements if each of their invocations is before each return of the others, and its own interval
/// lies between them. Placing it there excludes no later choice, so it is placed at once.
///
/// A configuration consists of the placed enqueues, dequeues and empty dequeues: those invoked before the first open return, and
/// the ones among later operations. It does not contain the order of the elements, which is what makes the general search slow.
///
/// Of two enqueues with the same value, the one that was invoked and returned no later comes first, and the same applies to
/// dequeues: exchanging them keeps an order correct. An enqueue with an unknown outcome is only used for a dequeue that certainly
/// happened, and a dequeue with an unknown outcome only for an enqueue that certainly happened; otherwise both can be left out.
final class QueueElements {
    private static final int MAX_OPEN = 64;

    /// The placed elements, and what they leave to do.
    private final class Configuration {
        /// Null for the start, which has no last element.
        final @Nullable Configuration before;

        final int enqueue;
        final int dequeue;
        int enqueueLevel;
        int dequeueLevel;

        /// The placed enqueues and dequeues, by their [bits][#bit].
        final long[] placed;

        /// The empty dequeues that are not placed. Fewer are better if everything else is equal.
        final long[] missing;

        /// The largest invocation among all placed operations, and among the placed enqueues.
        int latest;

        int latestEnqueue;

        /// The empty dequeues right after the last element.
        final List<Integer> found = new ArrayList<>(0);

        /// The next elements as pairs of places, and the number of those that were tried.
        int[] candidates = {};

        int tried;

        Configuration() {
            before = null;
            enqueue = -1;
            dequeue = -1;
            latest = -1;
            latestEnqueue = -1;
            placed = new long[words];
            missing = new long[(empties.length + 63) / 64];
            for (int e = 0; e < empties.length; e++) {
                missing[e >> 6] |= 1L << e;
            }
        }

        Configuration(Configuration before, int enqueue, int dequeue) {
            this.before = before;
            this.enqueue = enqueue;
            this.dequeue = dequeue;
            placed = before.placed.clone();
            missing = before.missing.clone();
            enqueueLevel = place(enqueues, enqueue, before.enqueueLevel);
            dequeueLevel = place(dequeues, dequeue, before.dequeueLevel);
            latestEnqueue = Math.max(before.latestEnqueue, ops.inv[enqueue]);
            latest = Math.max(before.latest, Math.max(ops.inv[enqueue], ops.inv[dequeue]));
        }

        /// Returns the new level.
        private int place(Levels side, int i, int level) {
            placed[bit[i] >> 6] |= 1L << bit[i];
            int now = level;
            for (; now < side.byReturn.length && isPlaced(side.byReturn[now]); now++) {
                int slot = bit[side.byReturn[now]];
                placed[slot >> 6] &= ~(1L << slot);
            }
            return now;
        }

        private boolean isPlaced(int i) {
            return (placed[bit[i] >> 6] & 1L << bit[i]) != 0;
        }

        int firstMissing(int start) {
            for (int w = start >> 6; w < missing.length; w++) {
                long word = w == start >> 6 ? missing[w] & (-1L << start) : missing[w];
                if (word != 0) {
                    return 64 * w + Long.numberOfTrailingZeros(word);
                }
            }
            return empties.length;
        }

        /// Places the empty dequeues that fit here. Returns false if one remains that had returned before a placed operation was
        /// invoked.
        boolean settle() {
            int e = firstMissing(0);
            int others =
                    Math.min(
                            enqueues.firstReturn(enqueueLevel), dequeues.firstReturn(dequeueLevel));
            while (e < empties.length) {
                int first = Math.min(others, ops.ret[empties[firstMissing(0)]]);
                if (latest >= first || earliestInvocation[e] >= first) {
                    break;
                }
                if (ops.inv[empties[e]] < first) {
                    missing[e >> 6] &= ~(1L << e);
                    latest = Math.max(latest, ops.inv[empties[e]]);
                    found.add(empties[e]);
                    // Another one may now be the first to return.
                    e = firstMissing(0);
                } else {
                    e = firstMissing(e + 1);
                }
            }
            int left = firstMissing(0);
            return left == empties.length || ops.ret[empties[left]] > latest;
        }

        /// The operations that can be placed next, by return; of the optional ones, the first of each value.
        int[] open(Levels side, int level, int[] optional) {
            IntStream.Builder open = IntStream.builder();
            for (int i : side.open[level]) {
                if (!isPlaced(i)) {
                    open.add(i);
                }
            }
            int last = ContainerOps.ANY - 1;
            for (int i : optional) {
                if (ops.value[i] != last && !isPlaced(i)) {
                    last = ops.value[i];
                    if (ops.inv[i] < side.firstReturn(level)) {
                        open.add(i);
                    }
                }
            }
            budget.steps(optional.length / 16);
            return open.build().toArray();
        }

        /// Finds the candidates. Their order affects only the speed: early returns first, unknown outcomes last.
        void look() {
            int[] nextEnqueues = open(enqueues, enqueueLevel, optionalEnqueues);
            int[] nextDequeues = open(dequeues, dequeueLevel, optionalDequeues);
            int firstReturn = dequeues.firstReturn(dequeueLevel);
            budget.steps((long) nextEnqueues.length * nextDequeues.length);
            IntStream.Builder pairs = IntStream.builder();
            for (int dequeue : nextDequeues) {
                for (int enqueue : nextEnqueues) {
                    if (Math.max(latestEnqueue, ops.inv[enqueue]) < firstReturn
                            && matches(enqueue, dequeue)
                            && !isDominated(enqueue, dequeue, nextEnqueues, nextDequeues)) {
                        pairs.add(enqueue).add(dequeue);
                    }
                }
            }
            candidates = pairs.build().toArray();
        }
    }

    private final Part part;
    private final ContainerOps ops;
    private final Budget budget;
    private final Levels enqueues;
    private final Levels dequeues;

    /// Those with an unknown outcome, by value, then by invocation.
    private final int[] optionalEnqueues;

    private final int[] optionalDequeues;

    /// For each place: a required operation has its bit while it is open, the enqueues in the first word and the dequeues in the
    /// second one. An optional operation has a permanent bit.
    private final int[] bit;

    private final int words;

    /// Empty dequeues by return; for each, the first invocation among it and the later ones.
    private final int[] empties;

    private final int[] earliestInvocation;

    /// For each value, the elements that dequeues with an unknown outcome removed on the path.
    private final int[] spent;

    private QueueElements(Part part, ContainerOps ops, Budget budget) {
        this.part = part;
        this.ops = ops;
        this.budget = budget;
        enqueues = new Levels(ops, ops.adds, budget);
        dequeues = new Levels(ops, ops.takes, budget);
        optionalEnqueues = optional(ops.adds);
        optionalDequeues = optional(ops.takes);
        bit = enqueues.slot;
        Arrays.stream(dequeues.byReturn).forEach(i -> bit[i] = 64 + dequeues.slot[i]);
        int bits = 128;
        for (int i : optionalEnqueues) {
            bit[i] = bits++;
        }
        for (int i : optionalDequeues) {
            bit[i] = bits++;
        }
        words = (bits + 63) / 64;
        empties = Part.sorted(ops.empties.stream().mapToInt(Integer::intValue), i -> ops.ret[i]);
        earliestInvocation = new int[empties.length + 1];
        earliestInvocation[empties.length] = Integer.MAX_VALUE;
        for (int e = empties.length - 1; e >= 0; e--) {
            earliestInvocation[e] = Math.min(earliestInvocation[e + 1], ops.inv[empties[e]]);
        }
        spent = new int[ops.values];
    }

    private int[] optional(List<Integer> places) {
        IntStream optional = places.stream().mapToInt(i -> i).filter(i -> !ops.required(i));
        return Part.sorted(optional, i -> ops.value[i]);
    }

    static Decision decide(Part part, Model<?> model, Budget budget) {
        ContainerOps ops = new ContainerOps(part, false, budget);
        if (ops.known != null) {
            return ops.known;
        }
        QueueElements elements = new QueueElements(part, ops, budget);
        if (Math.max(elements.enqueues.slots, elements.dequeues.slots) > MAX_OPEN) {
            return new Decision.Unfit("more than 64 enqueues or dequeues overlap");
        }
        return elements.decide();
    }

    private Decision decide() {
        Deque<Configuration> path = new ArrayDeque<>();
        Configuration now = new Configuration();
        Memo memo = new Memo(now.placed.length, now.missing.length, budget);
        while (true) {
            budget.step();
            boolean alive = now.settle();
            if (alive
                    && now.dequeueLevel == dequeues.byReturn.length
                    && now.firstMissing(0) == empties.length) {
                return order(now);
            }
            if (alive
                    && memo.add(now.enqueueLevel, now.dequeueLevel, now.placed, now.missing, 0)
                            != 0) {
                now.look();
                budget.take(bytes(now));
                path.push(now);
            } else {
                spend(now, -1);
            }
            while (!path.isEmpty() && path.element().tried == path.element().candidates.length) {
                spend(path.element(), -1);
                budget.giveBack(bytes(path.pop()));
            }
            if (path.isEmpty()) {
                return new Decision.NotLinearizable();
            }
            Configuration last = path.element();
            now =
                    new Configuration(
                            last, last.candidates[last.tried], last.candidates[last.tried + 1]);
            last.tried += 2;
            spend(now, 1);
        }
    }

    private static long bytes(Configuration one) {
        return 200 + 8L * (one.placed.length + one.missing.length) + 4L * one.candidates.length;
    }

    private void spend(Configuration one, int count) {
        if (one.dequeue >= 0 && !ops.required(one.dequeue)) {
            spent[ops.value[one.enqueue]] += count;
        }
    }

    private boolean matches(int enqueue, int dequeue) {
        int value = ops.value[enqueue];
        if (!ops.required(dequeue)) {
            return (ops.value[dequeue] == value || ops.value[dequeue] == ContainerOps.ANY)
                    && ops.required(enqueue)
                    && spent[value] < ops.surplus[value];
        }
        return ops.value[dequeue] == value;
    }

    /// Whether an equal available enqueue or dequeue was invoked and returned no later.
    private boolean isDominated(int enqueue, int dequeue, int[] enqueues, int[] dequeues) {
        for (int other : enqueues) {
            if (ops.value[other] == ops.value[enqueue] && isBetter(other, enqueue)) {
                return true;
            }
        }
        for (int other : dequeues) {
            if ((ops.value[other] == ops.value[dequeue]
                            || (ops.value[dequeue] == ContainerOps.ANY
                                    && ops.value[other] == ops.value[enqueue]))
                    && isBetter(other, dequeue)) {
                return true;
            }
        }
        return false;
    }

    private boolean isBetter(int other, int i) {
        return other != i && ops.inv[other] <= ops.inv[i] && ops.ret[other] <= ops.ret[i];
    }

    /// The order of a configuration, and the enqueues without a dequeue.
    private Decision order(Configuration end) {
        List<Configuration> path = new ArrayList<>();
        for (Configuration one = end; one != null; one = one.before) {
            path.add(one);
        }
        Moments moments = new Moments();
        boolean[] enqueued = new boolean[part.size()];
        int enqueueAt = -1;
        int dequeueAt = -1;
        for (Configuration one : path.reversed()) {
            budget.step();
            if (one.enqueue >= 0) {
                enqueueAt = Math.max(enqueueAt, ops.inv[one.enqueue]);
                dequeueAt = Math.max(Math.max(dequeueAt, enqueueAt), ops.inv[one.dequeue]);
                enqueued[one.enqueue] = true;
                moments.put(one.enqueue, enqueueAt, 0);
                moments.put(one.dequeue, dequeueAt, 0);
            }
            for (int empty : one.found) {
                // All placed operations come before it, and all others after it.
                enqueueAt = Math.max(Math.max(enqueueAt, dequeueAt), ops.inv[empty]);
                dequeueAt = enqueueAt;
                moments.put(empty, enqueueAt, 0);
            }
        }
        for (int i : ops.adds) {
            if (!enqueued[i] && ops.required(i)) {
                enqueueAt = Math.max(enqueueAt, ops.inv[i]);
                moments.put(i, enqueueAt, 0);
            }
        }
        return moments.witness(part);
    }
}
