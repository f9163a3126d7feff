package dev.ordeal.workloads.search.strategy;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.search.Rng;
import java.util.ArrayList;
import java.util.List;

/// Takes nodes away one after the other, as a rolling restart does that keeps a whole minority down. Each misses more than one failover,
/// and catches up from nodes that have just caught up themselves.
record RollingAbsences() implements FaultStrategy {
    private static final List<String> ABSENCES =
            List.of("kill", "kill", "kill", "partition", "pause");

    /// Absences overlap only if two nodes may be away.
    @Override
    public int weight(Window window) {
        return window.minority() > 1 ? 14 : 0;
    }

    @Override
    public List<Strike> strikes(Window window) {
        Rng rng = window.rng();
        List<String> kinds = rng.percent(60) ? List.of(rng.oneOf(ABSENCES)) : ABSENCES;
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
            Fault absence = rng.oneOf(!ofLeader.isEmpty() && rng.percent(70) ? ofLeader : ofOne);
            long catchUpNanos = rng.between(step / 5, 2 * step / 3);
            strikes.add(window.strike(at, window.minority() * step - catchUpNanos, absence));
        }
        return strikes;
    }
}
