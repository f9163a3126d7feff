package dev.ordeal.search.planning;

import static dev.ordeal.checker.history.Nanos.SECOND;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.search.Rng;
import dev.ordeal.search.application.Survey;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.workloads.plan.OldVersion;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.Optional;

/// Gives the tries of a search with `--upgrade-from` their upgrades. Only the first survey runs on the new version alone.
public final class UpgradePlans {
    /// Without listed comparisons, one try in so many has no other fault.
    private static final int TRIES_PER_PLAIN_UPGRADE = 3;

    private final Space space;
    private final OldVersion old;
    private final List<Fault> variants;

    private UpgradePlans(Space space, OldVersion old) {
        this.space = space;
        this.old = old;
        variants = Upgrade.among(space.base().faults());
    }

    public static Optional<UpgradePlans> of(Space space) {
        return Optional.ofNullable(space.base().upgradeFrom())
                .map(old -> new UpgradePlans(space, old));
    }

    /// The number of [comparisons][#comparison] that have each variant in one order of the services and in the opposite one.
    public int listedComparisons() {
        return space.base().testsApplication() && space.base().versionComparison().isPresent()
                ? 2 * variants.size()
                : 0;
    }

    /// Its id in the list of experiments.
    public String nameOf(int comparison) {
        return variantOf(comparison).text() + (comparison % 2 == 0 ? "" : " in the opposite order");
    }

    private Fault variantOf(int comparison) {
        return variants.get(comparison / 2 % variants.size());
    }

    /// A try that [only compares the versions][Scenario#onlyComparesVersions].
    public Scenario comparison(Scenario supply, int number) {
        long choice = 2 * Rng.of(space.base().seed(), number / 2).seed() + number % 2;
        return Survey.withEpisodes(supply, List.of())
                .withUpgrade(old, new Strike(0, 0, SECOND, variantOf(number), choice));
    }

    /// It names the old version only so that its report can say that it had no upgrade.
    Scenario survey(Scenario plan) {
        return plan.with(plan.spec().upgradingFrom(old), plan.plan());
    }

    /// The upgrade depends only on what a mutation keeps of a plan, so that the run keeps its beginning.
    Scenario addTo(Candidate drawn, int index) {
        Scenario plan = drawn.scenario();
        if (plan.plan().upgrade().isPresent()) {
            return plan.withUpgrade(old, plan.plan().upgrade().get());
        }
        Rng rng = Rng.of(plan.spec().seed(), Integer.MAX_VALUE);
        long nanos = drawn.longestNanos();
        boolean isPlain = index % TRIES_PER_PLAIN_UPGRADE == 0 && listedComparisons() == 0;
        return (isPlain ? plan.withStrikes(List.of()) : plan)
                .withUpgrade(
                        old,
                        new Strike(
                                0,
                                rng.between(nanos / 20, nanos / 4),
                                nanos / 5,
                                rng.oneOf(variants),
                                rng.seed()));
    }
}
