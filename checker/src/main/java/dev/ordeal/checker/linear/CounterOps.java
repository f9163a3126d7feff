package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Counter;
import java.util.Optional;

/// The operations of a counter as numbers, by their places in a part. An *observer* is an operation whose answer shows the count.
final class CounterOps {
    private static final long UNSEEN = Long.MIN_VALUE;

    /// Sums and differences of counts below this do not overflow.
    private static final long MAX_MAGNITUDE = Long.MAX_VALUE / 4;

    private final long initial;
    private final long[] amounts;
    private final long[] countsBefore;
    private boolean onlyGrows = true;

    private CounterOps(long initial, int size) {
        this.initial = initial;
        amounts = new long[size];
        countsBefore = new long[size];
    }

    /// Reads the calls of a part; empty if the count may overflow, or an answer is no number.
    static Optional<CounterOps> read(Part part, Counter model, Budget budget) {
        budget.take(16L * part.size());
        CounterOps ops = new CounterOps(model.initial(), part.size());
        double magnitude = Math.abs((double) ops.initial);
        for (int i = 0; i < part.size(); i++) {
            budget.step();
            Call call = part.call(i);
            long amount = model.change(call);
            Long seen = model.shownCount(call).orElse(null);
            magnitude += Math.abs((double) amount);
            if (magnitude > MAX_MAGNITUDE
                    || (seen != null && Math.abs((double) seen) > MAX_MAGNITUDE)
                    || model.step(seen == null ? 0 : seen - amount, call).isEmpty()) {
                return Optional.empty();
            }
            ops.amounts[i] = amount;
            ops.countsBefore[i] = seen == null ? UNSEEN : seen - amount;
            ops.onlyGrows &= amount >= 0;
        }
        return Optional.of(ops);
    }

    long initial() {
        return initial;
    }

    long amount(int operation) {
        return amounts[operation];
    }

    boolean isObserver(int operation) {
        return countsBefore[operation] != UNSEEN;
    }

    /// The count that an observer has found, before its own amount.
    long countBefore(int observer) {
        return countsBefore[observer];
    }

    boolean fits(int operation, long count) {
        return countsBefore[operation] == UNSEEN || countsBefore[operation] == count;
    }

    /// Whether two operations can take each other's place in any order.
    boolean areEqual(int one, int other) {
        return amounts[one] == amounts[other] && countsBefore[one] == countsBefore[other];
    }

    /// Whether no amount is negative.
    boolean onlyGrows() {
        return onlyGrows;
    }
}
