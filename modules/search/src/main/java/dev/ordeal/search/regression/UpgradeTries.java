package dev.ordeal.search.regression;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Try;
import dev.ordeal.workloads.plan.Scenario;
import java.util.Objects;

/// The retest of a finding with an upgrade. Every variant has that upgrade, in changing orders of the services.
///
/// @param others the variants of its load and its other faults
record UpgradeTries(Scenario stored, WholeTries others) implements RetestPlans {
    /// A plan that only compares the versions has nothing to vary but its order.
    private static final int ORDERS = 4;

    @Override
    public Scenario plan(long index) {
        if (index == 0) {
            return stored;
        }
        Strike upgrade = stored.plan().upgrade().orElseThrow();
        Scenario variant =
                isFinite() ? stored.withSeed(stored.spec().seed() + index) : others.plan(index);
        return variant.withUpgrade(
                Objects.requireNonNull(stored.spec().upgradeFrom()),
                upgrade.withChoice(upgrade.choice() ^ (index % ORDERS)));
    }

    @Override
    public long size() {
        return isFinite() ? Math.min(ORDERS, others.size()) : others.size();
    }

    @Override
    public void learn(Try run) {
        others.learn(run);
    }

    @Override
    public boolean isFinite() {
        return stored.onlyComparesVersions();
    }

    @Override
    public Extent extent() {
        return isFinite() ? Extent.UNSTATED : others.extent();
    }
}
