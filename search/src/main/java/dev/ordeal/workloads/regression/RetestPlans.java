package dev.ordeal.workloads.regression;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.PhaseEntered;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.PlanSource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The plans of a retest: first the stored one, and once its run has shown who leads today, its variants.
final class RetestPlans implements PlanSource {
    private final Scenario stored;
    private final Roles recordedRoles;
    private final long seed;
    private volatile @Nullable Variants variants;

    RetestPlans(Regression regression, long seed) {
        Scenario plan = regression.plan().withDescribedDate();
        // A shrunk plan has too few demands and final reads to show that a correct system is valid.
        this.stored =
                plan.with(
                        plan.plan()
                                .withMoreDemands(plan.spec().workload())
                                .withAllFinalReads(plan.spec()));
        this.recordedRoles = regression.roles();
        this.seed = seed;
    }

    /// Takes the history of each try, in order.
    void learn(History history) {
        if (variants == null) {
            long loadStartNanos =
                    history.nemesis(PhaseEntered.class)
                            .filter(entered -> entered.phase() == RunPhase.LOAD)
                            .mapToLong(PhaseEntered::timeNanos)
                            .findFirst()
                            .orElse(0);
            variants =
                    new Variants(
                            stored,
                            recordedRoles,
                            Roles.in(history, stored.spec().services()),
                            loadStartNanos,
                            seed);
        }
    }

    @Override
    public long size() {
        return variants == null ? 1 : Long.MAX_VALUE;
    }

    @Override
    public Scenario plan(long index) {
        return index == 0 ? stored : Objects.requireNonNull(variants).plan(index - 1);
    }
}
