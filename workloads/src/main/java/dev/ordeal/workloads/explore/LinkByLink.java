package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.List;

/// One [Swizzle][dev.ordeal.nemesis.fault.Swizzle] after the other, mostly around the leader and for longer than an election.
record LinkByLink() implements Way {
    /// It lives on messages that are under way, and that a cut holds.
    @Override
    public int weight(Stretch stretch) {
        Timing timing = stretch.timing();
        return timing.latencyNanos() > stretch.electionNanos() / 100 && !timing.cutsReset()
                ? 24
                : 1;
    }

    @Override
    public List<Strike> strikes(Stretch stretch) {
        Dice dice = stretch.dice();
        List<Fault> swizzles = stretch.faults(fault -> fault.kind().equals("swizzle"));
        List<Fault> ofLeader = swizzles.stream().filter(Fault::aimsAtTheLeader).toList();
        long election = stretch.electionNanos();
        List<Strike> strikes = new ArrayList<>();
        long at = stretch.fromNanos() + dice.between(0, election / 2);
        while (!swizzles.isEmpty() && at + 3 * election < stretch.toNanos()) {
            Fault fault = dice.oneOf(!ofLeader.isEmpty() && dice.percent(90) ? ofLeader : swizzles);
            long duration =
                    dice.percent(90)
                            ? dice.logBetween(5 * election / 2, 4 * election)
                            : stretch.anyDuration();
            strikes.add(stretch.strike(at, duration, fault));
            at = strikes.getLast().endNanos() + dice.logBetween(election / 3, election);
        }
        return strikes;
    }
}
