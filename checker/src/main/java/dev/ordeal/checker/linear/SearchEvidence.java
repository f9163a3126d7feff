package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.linear.Linearizability.PartResult;
import dev.ordeal.checker.model.Model;
import java.util.Optional;

/// Explains a violation that the general searches have found. Their proof is the whole history up to some return, and it need not have a
/// small core: if a value is written again and again, a core that rules out a read of it contains every such write. Minimizing would then
/// take much longer than deciding, and help nobody. The evidence of [PossibleStates] and [SumBounds] is short in that case too. If they prove nothing, the core stays
/// long, and [ShortEvidence] replaces it.
final class SearchEvidence {
    private static final long STATES_WORK_PER_OPERATION = 5_000;

    private SearchEvidence() {}

    /// Returns the result with the shortest evidence that is cheap to find.
    ///
    /// @param proof places in the part, ascending
    static PartResult explain(PartResult result, int[] proof, Model<?> model, Budget budget) {
        // Of the general searches, only the proofs without orders have words for what they find.
        if (result.decision() instanceof Decision.NotLinearizable found
                && !found.sentence().isEmpty()) {
            return result.with(found, PossibleStates.NAME);
        }
        Part part = result.part();
        // The hints of a built-in model make cores cheap, and its diagnoses need them.
        boolean hasHints = Cores.hasHints(model);
        int readable = hasHints ? ShortEvidence.MAX_SUMMED_UP : ShortEvidence.MAX_LISTED;
        if (proof.length <= readable) {
            return describe(result, Cores.smallest(part, model, budget, proof));
        }
        boolean triesCoreFirst = hasHints || proof.length <= ShortEvidence.MAX_SUMMED_UP;
        int[] core = triesCoreFirst ? Cores.shrinkBriefly(part, model, budget, proof) : proof;
        if (core.length <= readable) {
            return describe(result, Cores.smallest(part, model, budget, core));
        }
        for (Turns.Starter starter : PossibleStates.PROOFS) {
            Optional<Decision> states = prove(starter, part, model, budget.part());
            if (states.isPresent()) {
                return result.with(states.get(), PossibleStates.NAME);
            }
        }
        // Repeated appends that leave a long core fail by their numbers, so it needs nearly all of
        // them.
        if (fitsAppendSearch(part, model, budget.part())) {
            return describe(result, core);
        }
        return describe(
                result,
                hasHints
                        ? Cores.smallest(part, model, budget, core)
                        : Cores.shrinkBriefly(part, model, budget, core));
    }

    private static boolean fitsAppendSearch(Part part, Model<?> model, Budget budget) {
        try {
            return ReadTrie.build(part, model, budget).isPresent();
        } catch (Exhausted e) {
            return false;
        } finally {
            budget.release();
        }
    }

    private static Optional<Decision> prove(
            Turns.Starter starter, Part part, Model<?> model, Budget budget) {
        try {
            long work = STATES_WORK_PER_OPERATION * part.size();
            return Optional.ofNullable(starter.start(part, model, budget).resume(work))
                    .filter(Decision.NotLinearizable.class::isInstance);
        } catch (Exhausted e) {
            return Optional.empty();
        } finally {
            budget.release();
        }
    }

    private static PartResult describe(PartResult result, int[] places) {
        Part part = result.part();
        int[] core = part.operations(places);
        String sentence = Descriptions.core(part.history(), core, "linearizable");
        return result.with(new Decision.NotLinearizable(sentence, core), result.engine());
    }
}
