package dev.ordeal.search.store;

import static dev.ordeal.search.strategy.Window.SECOND;

import dev.ordeal.checker.reach.ServicePromise;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.search.strategy.MemberChanges;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.Objects;

/// Draws the tries that test transfers of leadership, and a smaller set of voters. Each of their [strikes][MemberStrikes] lasts until the
/// cluster serves. Drawn faults are too short for that: a leader that never gives up a transfer recovers when its target returns.
record MemberTries(Swarm swarm) {
    private static final int RATE = 20;
    private static final int KEYS = 5;

    /// The load before the first fault, and the most that a strike needs beside its elections.
    private static final long CALM_NANOS = 3 * SECOND;

    /// Whether a search can have these tries: it is simulated, it may choose how long loads and faults last, its faults can transfer the
    /// leadership or take a vote away, and the system can spare a node.
    boolean arePossibleIn(Space space, Surveys surveys) {
        List<Fault> faults = space.faults(surveys.firstNodeCount());
        return space.base().cluster().isVirtual()
                && space.base().upgradeFrom() == null
                && space.around() == null
                && space.pace() == null
                && !space.fixed().contains(Space.Part.TIME)
                && (faults.contains(Membership.TRANSFER)
                        || !MemberChanges.listRemovalsAndDemotions(faults).isEmpty())
                && Goals.findServicePromise(swarm.calm(surveys.firstNodeCount(), SECOND).whole())
                        .filter(ServicePromise::canSpareNode)
                        .filter(promise -> promise.isDeclared() || surveys.hadFailover())
                        .isPresent();
    }

    Candidate draw(Space space, int nodes, long electionNanos, Rng rng) {
        long stallNanos = space.base().cluster().computeStallNanos();
        List<Strike> strikes =
                new MemberStrikes(space, nodes, electionNanos, 2 * stallNanos, rng)
                        .draw(CALM_NANOS);
        // The load ends after the last strike. This is only its limit, with room for one stall.
        long lengthNanos = stallNanos + (strikes.size() + 1) * (CALM_NANOS + 3 * electionNanos);
        Candidate load = swarm.drawCalm(nodes, lengthNanos, RATE, KEYS, rng);
        Scenario plan = load.continued(0, strikes, load.endNanos()).whole();
        return new Candidate(
                plan.withTiming(Objects.requireNonNull(plan.timing()).endingFaultsAtFailover()),
                load.endNanos());
    }
}
