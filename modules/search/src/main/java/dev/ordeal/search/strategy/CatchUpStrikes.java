package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.Rng;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The strikes of a round in which a node must catch up. That *laggard* is away while the others compact their logs, and returns. The
/// sender or the receiver is then struck during the transfer.
///
/// @param absenceNanos how long the laggard is away, from the beginning of the window
/// @param transferEvents the kinds of event that an earlier transfer has shown, in their order
public record CatchUpStrikes(Window window, long absenceNanos, List<String> transferEvents) {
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

    public List<Strike> draw(NodeId laggard) {
        Rng rng = window.rng();
        List<NodeId> nodes = new ArrayList<>(window.spec().services().nodes());
        nodes.remove(laggard);
        List<Fault> emptying =
                window.faults(fault ->
                        fault.needs().contains(Control.REPLACE_DISK)
                                && fault.variant().equals("one"));
        boolean returnsEmpty = !emptying.isEmpty() && rng.percent(Weights.CATCH_UP_EMPTY_PERCENT);
        Fault absence =
                rng.oneOf(returnsEmpty ? emptying : window.faultsOfOne(Weights.CATCH_UP_ABSENCES));
        List<Strike> strikes =
                new ArrayList<>(List.of(strikeAt(laggard, 0, absenceNanos, absence)));
        strikes.addAll(drawChores(nodes));
        strikes.addAll(drawInterruptions(laggard));
        if (!returnsEmpty) {
            drawChangeOfMembers(laggard).ifPresent(strikes::add);
        }
        return strikes;
    }

    /// Removes or demotes the laggard while it is away or catching up, and gives it its vote back within the window.
    private Optional<Strike> drawChangeOfMembers(NodeId laggard) {
        Rng rng = window.rng();
        List<Membership> faults = MemberChanges.listRemovalsAndDemotions(window.spec().faults());
        if (faults.isEmpty() || !rng.percent(Weights.CATCH_UP_MEMBER_CHANGE_PERCENT)) {
            return Optional.empty();
        }
        long from = rng.between(0, (absenceNanos + window.lengthNanos()) / 2);
        long to = rng.between(Math.max(from + 1, absenceNanos), window.lengthNanos());
        return Optional.of(
                MemberChanges.strikeAt(
                        List.of(laggard),
                        rng.oneOf(faults),
                        window.fromNanos() + from,
                        to - from,
                        rng));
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
                long at = rng.between(absenceNanos * 6 / 10, absenceNanos * 9 / 10);
                for (NodeId node : others) {
                    strikes.add(strikeAt(node, at, Window.MILLI, chore));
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
                strikeAt(laggard, absenceNanos, Window.MILLI, rng.oneOf(crashes))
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
                        : strikeAt(laggard, absenceNanos, duration, fault);
        return Optional.of(
                strike.triggeredBy(
                        triggerAt(laggard, event, nth, 0, EventRule.isAfter(event, rng))));
    }

    /// A strike that hits the node at its event, or the leader if its fault says so.
    private Strike strikeNodeOfEvent(long durationNanos, Fault fault) {
        long at = window.fromNanos() + absenceNanos;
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
