package dev.ordeal.workloads.plan;

import java.util.List;

/// Picks a share of the planned operations, evenly and without chance.
public final class Thinning {
    private double credit = 0.5;

    /// The plan at a lower rate. It has the operations that [#keepsNext] picks during a run at that rate.
    public static Scenario toRate(Scenario scenario, double rate) {
        RunSpec spec = scenario.spec();
        Thinning thinning = new Thinning();
        double share = rate / spec.rate();
        List<Arrival> kept =
                ArrivalList.of(
                        scenario.plan().arrivals().stream()
                                .filter(arrival -> thinning.keepsNext(share)));
        return scenario.with(
                spec.withClientPace(rate, spec.timeout()),
                scenario.plan().with(kept).requesting(scenario.plan().requests()));
    }

    public boolean keepsNext(double share) {
        credit += share;
        if (credit < 1) {
            return false;
        }
        credit--;
        return true;
    }
}
