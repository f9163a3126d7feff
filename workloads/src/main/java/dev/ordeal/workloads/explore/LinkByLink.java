package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.List;

/// One [Swizzle][dev.ordeal.nemesis.fault.Swizzle] after the other, mostly around the leader and for longer than an election.
record LinkByLink() implements Way {
    @Override
    public int weight() {
        return 7;
    }

    @Override
    public List<Strike> strikes(Stretch stretch) {
        Dice dice = stretch.dice();
        List<Fault> swizzles = stretch.faults(fault -> fault.kind().equals("swizzle"));
        List<Fault> ofLeader = swizzles.stream().filter(Fault::aimsAtTheLeader).toList();
        long election = stretch.electionNanos();
        List<Strike> strikes = new ArrayList<>();
        long at = stretch.fromNanos() + dice.between(0, election / 2);
        while (!swizzles.isEmpty() && at + election < stretch.toNanos()) {
            Fault fault = dice.oneOf(!ofLeader.isEmpty() && dice.percent(85) ? ofLeader : swizzles);
            long duration =
                    dice.percent(85)
                            ? dice.logBetween(2 * election, 4 * election)
                            : stretch.anyDuration();
            strikes.add(stretch.strike(at, duration, fault));
            at = strikes.getLast().endNanos() + dice.logBetween(election / 4, 3 * election / 2);
        }
        return strikes;
    }
}
