package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Ints;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Builds the layers of a [CounterBeam]: from some prefixes, the most likely ones with one more addition.
final class CounterLayers {
    /// A prefix is dropped if its score is this much below the best one, plus a multiple of the logarithm of the width.
    private static final double MARGIN = 3;

    private static final double MARGIN_PER_WIDTH = 1.5;

    /// The penalty for an addition with an unknown outcome, and what each mean latency since its invocation adds, up to an age from which
    /// on only a wide beam tries all of them.
    private static final double UNKNOWN_OUTCOME_PENALTY = 2;

    private static final double PENALTY_PER_LATENCY = 1;
    private static final double OLD_AGE = 3;

    private static final int LAYER_WORK = 500;
    private static final int PREFIX_WORK = 20;

    private final Part part;
    private final CounterOps ops;
    private final Deadlines deadlines;
    private final CounterSlots slots;
    private final CounterOdds odds;
    private final CounterCeilings ceilings;
    private final Budget budget;

    /// The additions with an unknown outcome, in the order of their invocations.
    private final int[] optionalAdditions;

    private long work;

    /// The layer that is being built, with a hash table of it.
    private final List<CounterPrefix> children = new ArrayList<>();

    private @Nullable CounterPrefix[] buckets = {};
    private double bestScore;
    private double margin;

    /// For the prefix that is being extended: the counts that its open reads wait for, and the highest count that it may reach.
    private final long[] wantedCounts = new long[Long.SIZE];

    private int wantedLength;
    private long ceiling;

    CounterLayers(
            Part part,
            CounterOps ops,
            Deadlines deadlines,
            CounterSlots slots,
            CounterOdds odds,
            Budget budget) {
        this.part = part;
        this.ops = ops;
        this.deadlines = deadlines;
        this.slots = slots;
        this.odds = odds;
        this.budget = budget;
        ceilings = new CounterCeilings(ops, deadlines);
        optionalAdditions =
                IntStream.range(0, part.size())
                        .filter(i -> !part.required(i) && ops.amount(i) != 0)
                        .toArray();
    }

    long work() {
        return work;
    }

    CounterPrefix createEmptyPrefix() {
        CounterPrefix empty = new CounterPrefix(ops.initial());
        placeReads(empty, null);
        return empty;
    }

    /// Returns the next layer, the best prefix first.
    ///
    /// @param layer not empty, and without a complete order
    List<CounterPrefix> buildNext(List<CounterPrefix> layer, int width) {
        work += LAYER_WORK;
        odds.advanceTo(layer.getFirst().requiredAdditions);
        children.clear();
        buckets = new CounterPrefix[Integer.highestOneBit(16 * layer.size())];
        bestScore = Double.NEGATIVE_INFINITY;
        margin = MARGIN + MARGIN_PER_WIDTH * StrictMath.log(width);
        int lowest = Integer.MAX_VALUE;
        int highest = 0;
        for (CounterPrefix parent : layer) {
            lowest = Math.min(lowest, parent.level);
            highest = Math.max(highest, parent.level);
        }
        // What has returned before the lowest level is in all prefixes, and so needs no weight.
        double[] returnedWeights = new double[highest - lowest + 1];
        for (int l = 0; l < highest - lowest; l++) {
            returnedWeights[l + 1] = returnedWeights[l] + odds.weigh(deadlines.due(lowest + l));
        }
        for (CounterPrefix parent : layer) {
            CounterSlots.Open open = slots.listOpen(parent.level);
            double score = returnedWeights[parent.level - lowest] + examine(parent, open);
            addRequired(parent, open, score);
            addOptional(parent, score, width / 4);
        }
        return selectBest(width);
    }

    /// Notes what the open observers of a prefix need, and returns its score without the operations that have returned.
    private double examine(CounterPrefix prefix, CounterSlots.Open open) {
        int count = open.additions().length + open.reads().length;
        budget.steps(open.additions().length + 1L);
        work += 2L * count;
        wantedLength = 0;
        ceiling = ceilings.maxCount(prefix.level);
        return examine(prefix, open.additions()) + examine(prefix, open.reads()) - prefix.penalty;
    }

    private double examine(CounterPrefix prefix, int[] operations) {
        double score = 0;
        for (int i : operations) {
            if (prefix.contains(slots.of(i))) {
                score += odds.weigh(i);
            } else if (ops.isObserver(i)) {
                wantedCounts[wantedLength++] = ops.countBefore(i);
                long limit = ops.countBefore(i) + (ops.fits(i, prefix.count) ? ops.amount(i) : 0);
                ceiling = ops.onlyGrows() ? Math.min(ceiling, limit) : ceiling;
            }
        }
        return score;
    }

    private void addRequired(CounterPrefix parent, CounterSlots.Open open, double score) {
        for (int a = 0; a < open.additions().length; a++) {
            int addition = open.additions()[a];
            if (!parent.contains(slots.of(addition))
                    && (open.earlierEquals()[a] & ~parent.done) == 0
                    && canFollow(parent, addition)) {
                addChild(parent, addition, score + odds.weigh(addition), 0);
            }
        }
    }

    private void addOptional(CounterPrefix parent, double score, int maxOldAdditions) {
        int found = Arrays.binarySearch(optionalAdditions, deadlines.countInvoked(parent.level));
        int oldAdditions = 0;
        for (int o = (found < 0 ? ~found : found) - 1;
                o >= 0 && oldAdditions < maxOldAdditions;
                o--) {
            int addition = optionalAdditions[o];
            work++;
            if (parent.used.get(o)) {
                continue;
            }
            double age = odds.computeAge(addition);
            oldAdditions += age > OLD_AGE ? 1 : 0;
            if (canFollow(parent, addition)
                    && parent.usedSum + ops.amount(addition)
                            <= ceilings.maxUncertainSum(parent.level)) {
                double penalty =
                        UNKNOWN_OUTCOME_PENALTY + PENALTY_PER_LATENCY * Math.min(age, OLD_AGE);
                addChild(parent, addition, score - penalty, penalty);
            }
        }
    }

    private boolean canFollow(CounterPrefix prefix, int addition) {
        return ops.fits(addition, prefix.count) && prefix.count + ops.amount(addition) <= ceiling;
    }

    private void addChild(CounterPrefix parent, int addition, double score, double penalty) {
        long amount = ops.amount(addition);
        boolean mayAllowReads = addition == deadlines.due(parent.level);
        for (int w = 0; w < wantedLength; w++) {
            mayAllowReads |= wantedCounts[w] == parent.count + amount;
        }
        if (!mayAllowReads && score < bestScore - margin) {
            return;
        }
        work += PREFIX_WORK;
        CounterPrefix child = new CounterPrefix(parent, addition, amount, slots.of(addition));
        child.score = score;
        child.penalty += penalty;
        if (!part.required(addition)) {
            child.markUsed(Arrays.binarySearch(optionalAdditions, addition), amount);
        }
        if (mayAllowReads) {
            placeReads(child, null);
        }
        if (child.level == deadlines.count()) {
            child.score = Double.MAX_VALUE;
        }
        bestScore = Math.max(bestScore, child.score);
        addIfNew(child);
    }

    private void addIfNew(CounterPrefix child) {
        int bucket = child.computeHash() & (buckets.length - 1);
        for (CounterPrefix other = buckets[bucket]; other != null; other = other.nextInBucket) {
            if (other.isLike(child)) {
                return;
            }
        }
        child.nextInBucket = buckets[bucket];
        buckets[bucket] = child;
        children.add(child);
    }

    private List<CounterPrefix> selectBest(int width) {
        children.forEach(child -> child.nextInBucket = null);
        children.removeIf(child -> child.score < bestScore - margin);
        children.sort((one, other) -> Double.compare(other.score, one.score));
        work += (long) PREFIX_WORK * children.size();
        return List.copyOf(children.subList(0, Math.min(width, children.size())));
    }

    /// Places the reads that fit, and passes the returns of placed operations, as long as possible.
    ///
    /// @param order if not null, the reads are appended to it
    private void placeReads(CounterPrefix prefix, @Nullable Ints order) {
        for (int level = -1; level != prefix.level && prefix.level < deadlines.count(); ) {
            level = prefix.level;
            for (int read : slots.listOpen(level).reads()) {
                work++;
                if (!prefix.contains(slots.of(read)) && ops.fits(read, prefix.count)) {
                    prefix.done |= slots.of(read);
                    prefix.score += odds.weigh(read);
                    if (order != null) {
                        order.add(read);
                    }
                }
            }
            while (prefix.level < deadlines.count()
                    && prefix.contains(slots.of(deadlines.due(prefix.level)))) {
                prefix.done &= ~slots.of(deadlines.due(prefix.level++));
            }
        }
    }

    /// Returns the operations of a prefix with its reads, as indexes in the history.
    int[] collectOrder(CounterPrefix last) {
        Deque<CounterPrefix> path = new ArrayDeque<>();
        for (CounterPrefix prefix = last; prefix.parent != null; prefix = prefix.parent) {
            path.push(prefix);
        }
        Ints order = new Ints();
        CounterPrefix replayed = new CounterPrefix(ops.initial());
        placeReads(replayed, order);
        for (CounterPrefix step : path) {
            int addition = step.addition;
            order.add(addition);
            replayed =
                    new CounterPrefix(replayed, addition, ops.amount(addition), slots.of(addition));
            placeReads(replayed, order);
        }
        return part.operations(order.toArray());
    }
}
