package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.KillForGood;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.MembershipChange;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Takeover;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.Rng;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/// The strikes of a try in which a node must catch up. It is away while the others compact their logs, and returns. The sender or the
/// receiver is struck during the transfer, and then the node has to [take over][Takeover].
///
/// @param times count from the beginning of the window
/// @param earlierAbsence how long before the window the node is away for a first time, as long as it is later; 0: it is not
/// @param transferEvents the kinds of event that an earlier transfer has shown, in their order
/// @param mayLoseNode whether a node may be [killed for good][KillForGood] at the end
public record CatchUpStrikes(
        Window window,
        Takeover times,
        long earlierAbsence,
        List<String> transferEvents,
        boolean mayLoseNode) {

    /// Before any transfer was seen, these may still fall into one.
    public static final List<String> LIKELY_EVENTS =
            List.of("send bulk", "write *", "send bulk", "write *", "write *", "rename *");

    /// Whether a search with these faults can take a chosen node away.
    public static boolean canUse(List<Fault> faults) {
        return faults.stream()
                .anyMatch(fault ->
                        Weights.CATCH_UP_ABSENCES.contains(fault.kind())
                                && fault.variant().equals("one"));
    }

    /// Draws only the absence and the strikes during the transfer, for a round that has other faults too.
    public List<Strike> drawTransfer() {
        Rng rng = window.rng();
        List<NodeId> nodes = new ArrayList<>(window.spec().services().nodes());
        NodeId laggard = nodes.remove((int) rng.between(0, nodes.size() - 1));
        Fault absence = rng.oneOf(window.faultsOfOne(Weights.CATCH_UP_ABSENCES));
        List<Strike> strikes =
                new ArrayList<>(List.of(strikeAt(laggard, 0, times.returns(), absence)));
        strikes.addAll(drawChores(nodes));
        strikes.addAll(drawInterruptions(laggard));
        drawChangeOfMembers(laggard).ifPresent(strikes::add);
        return strikes;
    }

    /// Draws the strikes of a whole try.
    ///
    /// @param mayDemote whether it [demotes the laggard by a snapshot][#drawDemotionBySnapshot], if the search can
    public List<Strike> draw(boolean mayDemote) {
        Rng rng = window.rng();
        List<NodeId> nodes = new ArrayList<>(window.spec().services().nodes());
        Collections.shuffle(nodes, rng.random());
        List<Strike> ofDemotion = mayDemote ? drawDemotionBySnapshot(nodes) : List.of();
        if (!ofDemotion.isEmpty()) {
            return ofDemotion;
        }
        List<Takeover.Absence> absences = times.absences(nodes);
        List<Fault> away = window.faultsOfOne(Weights.CATCH_UP_ABSENCES);
        List<Fault> emptying =
                window.faults(fault ->
                        fault.needs().contains(Control.REPLACE_DISK)
                                && fault.variant().equals("one"));
        boolean returnsEmpty = !emptying.isEmpty() && rng.percent(Weights.CATCH_UP_EMPTY_PERCENT);
        // A crash would clear what an earlier transfer has left in the node's memory.
        List<Fault> sparing =
                away.stream()
                        .filter(fault -> earlierAbsence == 0 || !EventRule.isCrash(fault))
                        .toList();
        List<Fault> keepingData = sparing.isEmpty() ? away : sparing;
        Fault ofLaggard = rng.oneOf(returnsEmpty ? emptying : keepingData);
        NodeId laggard = nodes.getFirst();

        List<Strike> strikes = new ArrayList<>();
        if (earlierAbsence > 0) {
            strikes.add(strikeAt(laggard, -earlierAbsence, times.returns(), rng.oneOf(away)));
        }
        strikes.add(strikeFor(absences.getFirst(), ofLaggard));
        strikes.addAll(drawChores(nodes.subList(1, nodes.size())));
        strikes.addAll(drawInterruptions(laggard));
        if (rng.percent(Weights.CATCH_UP_RESTART_PERCENT)) {
            drawRestart(laggard).ifPresent(strikes::add);
        }
        Optional<Strike> change = returnsEmpty ? Optional.empty() : drawChangeOfMembers(laggard);
        change.ifPresent(strikes::add);
        // Steps take their own time, so the members may still be changing at the end.
        boolean mayLose =
                mayLoseNode
                        && change.isEmpty()
                        && nodes.size() == 3
                        && (!returnsEmpty || ofLaggard.kind().equals("wipe"));
        if (mayLose && rng.percent(Weights.CATCH_UP_FOLLOWER_LOSS_PERCENT)) {
            strikes.add(loseOtherFollower(laggard));
            return strikes;
        }
        for (Takeover.Absence absence : absences.subList(1, absences.size())) {
            boolean isForGood =
                    mayLose
                            && absence.from() == times.leads()
                            && rng.percent(Weights.CATCH_UP_LEADER_LOSS_PERCENT);
            strikes.add(isForGood ? lose(absence) : strikeFor(absence, rng.oneOf(away)));
        }
        return strikes;
    }

    /// Removes or demotes the laggard while it is away or catching up, and gives it its vote back before it is needed.
    private Optional<Strike> drawChangeOfMembers(NodeId laggard) {
        Rng rng = window.rng();
        List<Membership> faults = MemberChanges.listRemovalsAndDemotions(window.spec().faults());
        if (faults.isEmpty() || !rng.percent(Weights.CATCH_UP_MEMBER_CHANGE_PERCENT)) {
            return Optional.empty();
        }
        long from = rng.between(0, (times.returns() + times.needed()) / 2);
        long to = rng.between(Math.max(from + 1, times.returns()), times.needed());
        return Optional.of(
                MemberChanges.strikeAt(
                        List.of(laggard),
                        rng.oneOf(faults),
                        window.fromNanos() + from,
                        to - from,
                        rng));
    }

    /// Draws a try in which the laggard is demoted while it is away, so that only a snapshot can tell it. Restarts of the leader then
    /// cause elections, which the laggard must not win. It is not restarted itself, because it might read the members from its disk.
    ///
    /// @return empty if the search lacks the faults for that
    private List<Strike> drawDemotionBySnapshot(List<NodeId> nodes) {
        Rng rng = window.rng();
        Membership demotion = new Membership(MembershipChange.DEMOTE);
        List<Fault> absences = window.faultsOfOne(List.of("partition", "pause"));
        List<Fault> crashes =
                window.faults(Weights.CRASHES, fault -> fault.variant().equals("leader"));
        if (!window.spec().faults().contains(demotion) || absences.isEmpty() || crashes.isEmpty()) {
            return List.of();
        }
        List<Strike> strikes = new ArrayList<>();
        strikes.add(strikeAt(nodes.getFirst(), 0, times.returns(), rng.oneOf(absences)));
        strikes.add(
                MemberChanges.strikeAt(
                        nodes.subList(0, 1),
                        demotion,
                        window.fromNanos() + Window.MILLI,
                        times.end(),
                        rng));
        strikes.addAll(drawChores(nodes.subList(1, nodes.size())));
        for (long at = times.needed(); at < times.end(); at += window.electionNanos()) {
            strikes.add(
                    new Strike(
                            0,
                            window.fromNanos() + at,
                            Window.MILLI,
                            rng.oneOf(crashes),
                            rng.seed()));
        }
        return Collections.unmodifiableList(strikes);
    }

    /// Leaves the leader in place, with what it believes about the laggard, and makes all progress depend on these two. Nobody knows yet
    /// which node will lead, so this draws a seed with which the strike spares the laggard under every leader.
    private Strike loseOtherFollower(NodeId laggard) {
        List<NodeId> nodes = window.spec().services().nodes();
        Fault fault = new KillForGood();
        LongPredicate sparesLaggard =
                seed ->
                        nodes.stream()
                                .map(Optional::of)
                                .flatMap(leader -> fault.drawCourse(nodes, leader, seed).stream())
                                .noneMatch(course -> course.touched().contains(laggard));
        long seed =
                LongStream.generate(window.rng()::seed)
                        .filter(sparesLaggard)
                        .findFirst()
                        .orElseThrow();
        return new Strike(0, window.fromNanos() + times.needed(), Window.MILLI, fault, seed);
    }

    private Strike lose(Takeover.Absence absence) {
        long at = window.fromNanos() + absence.from();
        return new Strike(0, at, Window.MILLI, new KillForGood(), window.rng().seed())
                .resolved(at, Course.of(new Injection.Lost(new TreeSet<>(Set.of(absence.node())))));
    }

    private Strike strikeFor(Takeover.Absence absence, Fault fault) {
        return strikeAt(absence.node(), absence.from(), absence.to() - absence.from(), fault);
    }

    private Strike strikeAt(NodeId node, long afterNanos, long durationNanos, Fault fault) {
        long at = window.fromNanos() + afterNanos;
        return new Strike(0, at, durationNanos, fault, window.rng().seed())
                .aimAt(node, window.spec().services().nodes());
    }

    /// Chores shortly before the laggard returns, because one of them may compact the log.
    private List<Strike> drawChores(List<NodeId> others) {
        Rng rng = window.rng();
        List<Strike> strikes = new ArrayList<>();
        for (Fault chore : window.faults(fault -> fault.needs().contains(Control.CHORE))) {
            if (rng.percent(Weights.EACH_CHORE_PERCENT)) {
                long at = rng.between(times.returns() * 6 / 10, times.returns() * 9 / 10);
                for (NodeId node : others) {
                    strikes.add(strikeAt(node, at, Window.MILLI, chore));
                    if (earlierAbsence > 0) {
                        strikes.add(strikeAt(node, at - earlierAbsence, Window.MILLI, chore));
                    }
                }
            }
        }
        return strikes;
    }

    private List<Strike> drawInterruptions(NodeId laggard) {
        Rng rng = window.rng();
        List<Strike> strikes = new ArrayList<>();
        for (int left = rng.oneOf(Weights.CATCH_UP_INTERRUPTION_COUNTS); left > 0; left--) {
            if (rng.percent(Weights.CATCH_UP_CRASH_IN_INSTALL_PERCENT)) {
                drawCrashInInstall(laggard).ifPresent(strikes::add);
                continue;
            }
            int place = (int) rng.between(0, transferEvents.size() - 1);
            // After an interruption, the transfer begins anew.
            boolean isInLaterAttempt =
                    !strikes.isEmpty() && rng.percent(Weights.CATCH_UP_LATER_ATTEMPT_PERCENT);
            int nth = countOccurrences(place) + (isInLaterAttempt ? (int) rng.logBetween(1, 4) : 0);
            drawInterruption(laggard, transferEvents.get(place), nth).ifPresent(strikes::add);
        }
        return strikes;
    }

    /// Crashes the laggard between two disk calls at the end of the transfer, where it replaces its snapshot and its log. Many of those
    /// calls are of usual kinds, so they are counted from one of the last events.
    private Optional<Strike> drawCrashInInstall(NodeId laggard) {
        Rng rng = window.rng();
        List<Fault> crashes = window.faultsOfOne(Weights.CRASHES);
        int place = (int) Math.max(0, transferEvents.size() - rng.between(1, 4));
        String event = transferEvents.get(place);
        if (crashes.isEmpty() || Event.isMessage(event)) {
            return Optional.empty();
        }
        int laterCalls = (int) rng.between(0, Weights.CATCH_UP_MAX_CALLS_OF_INSTALL);
        Trigger trigger =
                triggerAt(laggard, event, countOccurrences(place), laterCalls, /* after= */ true);
        return Optional.of(
                strikeAt(laggard, times.returns(), Window.MILLI, rng.oneOf(crashes))
                        .triggeredBy(trigger));
    }

    /// How often the event at this place has occurred by then.
    private int countOccurrences(int place) {
        return Collections.frequency(
                transferEvents.subList(0, place + 1), transferEvents.get(place));
    }

    /// A strike at the receiver, at the sender, or at one call of either. Empty if the search has no such fault.
    private Optional<Strike> drawInterruption(NodeId laggard, String event, int nth) {
        Rng rng = window.rng();
        List<Fault> ofCall =
                window.faults(
                        List.of("hold", "fail"),
                        fault -> fault instanceof CallFault && EventRule.fits(fault, event));
        if (!ofCall.isEmpty() && rng.percent(Weights.CATCH_UP_CALL_FAULT_PERCENT)) {
            return Optional.of(
                    strikeNodeOfEvent(window.noticeable(), rng.oneOf(ofCall))
                            .triggeredBy(triggerAt(laggard, event, nth, 0, /* after= */ false)));
        }
        boolean hitsSender = rng.percent(Weights.CATCH_UP_SENDER_PERCENT);
        boolean isMessage = Event.isMessage(event);
        List<Fault> ofLeader =
                window.faults(Weights.CATCH_UP_INTERRUPTIONS, Fault::aimsAtTheLeader);
        boolean hitsLeader = hitsSender && !isMessage && !ofLeader.isEmpty();
        List<Fault> faults =
                hitsLeader ? ofLeader : window.faultsOfOne(Weights.CATCH_UP_INTERRUPTIONS);
        if (faults.isEmpty()) {
            return Optional.empty();
        }
        Fault fault = rng.oneOf(faults);
        long duration =
                EventRule.isCrash(fault) && rng.percent(Weights.IMMEDIATE_RESTART_PERCENT)
                        ? Window.MILLI
                        : rng.logBetween(window.electionNanos() / 4, 2 * window.electionNanos());
        Strike strike =
                hitsLeader || (hitsSender && isMessage)
                        ? strikeNodeOfEvent(duration, fault)
                        : strikeAt(laggard, times.returns(), duration, fault);
        return Optional.of(
                strike.triggeredBy(
                        triggerAt(laggard, event, nth, 0, EventRule.isAfter(event, rng))));
    }

    /// Crashes the laggard after the transfer, so that it must recover from what it has stored: at once, before a snapshot of its own
    /// replaces that, or when it is about to lead.
    private Optional<Strike> drawRestart(NodeId laggard) {
        Rng rng = window.rng();
        List<Fault> crashes = window.faultsOfOne(Weights.CRASHES);
        if (crashes.isEmpty()) {
            return Optional.empty();
        }
        Fault crash = rng.oneOf(crashes);
        if (!rng.percent(Weights.CATCH_UP_EARLY_RESTART_PERCENT)) {
            return Optional.of(strikeAt(laggard, times.leads(), Window.MILLI, crash));
        }
        int last = transferEvents.size() - 1;
        Trigger end =
                triggerAt(
                        laggard,
                        transferEvents.get(last),
                        countOccurrences(last),
                        0,
                        /* after= */ true);
        long delay = rng.logBetween(window.roundTripNanos() + 1, window.electionNanos());
        return Optional.of(
                strikeAt(laggard, times.returns(), Window.MILLI, crash)
                        .triggeredBy(end.delayed(delay)));
    }

    /// A strike that hits the node at its event, or the leader if its fault says so.
    private Strike strikeNodeOfEvent(long durationNanos, Fault fault) {
        long at = window.fromNanos() + times.returns();
        return new Strike(0, at, durationNanos, fault, window.rng().seed());
    }

    /// Waits for a message of any node, or for another event of the laggard.
    private static Trigger triggerAt(
            NodeId laggard, String event, int nth, int laterCalls, boolean after) {
        return new Trigger(
                event,
                Event.isMessage(event) ? null : laggard,
                nth,
                laterCalls,
                after,
                /* delayNanos= */ 0,
                /* inStart= */ false,
                /* inRelay= */ false);
    }
}
