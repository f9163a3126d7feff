package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.linear.Linearizability.PartResult;
import dev.ordeal.checker.model.Model;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Decides a violated part again without some of its reads, to find the violations that its first one hides.
public final class FewerReads {
    private FewerReads() {}

    /// Finds a violation among the changes of a part and some of its reads; empty if there is none, or the budget is used up.
    ///
    /// @param keepsRead gets the index in the history of each operation that changes nothing
    /// @param explaining limits the minimization of the evidence
    public static Optional<PartResult> findViolation(
            Part part, Model<?> model, IntPredicate keepsRead, Budget budget, Budget explaining) {
        int[] kept =
                IntStream.range(0, part.size())
                        .filter(i -> !isRead(part, i, model) || keepsRead.test(part.operation(i)))
                        .toArray();
        if (kept.length == 0) {
            return Optional.empty();
        }
        BitSet all = new BitSet();
        all.set(0, part.size());
        PartResult result =
                Linearizability.decide(part.weakened(kept, all), model, Engines.ALL, budget.part());
        return result.decision() instanceof Decision.NotLinearizable
                ? Optional.of(Linearizability.explained(result, model, explaining.part()))
                : Optional.empty();
    }

    private static boolean isRead(Part part, int place, Model<?> model) {
        return !part.call(place).mayHaveHappened() || model.readOnly(part.call(place));
    }
}
