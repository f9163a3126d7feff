package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Counter;
import dev.ordeal.checker.model.EtcdStore;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Minimizes cores. A core is a set of operations that no order can contain, whatever all others did. So an operation that is
/// removed from the core may still have happened.
final class Cores {
    /// With more uncertain operations than this, a search would rarely end.
    private static final int MAX_SEARCHED = 10_000;

    /// The steps for showing that some operations are not necessary. The first bound is small, because removing the easy ones makes
    /// the other decisions easier; then it grows. Operations that need more than the greatest bound are kept.
    private static final long FIRST_STEPS = 20_000;

    private static final long MAX_STEPS = 20_000_000;
    private static final int MORE_STEPS = 10;

    /// The greatest bound for a model without hints. Its search seldom ends later, because all operations outside the core are optional.
    private static final long MAX_STEPS_WITHOUT_HINTS = 200_000;

    /// An engine without a general search gets at least this many steps for each operation, so that it decides a long part at once.
    private static final long LINEAR_STEPS = 20;

    /// For a brief attempt: the number of subsets that may have an order. One that stays undecided counts as several.
    private static final int BRIEF_PATIENCE = 100;

    private static final int UNDECIDED_COST = 25;

    /// The steps of all attempts that remove nothing, if the model has no hints, or the core is still too long to read; [ShortEvidence]
    /// replaces such a core. An attempt that finds an order counts with its length.
    private static final long MAX_FUTILE_STEPS = 1_000_000;

    private static final long FUTILE_STEPS_PER_OPERATION = 3;

    private Cores() {}

    /// Whether a model tells the search which states are dead ends. That makes its cores cheap to minimize.
    static boolean hasHints(Model<?> model) {
        return Models.isBuiltIn(model) && !(model instanceof Counter);
    }

    /// Finds a subset of a core in which every operation is necessary. If the budget is used up, or the part is too large, it
    /// returns the smallest core so far.
    ///
    /// @param proof places in the part that prove the violation, ascending
    static int[] smallest(Part part, Model<?> model, Budget budget, int[] proof) {
        return shrink(part, model, budget, proof, /* isBrief= */ false);
    }

    /// As [#smallest], but it gives up after a few attempts that remove nothing.
    static int[] shrinkBriefly(Part part, Model<?> model, Budget budget, int[] proof) {
        return shrink(part, model, budget, proof, /* isBrief= */ true);
    }

    private static int[] shrink(
            Part part, Model<?> model, Budget budget, int[] proof, boolean isBrief) {
        if (proof.length == 1) {
            return proof;
        }
        try {
            int[] some =
                    model instanceof EtcdStore && proof.length <= MAX_SEARCHED
                            ? pair(part, proof)
                            : proof;
            BitSet context = upstream(part, model, budget, some);
            if (context == null) {
                context = before(part, budget, some);
            }
            budget.release();
            // The bounds of a counter prove what can be left out. The search would only confirm
            // that the rest is necessary, by counting up through all subsets of the additions.
            boolean isCounter = model instanceof Counter;
            long maxSteps = hasHints(model) ? MAX_STEPS : MAX_STEPS_WITHOUT_HINTS;
            boolean isShallow = isCounter || some.length < proof.length;
            return context.cardinality() > MAX_SEARCHED
                    ? some
                    : new Shrinking(part, model, budget, context, isBrief || isCounter)
                            .shrink(some, isShallow ? FIRST_STEPS : maxSteps);
        } catch (Exhausted e) {
            return proof;
        }
    }

    /// Two operations whose revisions exclude each other; the whole proof if there are none.
    private static int[] pair(Part part, int[] proof) {
        int[] pair =
                EtcdStore.contradiction(
                        Arrays.stream(proof)
                                .mapToObj(i -> Call.of(part.history(), part.operation(i)))
                                .toList(),
                        (a, b) -> part.returnRank(proof[a]) < part.invokeRank(proof[b]));
        return pair.length == 0 ? proof : new int[] {proof[pair[0]], proof[pair[1]]};
    }

    private static final class Shrinking {
        private final Part part;
        private final Model<?> model;
        private final Budget budget;
        private final int[] context;

        /// What further attempts that remove nothing may cost.
        private int patience;

        private long futileSteps;

        /// The remaining core, and its operations that are known to be necessary. An operation that is necessary in a larger core
        /// is necessary in a smaller one too.
        private final BitSet required = new BitSet();

        private final BitSet needed = new BitSet();

        Shrinking(Part part, Model<?> model, Budget budget, BitSet context, boolean isBrief) {
            patience = isBrief ? BRIEF_PATIENCE : Integer.MAX_VALUE;
            this.part = part;
            this.model = model;
            this.budget = budget;
            this.context = context.stream().toArray();
        }

        int[] shrink(int[] proof, long most) {
            Arrays.stream(proof).forEach(required::set);
            try {
                for (long steps = FIRST_STEPS;
                        !required.equals(needed) && steps <= most;
                        steps *= MORE_STEPS) {
                    long some = steps;
                    leaveOut(
                            required, needed, fewer -> decide(part.weakened(context, fewer), some));
                }
            } catch (Exhausted e) {
                // All operations that were left out so far are unnecessary.
            }
            return required.stream().toArray();
        }

        /// @throws Exhausted if there is no time for more
        private Decision decide(Part weakened, long steps) {
            boolean isLong = required.cardinality() > ShortEvidence.MAX_SUMMED_UP;
            if (patience <= 0 || (futileSteps > MAX_FUTILE_STEPS && (isLong || !hasHints(model)))) {
                throw new Exhausted("too many attempts have removed nothing");
            }
            for (Engine engine : Engines.SINGLE) {
                budget.steps(weakened.size());
                // Where one engine needs too many steps, another one may not.
                long linearSteps =
                        engine.equals(Engines.SEARCH) ? 0 : LINEAR_STEPS * weakened.size();
                Budget own = budget.part(Math.max(steps, linearSteps));
                Decision decision = Linearizability.decide(weakened, model, engine, own);
                if (decision instanceof Decision.Linearizable
                        || decision instanceof Decision.NotLinearizable) {
                    if (decision instanceof Decision.Linearizable) {
                        patience--;
                        futileSteps += FUTILE_STEPS_PER_OPERATION * weakened.size();
                    }
                    return decision;
                }
            }
            patience -= UNDECIDED_COST;
            futileSteps += steps;
            return new Decision.Unfit("no engine decided");
        }
    }

    /// Leaves out halves, then quarters, … and single operations of a core without which the rest is still violated.
    ///
    /// @param needed operations that are known to be necessary; those that it finds are added
    static void leaveOut(BitSet core, BitSet needed, Function<BitSet, Decision> decide) {
        int open = core.cardinality() - needed.cardinality();
        for (int chunk = Math.max(1, open / 2); chunk >= 1; chunk /= 2) {
            int[] left = core.stream().filter(i -> !needed.get(i)).toArray();
            for (int from = 0; from < left.length; from += chunk) {
                int to = Math.min(left.length, from + chunk);
                BitSet fewer = (BitSet) core.clone();
                Arrays.stream(left, from, to).forEach(fewer::clear);
                // An empty set is never violated.
                Decision without =
                        fewer.isEmpty()
                                ? new Decision.Linearizable(new int[0])
                                : decide.apply(fewer);
                if (without instanceof Decision.NotLinearizable) {
                    core.and(fewer);
                } else if (without instanceof Decision.Linearizable && to == from + 1) {
                    needed.set(left[from]);
                }
            }
        }
    }

    /// An operation that began after all operations of the core had returned cannot help.
    private static BitSet before(Part part, Budget budget, int[] proof) {
        int last = 0;
        for (int i : proof) {
            last = Math.max(last, part.returnRank(i));
        }
        BitSet before = new BitSet(part.size());
        for (int i = 0; i < part.size() && part.invokeRank(i) < last; i++) {
            budget.step();
            before.set(i);
        }
        return before;
    }

    /// In a register with unique written values and without refusals, only the writers of values in the core can help. Null if it
    /// is not such a register.
    private static @Nullable BitSet upstream(
            Part part, Model<?> model, Budget budget, int[] proof) {
        if (model.accesses().isEmpty()) {
            return null;
        }
        RegisterOps ops = new RegisterOps(part, model, budget);
        if (ops.unfit != null) {
            return null;
        }
        int[] writer = new int[ops.values];
        Arrays.fill(writer, -1);
        for (int i = 0; i < ops.n; i++) {
            budget.step();
            int value = ops.to[i];
            if (value == 0 || (value > 0 && writer[value] >= 0)) {
                return null;
            }
            if (value > 0) {
                writer[value] = i;
            }
        }
        BitSet all = new BitSet(ops.n);
        for (int i : proof) {
            if (ops.kind[i] == RegisterOps.REFUSED) {
                return null;
            }
            all.set(i);
            for (int v = ops.from[i]; v > 0 && writer[v] >= 0 && !all.get(writer[v]); ) {
                int w = writer[v];
                all.set(w);
                v = ops.from[w];
            }
        }
        return all;
    }
}
