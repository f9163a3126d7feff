package dev.ordeal.search.store;

import static dev.ordeal.search.strategy.Window.SECOND;

import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.reach.ServiceCase;
import dev.ordeal.checker.reach.ServicePromise;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.ServiceFaults;
import dev.ordeal.workloads.plan.SteadyCourse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Draws the tries that test whether a bare majority serves. Drawn faults are far too short for that. These take one node after the other
/// away until the others have served, which costs little unless they do not. So each absence follows the election or the restart that the
/// previous one has caused, and some follow a restart of all nodes or a change of the members.
///
/// If the members can change, such a try ends with the [MemberTrials].
record MajorityTries(Swarm swarm) {
    private static final int ABSENCES = 5;
    private static final int PRELUDE_PERCENT = 40;
    private static final int RATE = 20;
    private static final int KEYS = 5;

    /// The load before the first fault, and the most that a strike needs beside its elections.
    private static final long CALM_NANOS = 3 * SECOND;

    private static final Set<String> SINGLE_NODES = Set.of("one", "leader", "follower");
    private static final Set<String> REMOVALS = Set.of("remove-one", "remove-leader");

    /// Whether a search has a simulation in which it may choose how long loads and faults last, and a system that can spare a node.
    boolean isPossibleIn(Space space, Surveys surveys) {
        return space.base().cluster().isVirtual()
                && space.base().upgradeFrom() == null
                && space.around() == null
                && space.pace() == null
                && !space.fixed().contains(Space.Part.TIME)
                && findPromise(surveys.firstNodeCount())
                        .filter(promise -> promise.isDeclared() || surveys.hadFailover())
                        .filter(promise -> !listAbsences(space, promise).isEmpty())
                        .isPresent();
    }

    /// Finds the promise of the system, if it can spare a node.
    private Optional<ServicePromise> findPromise(int nodes) {
        return Goals.findServicePromise(swarm.calm(nodes, SECOND).whole())
                .filter(ServicePromise::canSpareNode);
    }

    Candidate draw(Space space, int nodes, long electionNanos, Rng rng) {
        List<Fault> absences = listAbsences(space, findPromise(nodes).orElseThrow());
        List<Fault> preludes =
                space.faults(nodes).stream()
                        .filter(fault -> isPrelude(fault, space.system().services(nodes).nodes()))
                        .toList();
        long stallNanos = space.base().cluster().computeStallNanos();
        List<Strike> strikes = new ArrayList<>();
        for (int i = 0; i < ABSENCES; i++) {
            if (!preludes.isEmpty() && rng.percent(PRELUDE_PERCENT)) {
                strikes.add(
                        new Strike(0, CALM_NANOS, electionNanos, rng.oneOf(preludes), rng.seed()));
            }
            strikes.add(new Strike(0, CALM_NANOS, stallNanos, rng.oneOf(absences), rng.seed()));
        }
        strikes.addAll(
                new MemberTrials(space, nodes, electionNanos, 2 * stallNanos, rng)
                        .draw(CALM_NANOS + MemberTrials.SPACING_NANOS));
        // The load ends after the last strike. This is only its limit, with room for one stall.
        long lengthNanos = stallNanos + (strikes.size() + 1) * (CALM_NANOS + 3 * electionNanos);
        Candidate load = swarm.drawCalm(nodes, lengthNanos, RATE, KEYS, rng);
        Scenario plan = load.continued(0, strikes, load.endNanos()).whole();
        return new Candidate(
                plan.withTiming(Objects.requireNonNull(plan.timing()).endingFaultsAtFailover()),
                load.endNanos());
    }

    /// Lists the faults of the search during which the other nodes must serve.
    private static List<Fault> listAbsences(Space space, ServicePromise promise) {
        ServiceFaults promised = new ServiceFaults(promise);
        return space.faults(promise.nodes().size()).stream()
                .filter(fault ->
                        SteadyCourse.draw(fault, promised.listNodes())
                                .filter(course -> mustBeServed(fault, course, promised))
                                .isPresent())
                .toList();
    }

    private static boolean mustBeServed(Fault fault, SteadyCourse course, ServiceFaults promised) {
        if (course.effects().hasOnly(StrikeEffect.CHANGES_MEMBERS)) {
            return promised.promise().coversRemovedNodes() && REMOVALS.contains(fault.variant());
        }
        return takesNodesAway(course)
                && promised.classify(course)
                        .filter(hit ->
                                hit.kind() != ServiceCase.AWAY
                                        || SINGLE_NODES.contains(fault.variant()))
                        .isPresent();
    }

    /// Whether it cuts nodes off, pauses them, or crashes them. Steps are left out, because they cannot overlap other strikes.
    static boolean takesNodesAway(SteadyCourse course) {
        return !course.injection().hasSteps()
                && course.effects()
                        .hasOnly(
                                StrikeEffect.CUTS_LINKS,
                                StrikeEffect.PAUSES,
                                StrikeEffect.KILLS,
                                StrikeEffect.LOSES_UNSYNCED_DATA);
    }

    private static boolean isPrelude(Fault fault, List<NodeId> nodes) {
        return SteadyCourse.draw(fault, nodes)
                .filter(course ->
                        course.effects()
                                        .hasOnly(
                                                StrikeEffect.CHANGES_MEMBERS,
                                                StrikeEffect.TRANSFERS_LEADERSHIP,
                                                StrikeEffect.VARIES)
                                || (takesNodesAway(course) && fault.variant().equals("all")))
                .isPresent();
    }
}
