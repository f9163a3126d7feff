package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.MembershipChange;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.workloads.plan.Goals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Changes the members or the leader, one change after the other, and lets other faults overlap each change:
///
/// ```
/// change          |--------- removed, demoted, or asked to lead ---------|
/// its node    |--away--|                                                     it misses the change, and catches up
/// leader          |-away-|              |-away-|                             the change may be lost; later, who is elected?
/// any nodes                       |crash|                                    they must recover the members from their disks
/// its node or leader                                                     |-away-|    the node is joining, and catching up
/// ```
///
/// Some windows have [LastingLearners] instead.
public record MemberChanges() implements FaultStrategy {
    /// Lists those of the faults that remove or demote a node which the plan may choose.
    public static List<Membership> listRemovalsAndDemotions(List<Fault> faults) {
        return listChanges(faults).stream()
                .filter(fault ->
                        fault.change() == MembershipChange.REMOVE_ONE
                                || fault.change() == MembershipChange.DEMOTE)
                .toList();
    }

    private static List<Membership> listChanges(List<Fault> faults) {
        return faults.stream()
                .filter(Membership.class::isInstance)
                .map(Membership.class::cast)
                .toList();
    }

    /// Returns a strike of a change at these nodes.
    public static Strike strikeAt(
            Collection<NodeId> nodes, Membership fault, long atNanos, long durationNanos, Rng rng) {
        Injection injection = new Injection.Reconfigured(fault.change(), new TreeSet<>(nodes));
        return new Strike(0, atNanos, durationNanos, fault, rng.seed())
                .resolved(atNanos, Course.of(injection));
    }

    @Override
    public int weight(Window window) {
        boolean isPossible = canChange(window) || new LastingLearners(window).isPossible();
        return isPossible ? Weights.MEMBER_CHANGES : 0;
    }

    private static boolean canChange(Window window) {
        return window.spec().nodes() > 1 && !listChanges(window.spec().faults()).isEmpty();
    }

    @Override
    public List<Strike> strikes(Window window) {
        LastingLearners learners = new LastingLearners(window);
        int percent =
                LastingLearners.mayDecideMajority(window.spec())
                        ? Weights.DECIDING_LEARNER_PERCENT
                        : Weights.OTHER_LEARNER_PERCENT;
        return learners.isPossible() && (!canChange(window) || window.rng().percent(percent))
                ? learners.draw()
                : drawChanges(window);
    }

    private static List<Strike> drawChanges(Window window) {
        List<NodeId> voters =
                Goals.findRoles(window.spec()).selectVoters(window.spec().services().nodes());
        Rng rng = window.rng();
        long election = window.electionNanos();
        List<Strike> strikes = new ArrayList<>();
        long at = window.fromNanos() + rng.between(0, 2 * election);
        while (at < window.toNanos()) {
            Membership fault = rng.oneOf(listChanges(window.spec().faults()));
            NodeId node = rng.oneOf(voters);
            long duration =
                    fault.change().takesVotes()
                            ? rng.logBetween(2 * election, 10 * election)
                            : window.anyDuration();
            Strike change = window.strike(at, duration, fault);
            if (!fault.aimsAtTheLeader() && fault.change() != MembershipChange.SEVERAL) {
                change = strikeAt(List.of(node), fault, at, change.durationNanos(), rng);
            }
            strikes.add(change);
            if (rng.percent(Weights.MEMBER_AWAY_PERCENT)) {
                drawAbsence(node, change, window).ifPresent(strikes::add);
            }
            if (rng.percent(Weights.MEMBER_LEADER_IN_CHANGE_PERCENT)) {
                long soon = at + rng.logBetween(1_000, 4 * window.roundTripNanos() + Window.MILLI);
                drawAtLeader(soon, window).ifPresent(strikes::add);
            }
            if (fault.change().takesVotes()) {
                strikes.addAll(drawElectionsAndCrashes(change, window));
                if (rng.percent(Weights.MEMBER_FAULT_IN_JOIN_PERCENT)) {
                    drawFaultInJoin(node, change.endNanos(), window).ifPresent(strikes::add);
                }
            }
            at = change.endNanos() + rng.logBetween(election / 4, 3 * election);
        }
        return strikes;
    }

    /// Takes a node away from shortly before a change until some time in it.
    private static Optional<Strike> drawAbsence(NodeId node, Strike change, Window window) {
        Rng rng = window.rng();
        long lead = rng.logBetween(Window.MILLI, window.electionNanos());
        long from = Math.max(window.fromNanos(), change.atNanos() - lead);
        long to = change.atNanos() + rng.between(1, 1 + change.durationNanos() * 2 / 3);
        return drawAtNode(node, from, to - from, window);
    }

    /// Takes a node or the leader away soon after the node's return has begun.
    private static Optional<Strike> drawFaultInJoin(NodeId node, long returnNanos, Window window) {
        Rng rng = window.rng();
        long at =
                returnNanos + rng.logBetween(Window.MILLI, Window.SECOND + window.electionNanos());
        return rng.percent(Weights.MEMBER_LEADER_IN_CHANGE_PERCENT)
                ? drawAtLeader(at, window)
                : drawAtNode(node, at, window.anyDuration(), window);
    }

    private static Optional<Strike> drawAtNode(
            NodeId node, long atNanos, long durationNanos, Window window) {
        List<Fault> faults = window.faultsOfOne(Weights.MEMBER_ABSENCES);
        if (faults.isEmpty()) {
            return Optional.empty();
        }
        Strike strike = window.strike(atNanos, durationNanos, window.rng().oneOf(faults));
        return Optional.of(strike.aimAt(node, window.spec().services().nodes()))
                .filter(aimed -> aimed.course() != null);
    }

    private static Optional<Strike> drawAtLeader(long atNanos, Window window) {
        List<Fault> faults =
                window.faults(Weights.MEMBER_ABSENCES, fault -> fault.variant().equals("leader"));
        return faults.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        window.strike(atNanos, window.noticeable(), window.rng().oneOf(faults)));
    }

    /// Draws faults for the time in which a change has been committed, and is not undone yet.
    private static List<Strike> drawElectionsAndCrashes(Strike change, Window window) {
        Rng rng = window.rng();
        List<Fault> crashes = window.faults(Weights.CRASHES, fault -> true);
        List<Strike> strikes = new ArrayList<>();
        for (long left = rng.between(0, Weights.MEMBER_MAX_LATER_FAULTS); left > 0; left--) {
            long at = change.endNanos() - rng.between(0, change.durationNanos() * 3 / 4);
            if (!crashes.isEmpty() && rng.percent(Weights.MEMBER_LATER_CRASH_PERCENT)) {
                strikes.add(window.strike(at, Window.MILLI, rng.oneOf(crashes)));
            } else {
                drawAtLeader(at, window).ifPresent(strikes::add);
            }
        }
        return strikes;
    }
}
