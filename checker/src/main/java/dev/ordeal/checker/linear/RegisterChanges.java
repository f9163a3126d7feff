package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Applies a rule to registers with few values and many writes with an unknown outcome, for which a search is too slow: consecutive
/// reads must not see the value change more often than operations can have changed it.
///
/// Divide the values into two groups, *here* and *there*. Take reads that each began after the previous one had returned, and that
/// saw values here, there, here, there. Between each read here and the next read there, an operation changed the value from here to
/// there: a write of a value there, or a compare-and-set from here to there. These operations are all different, because each
/// happens once, and none had returned before the first read began, or began after the last read had returned. So there are at
/// least as many such operations as such changes. The longest sequence of reads always continues with the one that returns first.
/// All divisions of the values are tried.
///
/// It finds violations only; the search decides the rest.
final class RegisterChanges {
    private static final int MAX_VALUES = 8;

    private final Part part;
    private final RegisterOps ops;

    /// One group, by the bits of its values.
    private final int here;

    private final Budget budget;

    /// For each rank, the number of earlier invocations, or returns, of operations that change the value from here to there.
    private final int[] began;

    private final int[] returned;

    static Decision decide(RegisterOps ops, Budget budget) {
        if (ops.values > MAX_VALUES) {
            return new Decision.Unfit("there are many values");
        }
        budget.take(12L * ops.part.history().ranks() + 4L * ops.n);
        int readValues = 0;
        for (int i = 0; i < ops.n; i++) {
            readValues |= ops.kind[i] == RegisterOps.READ ? 1 << ops.from[i] : 0;
        }
        for (int here = 1; here < (1 << ops.values) - 1; here++) {
            if ((readValues & here) == 0 || (readValues & ~here) == 0) {
                // Only reads of both groups show a change.
                continue;
            }
            Decision broken = new RegisterChanges(ops, here, budget).broken();
            if (broken != null) {
                return broken;
            }
        }
        return new Decision.Unfit("the value changes no more often than it can");
    }

    private RegisterChanges(RegisterOps ops, int here, Budget budget) {
        this.part = ops.part;
        this.ops = ops;
        this.here = here;
        this.budget = budget;
        int ranks = part.history().ranks();
        began = new int[ranks + 1];
        returned = new int[ranks + 1];
        for (int i = 0; i < ops.n; i++) {
            if (changes(i)) {
                began[ops.inv[i] + 1]++;
                if (ops.required(i)) {
                    returned[ops.ret[i] + 1]++;
                }
            }
        }
        for (int r = 0; r < ranks; r++) {
            began[r + 1] += began[r];
            returned[r + 1] += returned[r];
        }
        budget.steps(ranks + ops.n);
    }

    private boolean isHere(int value) {
        return (here & 1 << value) != 0;
    }

    private boolean changes(int i) {
        return ops.to[i] >= 0
                && !isHere(ops.to[i])
                && (ops.kind[i] == RegisterOps.WRITE || isHere(ops.from[i]));
    }

    private @Nullable Decision broken() {
        int[] nextHere = next(true);
        int[] nextThere = next(false);
        // For each read here, the most by which the changes after it exceed the operations that
        // have begun. A sequence of reads goes on as that of its next read does.
        int[] excess = new int[ops.n];
        int first = -1;
        for (int i = ops.n - 1; i >= 0; i--) {
            boolean readsHere = ops.kind[i] == RegisterOps.READ && isHere(ops.from[i]);
            int there = readsHere ? nextThere[ops.ret[i]] : -1;
            if (there < 0) {
                excess[i] = Integer.MIN_VALUE;
                continue;
            }
            int again = nextHere[ops.ret[there]];
            int later = again < 0 ? Integer.MIN_VALUE : excess[again];
            excess[i] = 1 + Math.max(-began[ops.ret[there]], later);
            first = excess[i] + returned[ops.inv[i]] > 0 ? i : first;
        }
        budget.steps(ops.n);
        return first < 0 ? null : shortestFrom(first, nextHere, nextThere);
    }

    /// The shortest sequence that sees too many changes, from a read that begins one.
    private Decision shortestFrom(int first, int[] nextHere, int[] nextThere) {
        int read = first;
        for (int changed = 1; ; changed++) {
            int there = nextThere[ops.ret[read]];
            int possible = began[ops.ret[there]] - returned[ops.inv[first]];
            if (changed > possible) {
                return violated(first, there, changed, possible, nextHere, nextThere);
            }
            read = nextHere[ops.ret[there]];
        }
    }

    /// For each rank: the read that returns first, among those that begin later and saw a value of one group; or -1.
    private int[] next(boolean side) {
        int ranks = part.history().ranks();
        int[] next = new int[ranks + 1];
        Arrays.fill(next, -1);
        for (int i = 0; i < ops.n; i++) {
            if (ops.kind[i] == RegisterOps.READ && isHere(ops.from[i]) == side) {
                next[ops.inv[i]] = i;
            }
        }
        // From the place of an invocation to all earlier ranks.
        int best = -1;
        for (int r = ranks; r >= 0; r--) {
            int began = next[r];
            next[r] = best;
            if (began >= 0 && (best < 0 || ops.ret[began] < ops.ret[best])) {
                best = began;
            }
        }
        budget.steps(ranks + ops.n);
        return next;
    }

    private Decision violated(
            int first, int last, int changed, int possible, int[] nextHere, int[] nextThere) {
        List<Integer> core = new ArrayList<>(List.of(first));
        for (int read = first; read != last; ) {
            read = isHere(ops.from[read]) ? nextThere[ops.ret[read]] : nextHere[ops.ret[read]];
            core.add(read);
        }
        // Operations that were over are excluded only if they certainly were.
        for (int i = 0; i < ops.n; i++) {
            if (changes(i) && ops.ret[i] < ops.inv[first]) {
                core.add(i);
            }
        }
        return part.violated(
                "from %s to %s, reads one after the other saw the value change %s times in the same way, and only %s operations can have changed it so"
                        .formatted(part.words(first), part.words(last), changed, possible),
                core);
    }
}
