package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import java.util.ArrayList;
import java.util.List;

/// One [Swizzle][dev.ordeal.nemesis.fault.Swizzle] after the other, mostly around the leader and for longer than an election.
record LinkByLink() implements FaultStrategy {
    /// It lives on messages that are under way, and that a cut holds.
    @Override
    public int weight(Window window) {
        Timing timing = window.timing();
        return window.replicas() != null
                        && timing.latencyNanos() > window.electionNanos() / 100
                        && !timing.cutsReset()
                ? Weights.SWIZZLES_ON_SLOW_LINKS
                : Weights.SWIZZLES;
    }

    @Override
    public List<Strike> strikes(Window window) {
        Rng rng = window.rng();
        List<Fault> swizzles = window.faults(fault -> fault.kind().equals("swizzle"));
        List<Fault> ofLeader = swizzles.stream().filter(Fault::aimsAtTheLeader).toList();
        long election = window.electionNanos();
        List<Strike> strikes = new ArrayList<>();
        long at = window.fromNanos() + rng.between(0, election / 2);
        while (!swizzles.isEmpty() && at + 3 * election < window.toNanos()) {
            Fault fault =
                    rng.oneOf(
                            !ofLeader.isEmpty() && rng.percent(Weights.SWIZZLE_LEADER_PERCENT)
                                    ? ofLeader
                                    : swizzles);
            long duration =
                    rng.percent(Weights.SWIZZLE_OUTLASTS_ELECTION_PERCENT)
                            ? rng.logBetween(5 * election / 2, 4 * election)
                            : window.anyDuration();
            strikes.add(window.strike(at, duration, fault));
            at = strikes.getLast().endNanos() + rng.logBetween(election / 3, election);
        }
        return strikes;
    }
}
