package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A beam search for an order of a counter with any amounts. It cannot prove that there is none.
///
/// The additions between two reads must have a given sum. With large amounts, few sets of them do, and a [LocalSearch] has nothing to guide
/// it. This search computes with the amounts instead of calling the model, so it can afford thousands of prefixes. Layer k holds the most
/// [likely][CounterOdds] ones with k additions. At a dead end it goes back a little, with a wider beam.
final class CounterBeam implements Resumable {
    private static final int MIN_WIDTH = 12;
    private static final int MAX_WIDTH = 1 << 15;

    /// For going back: every so many layers are kept, with at most so many prefixes; and at least so many of these checkpoints.
    private static final int CHECKPOINT_DISTANCE = 4;

    private static final int KEPT_PREFIXES = 2048;
    private static final int KEPT_CHECKPOINTS = 64;

    private static final int BYTES_PER_OPERATION = 150;

    /// For one prefix of a layer, with its children and its share of the checkpoints.
    private static final int BYTES_PER_WIDTH = 1500;

    private final Part part;
    private final Model<?> model;
    private final Budget budget;
    private final Deadlines deadlines;
    private final CounterSlots slots;
    private final CounterOdds odds;
    private final CounterLayers layers;
    private final List<List<CounterPrefix>> checkpoints = new ArrayList<>();
    private List<CounterPrefix> layer;
    private int layersSinceCheckpoint;
    private int width = MIN_WIDTH;
    private int reservedWidth;
    private CounterPrefix furthest;

    /// The highest level at a dead end, and how often the search has gone back without getting past it.
    private int deadEnd = -1;

    private int retries;

    CounterBeam(Part part, Model<?> model, CounterOps ops, Budget budget) {
        this.part = part;
        this.model = model;
        this.budget = budget;
        budget.take((long) BYTES_PER_OPERATION * part.size());
        deadlines = new Deadlines(part, budget);
        slots = new CounterSlots(part, ops, deadlines);
        odds = new CounterOdds(part, ops, deadlines);
        layers = new CounterLayers(part, ops, deadlines, slots, odds, budget);
        furthest = slots.areEnough() ? layers.createEmptyPrefix() : new CounterPrefix(0);
        layer = List.of(furthest);
        checkpoints.add(layer);
    }

    @Override
    public @Nullable Decision resume(long workLimit) {
        if (!slots.areEnough()) {
            return new Decision.Unfit("too many operations overlap");
        }
        while (furthest.level < deadlines.count()) {
            if (work() >= workLimit) {
                return null;
            }
            if (!layer.isEmpty()) {
                advance();
            } else if (width == MAX_WIDTH) {
                return new Decision.Unfit("the widest beam found no order");
            } else {
                goBack();
            }
        }
        return new Decision.Linearizable(layers.collectOrder(furthest));
    }

    private void advance() {
        layer = layers.buildNext(layer, width);
        for (CounterPrefix prefix : layer) {
            furthest = prefix.level > furthest.level ? prefix : furthest;
        }
        if (++layersSinceCheckpoint == CHECKPOINT_DISTANCE && !layer.isEmpty()) {
            layersSinceCheckpoint = 0;
            checkpoints.add(List.copyOf(layer.subList(0, Math.min(KEPT_PREFIXES, layer.size()))));
            if (checkpoints.size() == 2 * KEPT_CHECKPOINTS) {
                checkpoints.subList(0, KEPT_CHECKPOINTS).clear();
            }
        }
        if (furthest.level > deadEnd) {
            retries = 0;
            width = Math.max(MIN_WIDTH, width * 7 / 8);
        }
    }

    private void goBack() {
        deadEnd = furthest.level;
        width = Math.min(MAX_WIDTH, 3 * width);
        budget.take((long) BYTES_PER_WIDTH * Math.max(0, width - reservedWidth));
        reservedWidth = Math.max(reservedWidth, width);
        int distance = (int) (odds.additionsPerLatency() * (2 + retries++) / 2) + 2;
        int kept = Math.max(1, checkpoints.size() - distance / CHECKPOINT_DISTANCE);
        checkpoints.subList(kept, checkpoints.size()).clear();
        layer = checkpoints.getLast();
        layersSinceCheckpoint = 0;
    }

    @Override
    public long work() {
        return layers.work();
    }

    @Override
    public int furthestRank() {
        return deadlines.returnRank(furthest.level);
    }

    @Override
    public Decision.Progress progress() {
        return Furthest.progress(part, model, layers.collectOrder(furthest), furthestRank());
    }
}
