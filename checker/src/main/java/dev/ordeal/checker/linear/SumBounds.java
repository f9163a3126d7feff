package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Counter;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Proves a violation without trying any order, where the state is a whole number to which each operation adds a fixed amount: a counter,
/// a balance, a stock. The state is then the sum of the operations that have returned, and of some that are open. An operation that fits no
/// number in that range during its whole interval has no place in any order.
///
/// A user's model does not say that it is of this kind. So each open operation is applied to every number of the range, and the proof is
/// given up if it adds two different amounts other than zero. By induction over any order, the range contains all its states.
final class SumBounds implements Resumable {
    /// The greatest range in which a user's model is asked for every number.
    private static final long MAX_RANGE = 1 << 20;

    private static final long MAX_MAGNITUDE = Long.MAX_VALUE / 4;
    private static final int STEP_WORK = 5;

    /// An operation that has been invoked and has not returned.
    private static final class OpenOperation {
        final int place;
        final Call call;

        /// The numbers to which it has been applied; none at first.
        long lowestTried = Long.MAX_VALUE;

        long highestTried = Long.MIN_VALUE;
        boolean hasFitted;
        boolean hasThrown;

        /// What it adds, and whether it also adds nothing to some number.
        long amount;

        boolean mayAddNothing;

        OpenOperation(int place, Call call) {
            this.place = place;
            this.call = call;
        }
    }

    private final Part part;
    private final Model<Object> model;
    private final Budget budget;
    private final Deadlines deadlines;
    private final @Nullable CounterOps counter;
    private final List<OpenOperation> open = new ArrayList<>();
    private int invoked;
    private int level;
    private long lowest;
    private long highest;
    private boolean isApplicable;
    private long work;

    // The model gets only numbers of the class of its initial state.
    @SuppressWarnings("unchecked")
    SumBounds(Part part, Model<?> model, Budget budget) {
        this.part = part;
        this.model = (Model<Object>) model;
        this.budget = budget;
        deadlines = new Deadlines(part, budget);
        counter =
                model instanceof Counter known
                        ? CounterOps.read(part, known, budget).orElse(null)
                        : null;
        isApplicable = model.initial() instanceof Long || model.initial() instanceof Integer;
        lowest = model.initial() instanceof Number initial ? initial.longValue() : 0;
        highest = lowest;
    }

    @Override
    public @Nullable Decision resume(long workLimit) {
        for (; level < deadlines.count(); level++) {
            for (; invoked < deadlines.countInvoked(level); invoked++) {
                Call call = part.call(invoked);
                if (part.required(invoked) || !model.readOnly(call)) {
                    open.add(new OpenOperation(invoked, call));
                }
            }
            do {
                if (!canGoOn()) {
                    return new Decision.Unfit("the state is not a sum of fixed amounts");
                }
                if (work >= workLimit) {
                    return null;
                }
            } while (widenRange(workLimit));
            OpenOperation due = findOpen(deadlines.due(level));
            if (!due.hasFitted) {
                return due.hasThrown ? new Decision.Unfit("the model has failed") : describe(due);
            }
            close(due);
        }
        return new Decision.Unfit("every operation fits a possible sum");
    }

    private OpenOperation findOpen(int place) {
        for (OpenOperation operation : open) {
            if (operation.place == place) {
                return operation;
            }
        }
        throw new IllegalStateException("operation " + place + " returns, but is not open");
    }

    private boolean canGoOn() {
        return isApplicable && isModerate(lowest) && isModerate(highest);
    }

    private boolean isModerate(long number) {
        long limit = model.initial() instanceof Integer ? Integer.MAX_VALUE : MAX_MAGNITUDE;
        return -limit <= number && number <= limit;
    }

    /// Applies the open operations to the numbers of the range that they have not met. Returns true if that must be repeated, because one
    /// has shown its amount or the work has reached its limit, and also if the proof must be given up.
    private boolean widenRange(long workLimit) {
        boolean hasWidened = false;
        for (OpenOperation operation : open) {
            budget.step();
            work++;
            long known = operation.amount;
            long workBefore = work;
            if (counter != null) {
                compute(operation, counter);
            } else {
                examine(operation);
            }
            if (operation.amount != known) {
                lowest += Math.min(0, operation.amount);
                highest += Math.max(0, operation.amount);
                hasWidened = true;
            }
            // It pauses only after new numbers were tried, so that every turn makes progress.
            if (!canGoOn() || (work > workBefore && work >= workLimit)) {
                return true;
            }
        }
        return hasWidened;
    }

    private void compute(OpenOperation operation, CounterOps ops) {
        int place = operation.place;
        operation.lowestTried = Math.min(operation.lowestTried, lowest);
        operation.highestTried = Math.max(operation.highestTried, highest);
        if (ops.fits(place, Math.clamp(ops.countBefore(place), lowest, highest))) {
            operation.hasFitted = true;
            operation.amount = ops.amount(place);
        }
    }

    private void examine(OpenOperation operation) {
        if (operation.lowestTried > operation.highestTried) {
            operation.lowestTried = lowest + (highest - lowest) / 2;
            operation.highestTried = operation.lowestTried - 1;
        }
        isApplicable &= highest - lowest <= MAX_RANGE;
        boolean isRead = model.readOnly(operation.call);
        while (isApplicable && !(isRead && operation.hasFitted)) {
            boolean canRise = operation.highestTried < highest;
            boolean canFall = operation.lowestTried > lowest;
            if (!canRise && !canFall) {
                return;
            }
            if (canRise) {
                apply(operation, ++operation.highestTried);
            }
            if (canFall) {
                apply(operation, --operation.lowestTried);
            }
        }
    }

    private void apply(OpenOperation operation, long number) {
        budget.step();
        work += STEP_WORK;
        Object state = model.initial() instanceof Integer ? (Object) (int) number : (Object) number;
        Object next;
        try {
            next = model.step(state, operation.call).orElse(null);
        } catch (RuntimeException | AssertionError e) {
            // The model need not expect a number that no order reaches, such as a negative balance.
            work += 100 * STEP_WORK;
            operation.hasThrown = true;
            return;
        }
        if (next == null) {
            return;
        }
        operation.hasFitted = true;
        if (next.getClass() != state.getClass() || !isModerate(((Number) next).longValue())) {
            isApplicable = false;
            return;
        }
        long amount = ((Number) next).longValue() - number;
        if (amount == 0) {
            operation.mayAddNothing = true;
        } else if (operation.amount == 0) {
            operation.amount = amount;
        } else {
            isApplicable &= amount == operation.amount;
        }
    }

    /// Narrows the range by an operation that has certainly taken effect.
    private void close(OpenOperation operation) {
        open.remove(operation);
        if (!operation.mayAddNothing) {
            lowest += Math.max(0, operation.amount);
            highest += Math.min(0, operation.amount);
        }
    }

    private Decision describe(OpenOperation misfit) {
        return part.violated(
                "%s fits no state that is possible at its time: in any order, the operations up to then give %s"
                        .formatted(
                                part.words(misfit.place),
                                misfit.lowestTried == misfit.highestTried
                                        ? misfit.lowestTried
                                        : "at least %s and at most %s"
                                                .formatted(
                                                        misfit.lowestTried, misfit.highestTried)),
                misfit.place);
    }

    @Override
    public long work() {
        return work;
    }

    @Override
    public int furthestRank() {
        return -1;
    }

    @Override
    public Decision.Progress progress() {
        return Decision.Progress.NONE;
    }
}
