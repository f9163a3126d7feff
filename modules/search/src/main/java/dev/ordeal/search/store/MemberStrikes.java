package dev.ordeal.search.store;

import static dev.ordeal.search.strategy.Window.MILLI;

import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.NodeRoles;
import dev.ordeal.search.Rng;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.strategy.MemberChanges;
import dev.ordeal.workloads.plan.SteadyCourse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/// Draws the strikes of the [MemberTries].
///
/// Such a try runs one strike after the other, each until the cluster serves. The planned times only say how they nest: a strike stays in
/// force during those that are planned a few milliseconds after it.
///
/// @param maxNanos how long a strike lasts if the cluster does not serve
record MemberStrikes(Space space, int nodeCount, long electionNanos, long maxNanos, Rng rng) {
    /// A strike that is planned this much later than another begins after the end of that one.
    private static final long SPACING_NANOS = 200 * MILLI;

    private static final int ELECTIONS = 4;

    /// Empty if the search cannot change the members or the leader.
    List<Strike> draw(long fromNanos) {
        List<Fault> faults = space.faults(nodeCount);
        List<Strike> strikes = new ArrayList<>();
        long at = fromNanos;
        if (faults.contains(Membership.TRANSFER)) {
            // Only a transfer without other faults shows whether transfers work.
            strikes.add(new Strike(0, at, electionNanos, Membership.TRANSFER, rng.seed()));
            strikes.addAll(drawFailingTransfer(at + SPACING_NANOS));
            at += 2 * SPACING_NANOS;
        }
        for (Membership change : MemberChanges.listRemovalsAndDemotions(faults)) {
            strikes.addAll(drawFewerVoters(change, at));
            at += SPACING_NANOS;
        }
        return strikes;
    }

    /// Draws a transfer to a node that is away. The leader must give it up, and serve again.
    private List<Strike> drawFailingTransfer(long atNanos) {
        List<Fault> absences = selectAbsences("one");
        if (absences.isEmpty()) {
            return List.of();
        }
        NodeId target = rng.oneOf(listNodes());
        return List.of(
                strikeAt(target, rng.oneOf(absences), atNanos, maxNanos),
                MemberChanges.strikeAt(
                        List.of(target), Membership.TRANSFER, atNanos + MILLI, electionNanos, rng));
    }

    /// Draws a removal or demotion of some nodes. During it come a few elections, which these nodes must not win. Then they are taken
    /// away, while a remaining voter restarts and, if the voters can spare one, their leader is away too.
    private List<Strike> drawFewerVoters(Membership change, long atNanos) {
        List<NodeId> nodes =
                new ArrayList<>(
                        NodeRoles.of(space.system(), listNodes()).selectVoters(listNodes()));
        Collections.shuffle(nodes, rng.random());
        // Nodes that must be wiped leave one at a time.
        boolean mayRemoveSeveral =
                space.system() instanceof dev.ordeal.nemesis.system.Membership system
                        && system.rejoinsWithData();
        List<NodeId> leaving =
                nodes.subList(0, mayRemoveSeveral ? (int) rng.between(1, nodes.size() - 1) : 1);
        List<Strike> strikes = new ArrayList<>();
        strikes.add(MemberChanges.strikeAt(leaving, change, atNanos, maxNanos, rng));

        // A node without a vote needs a majority of the voters, so these must be back at once.
        long at = atNanos + MILLI;
        List<Fault> restarts = new ArrayList<>(selectCrashes("leader"));
        restarts.addAll(selectCrashes("all"));
        for (int i = 0; i < ELECTIONS && !restarts.isEmpty(); i++) {
            strikes.add(new Strike(0, at, MILLI, rng.oneOf(restarts), rng.seed()));
        }

        List<Fault> absences = selectAbsences("one");
        if (absences.isEmpty()) {
            return strikes;
        }
        for (NodeId node : leaving) {
            at += MILLI;
            strikes.add(strikeAt(node, rng.oneOf(absences), at, maxNanos));
        }
        at += MILLI;
        List<Fault> crashes = selectCrashes("one");
        if (!crashes.isEmpty()) {
            strikes.add(strikeAt(nodes.getLast(), rng.oneOf(crashes), at, MILLI));
        }
        List<Fault> ofLeader = selectAbsences("leader");
        if (nodes.size() - leaving.size() >= 3 && !ofLeader.isEmpty()) {
            strikes.add(new Strike(0, at, maxNanos, rng.oneOf(ofLeader), rng.seed()));
        }
        return strikes;
    }

    private List<NodeId> listNodes() {
        return space.system().services(nodeCount).nodes();
    }

    private List<Fault> selectAbsences(String variant) {
        return select(variant, MemberStrikes::takesNodesAway);
    }

    private List<Fault> selectCrashes(String variant) {
        return select(variant, course -> takesNodesAway(course) && course.effects().crashes());
    }

    /// Whether it cuts nodes off, pauses them, or crashes them. Steps are left out, because they cannot overlap other strikes.
    private static boolean takesNodesAway(SteadyCourse course) {
        return !course.injection().hasSteps()
                && course.effects()
                        .hasOnly(
                                StrikeEffect.CUTS_LINKS,
                                StrikeEffect.PAUSES,
                                StrikeEffect.KILLS,
                                StrikeEffect.LOSES_UNSYNCED_DATA);
    }

    private List<Fault> select(String variant, Predicate<SteadyCourse> isWanted) {
        return space.faults(nodeCount).stream()
                .filter(fault -> fault.variant().equals(variant))
                .filter(fault -> SteadyCourse.draw(fault, listNodes()).filter(isWanted).isPresent())
                .toList();
    }

    private Strike strikeAt(NodeId node, Fault fault, long atNanos, long durationNanos) {
        return new Strike(0, atNanos, durationNanos, fault, rng.seed()).aimAt(node, listNodes());
    }
}
