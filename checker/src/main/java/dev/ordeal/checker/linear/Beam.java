package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Ints;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A beam search for an order, which needs no hints from the model. It cannot prove that there is none.
///
/// Layer k holds the most likely prefixes with k changes; reads are placed as soon as they fit. A prefix gains by each operation that
/// seldom fits. It loses by placing a change ahead of its time, and by using up the only change after which some operation has fitted
/// ([LearnedHints]). At a dead end the search goes back a little, with a wider beam and more weight on the operation that did not fit.
final class Beam implements Resumable {
    private static final int MIN_WIDTH = 3;
    private static final int MAX_WIDTH = 1 << 13;

    /// For going back: the number of prefixes that are kept of a layer, and the least number of layers.
    private static final int KEPT_PREFIXES = 32;

    private static final int KEPT_LAYERS = 1024;

    /// The number of operations of each lane that are looked at, from the next one on.
    private static final int LOOKAHEAD = 3;

    /// The loss for placing a change one mean latency too early.
    private static final double EARLINESS = 4;

    /// The loss for using an operation with an unknown outcome.
    private static final double UNCERTAINTY = 2;

    /// The age in mean latencies from which on only a wide beam tries all operations with an unknown outcome.
    private static final double OLD_AGE = 3;

    /// The weight of the loss for having the state of a better prefix. A beam with many states is ready for more different reads.
    private static final double CROWDING = 20;

    private static final Comparator<Prefix> BEST_FIRST =
            (one, other) -> Double.compare(other.rating(), one.rating());

    /// The order of a prefix, as a list that shares its beginning with other prefixes.
    private static final class Trail {
        final @Nullable Trail previous;
        final int[] operations;

        Trail(@Nullable Trail previous, int[] operations) {
            this.previous = previous;
            this.operations = operations;
        }
    }

    private static final class Prefix {
        /// For each lane, the index of its next operation.
        final int[] positions;

        /// The indexes of the optional operations that it contains.
        BitSet used = new BitSet();

        @Nullable Trail trail;
        int state;
        long hash;
        double score;

        /// What the state promises for operations that do not fit yet. Unlike the score, it is not inherited.
        double promise;

        /// The rank of the first return of an operation without a place.
        int deadline;

        /// A change that has fitted only in this state, or -1.
        int expected = -1;

        Prefix(int[] positions) {
            this.positions = positions;
        }

        double rating() {
            return score + promise;
        }
    }

    private final Part part;
    private final Model<?> model;
    private final Budget budget;
    private final Transitions<?> transitions;
    private final LearnedHints hints;
    private final GrowingStates growth;
    private final Lanes lanes;

    /// The layers that can be returned to, from the one with the number `firstLayer` on.
    private final List<List<Prefix>> layers = new ArrayList<>();

    private int firstLayer;
    private List<Prefix> layer;
    private int width = MIN_WIDTH;
    private long reservedBytes;

    /// The prefix with the latest deadline of all.
    private Prefix furthest;

    /// The same since the last dead end, and the number of its layer.
    private Prefix peak;

    private int peakLayer;

    /// The latest deadline at a dead end, and how often the search has gone back without getting past it.
    private int deadEnd = -1;

    private int retries;

    private final Ints placed = new Ints();

    /// For each lane, the operation that did not fit the state of the prefix that is being extended.
    private final int[] misfits;

    Beam(Part part, Model<?> model, Budget budget) {
        this.part = part;
        this.model = model;
        this.budget = budget;
        budget.take(100L * part.size());
        transitions = new Transitions<>(part, model, budget);
        transitions.enlargeCache();
        budget.steps(part.size());
        hints = new LearnedHints(part, transitions);
        growth = new GrowingStates(transitions);
        lanes = new Lanes(part, transitions);
        misfits = new int[lanes.count()];
        furthest = new Prefix(new int[lanes.count()]);
        // The initial state counts as the work of an operation behind the last one.
        complete(furthest, part.size(), 0);
        peak = furthest;
        layer = List.of(furthest);
        layers.add(layer);
    }

    @Override
    public @Nullable Decision resume(long workLimit) {
        while (furthest.deadline != History.NEVER) {
            if (work() >= workLimit) {
                return null;
            }
            boolean isStuck = layer.isEmpty() || lastLayer() > peakLayer + lanes.count() / 2 + 8;
            if (!isStuck) {
                advance();
            } else if (width == MAX_WIDTH) {
                return new Decision.Unfit("the widest beam found no order");
            } else {
                goBack();
            }
        }
        return new Decision.Linearizable(collectOrder(furthest));
    }

    private int lastLayer() {
        return firstLayer + layers.size() - 1;
    }

    private void advance() {
        hints.updateWeights();
        int now = layer.getFirst().deadline;
        noteEarlyChanges(layer.getFirst());
        Map<Long, Prefix> children = new HashMap<>();
        for (Prefix parent : layer) {
            addChildren(parent, now, children);
        }
        layer = selectBest(children.values());
        layers.add(List.copyOf(layer.subList(0, Math.min(KEPT_PREFIXES, layer.size()))));
        if (layers.size() == 2 * KEPT_LAYERS) {
            layers.subList(0, KEPT_LAYERS).clear();
            firstLayer += KEPT_LAYERS;
        }
        for (Prefix child : layer) {
            if (child.deadline > peak.deadline) {
                peak = child;
                peakLayer = lastLayer();
            }
        }
        if (peak.deadline > deadEnd) {
            width = Math.max(MIN_WIDTH, width * 2 / 3);
            retries = 0;
        }
    }

    private List<Prefix> selectBest(Collection<Prefix> children) {
        List<Prefix> sorted = new ArrayList<>(children);
        sorted.sort(BEST_FIRST);
        Map<Integer, Integer> counts = new HashMap<>();
        for (Prefix child : sorted) {
            child.promise -= CROWDING * Math.log(counts.merge(child.state, 1, Integer::sum));
        }
        sorted.sort(BEST_FIRST);
        return List.copyOf(sorted.subList(0, Math.min(width, sorted.size())));
    }

    /// Most mistakes are recent. So every second retry goes back twice as far, every fourth four times, and so on.
    private void goBack() {
        hints.stress(lanes.findDue(peak.positions));
        deadEnd = Math.max(deadEnd, peak.deadline);
        width = Math.min(MAX_WIDTH, width * 7 / 5 + 1);
        long bytes = (long) width * lanes.count() * (150L + 4L * lanes.count());
        budget.take(Math.max(0, bytes - reservedBytes));
        reservedBytes = Math.max(bytes, reservedBytes);
        int distance = (2 + lanes.count() * 3 / 10) * Integer.lowestOneBit(++retries);
        layers.subList(Math.max(1, peakLayer - distance - firstLayer), layers.size()).clear();
        layer = layers.getLast();
        peak = layer.getFirst();
        peakLayer = lastLayer();
    }

    private void addChildren(Prefix parent, int now, Map<Long, Prefix> children) {
        for (int lane = 0; lane < lanes.count(); lane++) {
            int change = lanes.operation(lane, parent.positions[lane]);
            if (change < 0 || lanes.invokeRank(change) > parent.deadline || isRead(change)) {
                continue;
            }
            int state = transitions.next(parent.state, transitions.kind(change));
            hints.countTry(change, state != Transitions.NONE);
            if (state != Transitions.NONE) {
                Prefix child = createChild(parent, change, state);
                child.positions[lane]++;
                child.score += hints.gain(change) - EARLINESS * lanes.latenciesAhead(change, now);
                keepBest(complete(child, change, now), children);
            }
        }
        int last = lanes.countOptionalBefore(parent.deadline) - 1;
        int oldOnes = 0;
        for (int o = last; o >= 0 && oldOnes < width - MIN_WIDTH + 1; o--) {
            int change = lanes.optional(o);
            double age = Math.max(0, -lanes.latenciesAhead(change, now));
            int state =
                    parent.used.get(o)
                            ? Transitions.NONE
                            : transitions.next(parent.state, transitions.kind(change));
            oldOnes += age > OLD_AGE && !parent.used.get(o) ? 1 : 0;
            if (state != Transitions.NONE && state != parent.state) {
                Prefix child = createChild(parent, change, state);
                child.used = (BitSet) parent.used.clone();
                child.used.set(o);
                child.score -= UNCERTAINTY + Math.log1p(age);
                keepBest(complete(child, change, now), children);
            }
        }
    }

    private boolean isRead(int operation) {
        return transitions.seemsReadOnly(transitions.kind(operation));
    }

    private Prefix createChild(Prefix parent, int change, int state) {
        budget.step();
        transitions.addWork(Transitions.MEMO_WORK + lanes.count());
        growth.countChange(parent.state, state);
        Prefix child = new Prefix(parent.positions.clone());
        child.used = parent.used;
        child.trail = parent.trail;
        child.state = state;
        child.hash = parent.hash ^ Hashes.mix(change + 1L);
        child.score = parent.score;
        if (parent.expected >= 0 && parent.expected != change) {
            child.score -= hints.loss(parent.expected);
        }
        return child;
    }

    private void keepBest(Prefix child, Map<Long, Prefix> children) {
        if (child.deadline > furthest.deadline) {
            furthest = child;
        }
        children.merge(
                child.hash ^ Hashes.mix(~(long) child.state),
                child,
                (one, other) -> one.rating() >= other.rating() ? one : other);
    }

    /// Places the reads that fit after the last change of a prefix, and rates its state.
    private Prefix complete(Prefix prefix, int change, int now) {
        placed.clear();
        if (change < part.size()) {
            placed.add(change);
        }
        Arrays.fill(misfits, -1);
        for (int count = -1; count != placed.size(); ) {
            count = placed.size();
            prefix.deadline = lanes.findDeadline(prefix.positions);
            for (int lane = 0; lane < lanes.count(); lane++) {
                placeRead(prefix, lane, change, now);
            }
        }
        prefix.trail = new Trail(prefix.trail, placed.toArray());
        for (int lane = 0; lane < lanes.count(); lane++) {
            for (int ahead = 0; ahead < LOOKAHEAD; ahead++) {
                int operation = lanes.operation(lane, prefix.positions[lane] + ahead);
                if (operation >= 0 && !hints.hasSeveralEnablers(operation)) {
                    rateUpcoming(prefix, operation, change, operation != misfits[lane]);
                }
            }
        }
        return prefix;
    }

    private void placeRead(Prefix prefix, int lane, int change, int now) {
        int read = lanes.operation(lane, prefix.positions[lane]);
        if (read < 0
                || read == misfits[lane]
                || lanes.invokeRank(read) > prefix.deadline
                || !isRead(read)) {
            return;
        }
        budget.step();
        int state = transitions.next(prefix.state, transitions.kind(read));
        hints.countTry(read, state != Transitions.NONE);
        if (state != prefix.state) {
            misfits[lane] = read;
            return;
        }
        hints.noteEnabler(read, change);
        placed.add(read);
        prefix.positions[lane]++;
        prefix.hash ^= Hashes.mix(read + 1L);
        // A read that will soon return has fewer chances left.
        double urgency = 1 - Math.clamp(lanes.latenciesAhead(read, now), -1, 1) / 2;
        prefix.score += hints.gain(read) * urgency;
    }

    /// Rates what the last change of a prefix means for an operation that has no place yet, and at most one known enabler.
    private void rateUpcoming(Prefix prefix, int operation, int change, boolean mayFit) {
        int kind = transitions.kind(operation);
        boolean fits = mayFit && transitions.probe(prefix.state, kind) != Transitions.NONE;
        if (fits) {
            hints.noteEnabler(operation, change);
        } else if (seemsToLeadTo(prefix.state, kind)) {
            prefix.promise += hints.gain(operation) / 2;
        }
        if (hints.soleEnabler(operation) != change) {
            return;
        }
        if (fits && !isRead(operation) && lanes.invokeRank(operation) < prefix.deadline) {
            prefix.expected = operation;
        } else {
            prefix.score -= hints.loss(operation);
        }
    }

    /// Whether a call that the model refuses in this state may become possible after further changes. [Model#leadsTo] tells that if the
    /// model has it; otherwise it is a guess.
    private boolean seemsToLeadTo(int state, int kind) {
        return transitions.knowsDeadEnds()
                ? !transitions.neverFits(state, kind)
                : growth.canGrowIntoResult(state, kind);
    }

    /// Applies each of the last changes of a prefix again to its final state, and notes in the hints which waiting operations would then
    /// fit. Such a change was ordered too early, and the next attempt delays it.
    private void noteEarlyChanges(Prefix prefix) {
        Trail trail = Objects.requireNonNull(prefix.trail);
        for (int back = 0; trail.previous != null && back < 2 * lanes.count(); back++) {
            int change = trail.operations[0];
            trail = trail.previous;
            int state =
                    part.returnRank(change) < prefix.deadline
                            ? Transitions.NONE
                            : transitions.probe(prefix.state, transitions.kind(change));
            if (state != Transitions.NONE) {
                noteEnabled(prefix, change, state);
            }
        }
    }

    private void noteEnabled(Prefix prefix, int change, int state) {
        for (int lane = 0; lane < lanes.count(); lane++) {
            for (int ahead = 0; ahead < LOOKAHEAD - 1; ahead++) {
                int operation = lanes.operation(lane, prefix.positions[lane] + ahead);
                if (operation >= 0
                        && !hints.hasSeveralEnablers(operation)
                        && transitions.probe(state, transitions.kind(operation))
                                != Transitions.NONE) {
                    hints.noteEnabler(operation, change);
                }
            }
        }
    }

    private int[] collectOrder(Prefix prefix) {
        List<int[]> pieces = new ArrayList<>();
        for (Trail trail = prefix.trail; trail != null; trail = trail.previous) {
            pieces.add(trail.operations);
        }
        return part.operations(pieces.reversed().stream().flatMapToInt(Arrays::stream).toArray());
    }

    @Override
    public long work() {
        return transitions.work();
    }

    @Override
    public int furthestRank() {
        return furthest.deadline;
    }

    @Override
    public Decision.Progress progress() {
        return Furthest.progress(part, model, collectOrder(furthest), furthest.deadline);
    }
}
