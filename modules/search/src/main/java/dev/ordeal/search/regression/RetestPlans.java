package dev.ordeal.search.regression;

import dev.ordeal.applicationchecks.serial.Exposure;
import dev.ordeal.search.PlanSource;
import dev.ordeal.search.Try;
import dev.ordeal.workloads.plan.Scenario;
import java.util.Optional;

/// The plans of a retest: first the stored one, and once its run has shown what the program does today, variants of it.
interface RetestPlans extends PlanSource {
    /// What the variants have covered.
    ///
    /// @param words completes "not found again in N tries"; may be empty
    /// @param shortfall why they prove too little, whatever the number of tries
    record Extent(String words, Optional<String> shortfall) {
        static final Extent UNSTATED = new Extent("", Optional.empty());
    }

    /// Chooses the kind of variants for a finding.
    static RetestPlans of(Regression regression, long seed, long maxTries) {
        Scenario plan = regression.plan().withDescribedDate();
        // A shrunk plan has too few demands and final reads to show that a correct system is valid.
        Scenario stored =
                plan.with(
                        plan.plan()
                                .withMoreDemands(plan.spec().workload())
                                .withAllFinalReads(plan.spec()));
        Optional<Exposure> exposure = regression.findSerialExposure();
        if (exposure.isPresent()) {
            return new SerialTries(stored, exposure.get());
        }
        if (stored.plan().upgrade().isPresent()) {
            return new UpgradeTries(
                    stored,
                    new WholeTries(
                            stored.withStrikes(stored.plan().strikesBesideUpgrade()),
                            regression.roles(),
                            seed));
        }
        return stored.plan().isOneEpisode() && stored.spec().cluster().isVirtual()
                ? new EpisodeTries(stored, regression::isTestedBy, seed, maxTries)
                : new WholeTries(stored, regression.roles(), seed);
    }

    /// Takes each try, in order.
    void learn(Try run);

    /// Whether it has a limited list of variants, which a verdict needs instead of a number of tries.
    boolean isFinite();

    Extent extent();
}
