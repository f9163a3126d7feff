package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// Orders the transfers between two reads so that real time is kept and no account is overdrawn. It gives up after a few
/// attempts, so failing proves nothing.
final class CoveredOrder {
    private static final int MAX_STEPS_BACK = 200;

    private CoveredOrder() {}

    /// Returns the order, or null.
    ///
    /// @param transfers ascending places
    /// @param spare transfers among them that may be left out
    static int @Nullable [] of(
            BankOps ops, long[] start, int[] transfers, IntPredicate spare, Budget budget) {
        long[] balances = start.clone();
        BitSet placed = new BitSet();
        int[] path = new int[transfers.length + 1];
        int depth = 0;
        int stepsBack = 0;
        long missing = Arrays.stream(transfers).filter(spare.negate()).count();
        path[0] = -1;
        while (missing > 0) {
            int next = next(ops, balances, transfers, placed, path[depth], budget);
            int sign = next < 0 ? -1 : 1;
            if (next >= 0) {
                path[depth++] = next;
                path[depth] = -1;
            } else if (depth == 0 || ++stepsBack > MAX_STEPS_BACK) {
                return null;
            } else {
                next = path[--depth];
            }
            placed.flip(next);
            ops.apply(transfers[next], sign, balances);
            missing -= spare.test(transfers[next]) ? 0 : sign;
        }
        return Arrays.stream(path, 0, depth).map(k -> transfers[k]).toArray();
    }

    /// Of the covered transfers that may come next, the most urgent one after that which was tried last; -1 if there is none.
    private static int next(
            BankOps ops,
            long[] balances,
            int[] transfers,
            BitSet placed,
            int tried,
            Budget budget) {
        int best = -1;
        int deadline = History.NEVER;
        for (int k = placed.nextClearBit(0);
                k < transfers.length && ops.part.invokeRank(transfers[k]) < deadline;
                k = placed.nextClearBit(k + 1)) {
            budget.step();
            int transfer = transfers[k];
            deadline = Math.min(deadline, ops.part.returnRank(transfer));
            if ((ops.amount[transfer] == 0 || balances[ops.from[transfer]] >= ops.amount[transfer])
                    && (tried < 0 || rank(ops, transfer) > rank(ops, transfers[tried]))
                    && (best < 0 || rank(ops, transfer) < rank(ops, transfers[best]))) {
                best = k;
            }
        }
        return best;
    }

    private static long rank(BankOps ops, int transfer) {
        return ((long) ops.part.returnRank(transfer) << 32) | transfer;
    }
}
