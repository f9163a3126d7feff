package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.List;

/// Takes nodes away one after the other, as a rolling restart does that keeps a whole minority down. Each misses more than one failover,
/// and catches up from nodes that have just caught up themselves.
record RollingAbsences() implements Way {
    private static final List<String> ABSENCES =
            List.of("kill", "kill", "kill", "partition", "pause");

    /// Absences overlap only if two nodes may be away.
    @Override
    public int weight(Stretch stretch) {
        return stretch.minority() > 1 ? 14 : 0;
    }

    @Override
    public List<Strike> strikes(Stretch stretch) {
        Dice dice = stretch.dice();
        List<String> kinds = dice.percent(60) ? List.of(dice.oneOf(ABSENCES)) : ABSENCES;
        List<Fault> ofOne = stretch.faultsOfOne(kinds);
        List<Fault> ofLeader = stretch.faults(kinds, fault -> fault.variant().equals("leader"));
        List<Strike> strikes = new ArrayList<>();
        if (ofOne.isEmpty()) {
            return strikes;
        }
        long election = stretch.electionNanos();
        long step = dice.logBetween(election, 3 * election);
        for (long at = stretch.fromNanos() + dice.between(0, election);
                at < stretch.toNanos();
                at += step) {
            Fault absence = dice.oneOf(!ofLeader.isEmpty() && dice.percent(70) ? ofLeader : ofOne);
            long catchUpNanos = dice.between(step / 5, 2 * step / 3);
            strikes.add(stretch.strike(at, stretch.minority() * step - catchUpNanos, absence));
        }
        return strikes;
    }
}
