package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import java.util.ArrayList;
import java.util.List;

/// Takes nodes away one after the other, as a rolling restart does that keeps a whole minority down. Each misses more than one failover,
/// and catches up from nodes that have just caught up themselves.
record RollingAbsences() implements FaultStrategy {

    /// Absences overlap only if two nodes may be away.
    @Override
    public int weight(Window window) {
        return window.minority() > 1 ? Weights.ROLLING_ABSENCES : 0;
    }

    @Override
    public List<Strike> strikes(Window window) {
        Rng rng = window.rng();
        List<String> kinds =
                rng.percent(Weights.ROLLING_ONE_KIND_PERCENT)
                        ? List.of(rng.oneOf(Weights.ROLLING_KINDS))
                        : Weights.ROLLING_KINDS;
        List<Fault> ofOne = window.faultsOfOne(kinds);
        List<Fault> ofLeader = window.faults(kinds, fault -> fault.variant().equals("leader"));
        List<Strike> strikes = new ArrayList<>();
        if (ofOne.isEmpty()) {
            return strikes;
        }
        long election = window.electionNanos();
        long step = rng.logBetween(election, 3 * election);
        for (long at = window.fromNanos() + rng.between(0, election);
                at < window.toNanos();
                at += step) {
            Fault absence =
                    rng.oneOf(
                            !ofLeader.isEmpty() && rng.percent(Weights.ROLLING_LEADER_PERCENT)
                                    ? ofLeader
                                    : ofOne);
            long catchUpNanos = rng.between(step / 5, 2 * step / 3);
            strikes.add(window.strike(at, window.minority() * step - catchUpNanos, absence));
        }
        return strikes;
    }
}
