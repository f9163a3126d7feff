package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import java.util.Arrays;
import java.util.function.Function;

/// Finds the sets of transfers that even out a surplus of some accounts and a deficit of others.
///
/// It takes one uneven account, and tries each transfer that moves it the right way. So it finds every set without a part that sums
/// to zero. Of equal transfers, it takes the earlier candidate.
final class TransferSets {
    /// An acknowledged transfer costs 1. It must happen anyway, whereas one with an unknown outcome is rarely the explanation.
    static final int UNKNOWN_COST = 4;

    /// What the search does after it has found a set.
    enum Next {
        STOP,
        OTHER_SETS,
        /// Also the sets that have further acknowledged transfers.
        LARGER_SETS
    }

    private final BankOps ops;
    private final int[] candidates;
    private final long[] surplus;
    private final Budget budget;
    private final Function<int[], Next> onSet;

    /// What the candidates that are still free could take from each account, and bring to it.
    private final long[] outflow;

    private final long[] inflow;

    /// For each candidate: 0 while it is free, or 1 + the depth at which it was chosen or ruled out.
    private final int[] takenAt;

    private final int[] chosen;
    private long largestAmount = 1;
    private boolean isCut;
    private boolean isStopped;

    /// @param surplus for each account; empty if every set fits
    TransferSets(
            BankOps ops,
            int[] candidates,
            long[] surplus,
            Budget budget,
            Function<int[], Next> onSet) {
        this.ops = ops;
        this.candidates = candidates;
        this.surplus = surplus;
        this.budget = budget;
        this.onSet = onSet;
        outflow = new long[ops.accounts.size()];
        inflow = new long[outflow.length];
        takenAt = new int[candidates.length];
        chosen = new int[candidates.length];
        for (int transfer : candidates) {
            countFlow(transfer, 1);
            largestAmount = Math.max(largestAmount, ops.amount[transfer]);
        }
    }

    /// Reports the sets up to this cost. Returns true if it was not stopped, and a higher limit would find no others.
    boolean search(int maxCost) {
        long total = 0;
        for (long each : surplus) {
            total += each;
        }
        if (total == 0) {
            extend(0, maxCost);
        }
        return !isCut && !isStopped;
    }

    private void extend(int depth, int costLeft) {
        budget.steps(1 + (candidates.length + surplus.length) / 16);
        int tightest = -1;
        long fewestOut = 0;
        long fewestIn = 0;
        for (int account = 0; account < surplus.length; account++) {
            if (surplus[account] != 0) {
                if (slack(account) < 0) {
                    return;
                }
                fewestOut += Math.ceilDiv(Math.max(0, surplus[account]), largestAmount);
                fewestIn += Math.ceilDiv(Math.max(0, -surplus[account]), largestAmount);
                tightest = tightest < 0 || slack(account) < slack(tightest) ? account : tightest;
            }
        }
        if (Math.max(fewestOut, fewestIn) > costLeft) {
            isCut = true;
            return;
        }
        if (tightest < 0) {
            Next next = onSet.apply(Arrays.copyOf(chosen, depth));
            isStopped = next == Next.STOP;
            if (next != Next.LARGER_SETS) {
                return;
            }
        }
        branch(tightest, depth, costLeft);
    }

    private long slack(int account) {
        return surplus[account] > 0
                ? outflow[account] - surplus[account]
                : inflow[account] + surplus[account];
    }

    /// @param account the one to even out; -1 if all are even
    private void branch(int account, int depth, int costLeft) {
        for (int k = 0; k < candidates.length && !isStopped; k++) {
            int transfer = candidates[k];
            if (takenAt[k] != 0 || !helps(transfer, account)) {
                continue;
            }
            int cost = ops.part.required(transfer) ? 1 : UNKNOWN_COST;
            if (cost > costLeft) {
                isCut = true;
                continue;
            }
            take(k, depth);
            chosen[depth] = transfer;
            move(transfer, 1);
            extend(depth + 1, costLeft - cost);
            move(transfer, -1);
            // All sets with one more transfer of this kind have been found.
            for (int later = k + 1; later < candidates.length; later++) {
                if (takenAt[later] == 0 && ops.areAlike(transfer, candidates[later])) {
                    take(later, depth);
                }
            }
        }
        for (int k = 0; k < candidates.length; k++) {
            if (takenAt[k] == depth + 1) {
                takenAt[k] = 0;
                countFlow(candidates[k], 1);
            }
        }
    }

    private boolean helps(int transfer, int account) {
        if (account < 0) {
            return ops.part.required(transfer);
        }
        return account == (surplus[account] > 0 ? ops.from[transfer] : ops.to[transfer]);
    }

    private void move(int transfer, int sign) {
        if (surplus.length > 0) {
            ops.apply(transfer, sign, surplus);
        }
    }

    private void take(int k, int depth) {
        takenAt[k] = depth + 1;
        countFlow(candidates[k], -1);
    }

    private void countFlow(int transfer, int sign) {
        outflow[ops.from[transfer]] += sign * ops.amount[transfer];
        inflow[ops.to[transfer]] += sign * ops.amount[transfer];
    }
}
