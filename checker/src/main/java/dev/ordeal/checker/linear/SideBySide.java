package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.model.Model;
import java.util.Objects;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Combines two searches that are slow for different histories. The first one runs alone for a while, then both run within the same
/// bounds, and the first decision ends the other search. So together they decide every history that one of them decides.
///
/// @param stepsAlone of the first one; more if the history is long
record SideBySide(Engine first, Engine second, long stepsAlone) implements Engine.Algorithm {
    /// About half a second, in which almost every history is decided.
    private static final long STEPS_ALONE = 5_000_000;

    /// Three times what a search needs that hardly ever returns.
    private static final long STEPS_AN_OPERATION = 20;

    /// An engine with the name of the first one.
    static Engine of(Engine first, Engine second) {
        return new Engine(
                first.name(),
                first.why(),
                first.models(),
                0,
                new SideBySide(first, second, STEPS_ALONE));
    }

    @Override
    public Decision decide(Part part, Model<?> model, Budget budget) {
        long steps = Math.max(stepsAlone, STEPS_AN_OPERATION * part.size());
        Decision alone = Linearizability.decide(part, model, first, budget.part(steps));
        if (!(alone instanceof Decision.Open) || budget.isUsedUp(steps)) {
            return alone;
        }
        Budget lent;
        try {
            lent = budget.lend();
        } catch (Exhausted e) {
            return Linearizability.decide(part, model, first, budget.part());
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            CompletionService<Decision> ended = new ExecutorCompletionService<>(threads);
            Future<Decision> one =
                    ended.submit(() -> Linearizability.decide(part, model, first, budget.part()));
            ended.submit(() -> Linearizability.decide(part, model, second, lent));
            try {
                Decision decision = ended.take().get();
                if (decision instanceof Decision.Open) {
                    decision = ended.take().get();
                }
                return decision instanceof Decision.Open
                        ? withLongerOrder(one.get(), alone)
                        : decision;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return alone;
            } catch (ExecutionException e) {
                throw Linearizability.failure(Objects.requireNonNullElse(e.getCause(), e));
            } finally {
                threads.shutdownNow();
            }
        }
    }

    /// The time may end before the second attempt has come as far as the first.
    private static Decision withLongerOrder(Decision last, Decision first) {
        return last instanceof Decision.Open open
                        && first instanceof Decision.Open earlier
                        && earlier.progress().order().length > open.progress().order().length
                ? new Decision.Open(open.why(), earlier.progress())
                : last;
    }
}
