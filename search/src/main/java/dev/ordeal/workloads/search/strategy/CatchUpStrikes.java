package dev.ordeal.workloads.search.strategy;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.KillForGood;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Takeover;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.search.Rng;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The strikes of a try in which a node must catch up. It is away while the others compact their logs, and returns. The sender or the
/// receiver is struck during the transfer, and then the node has to [take over][Takeover].
///
/// @param times count from the beginning of the window
/// @param transferEvents the kinds of event that earlier transfers have shown
/// @param mayLoseNode whether a node may be [killed for good][KillForGood] at the end
public record CatchUpStrikes(
        Window window, Takeover times, List<String> transferEvents, boolean mayLoseNode) {

    /// Before any transfer was seen, these may still fall into one.
    private static final List<String> LIKELY_EVENTS = List.of("write *", "rename *", "send bulk");

    /// Whether a search with these faults can take a chosen node away.
    public static boolean canUse(List<Fault> faults) {
        return faults.stream()
                .anyMatch(fault ->
                        Weights.CATCH_UP_ABSENCES.contains(fault.kind())
                                && fault.variant().equals("one"));
    }

    public List<Strike> draw() {
        Rng rng = window.rng();
        List<NodeId> nodes = new ArrayList<>(window.spec().services().nodes());
        Collections.shuffle(nodes, rng.random());
        List<Takeover.Absence> absences = times.absences(nodes);
        List<Fault> away = window.faultsOfOne(Weights.CATCH_UP_ABSENCES);
        List<Fault> emptying =
                window.faults(fault ->
                        fault.needs().contains(Control.REPLACE_DISK)
                                && fault.variant().equals("one"));
        boolean returnsEmpty = !emptying.isEmpty() && rng.percent(Weights.CATCH_UP_EMPTY_PERCENT);
        Fault ofLaggard = rng.oneOf(returnsEmpty ? emptying : away);
        // Steps take their own time, so the members may still be changing at the end.
        boolean losesNode =
                mayLoseNode
                        && nodes.size() == 3
                        && (!returnsEmpty || ofLaggard.kind().equals("wipe"))
                        && rng.percent(Weights.CATCH_UP_LOSS_PERCENT);

        List<Strike> strikes = new ArrayList<>();
        strikes.add(strikeFor(absences.getFirst(), ofLaggard));
        strikes.addAll(chores(nodes.subList(1, nodes.size())));
        strikes.addAll(duringTransfer(nodes.getFirst()));
        // An early loss mostly leaves the leader in place, with what it believes about the laggard.
        long lossTime =
                rng.percent(Weights.CATCH_UP_EARLY_LOSS_PERCENT) ? times.needed() : times.leads();
        for (Takeover.Absence absence : absences.subList(1, absences.size())) {
            if (losesNode && absence.from() == lossTime) {
                strikes.add(strikeAt(absence.node(), lossTime, Window.MILLI, new KillForGood()));
                break;
            }
            strikes.add(strikeFor(absence, rng.oneOf(away)));
        }
        return strikes;
    }

    private Strike strikeFor(Takeover.Absence absence, Fault fault) {
        return strikeAt(absence.node(), absence.from(), absence.to() - absence.from(), fault);
    }

    private Strike strikeAt(NodeId node, long afterNanos, long durationNanos, Fault fault) {
        long at = window.fromNanos() + afterNanos;
        Strike strike = new Strike(0, at, durationNanos, fault, window.rng().seed());
        return strike.aimedAt(node, window.spec().services().nodes())
                .map(course -> strike.resolved(at, course))
                .orElse(strike);
    }

    /// Chores shortly before the laggard returns, because one of them may compact the log.
    private List<Strike> chores(List<NodeId> others) {
        Rng rng = window.rng();
        List<Strike> strikes = new ArrayList<>();
        for (Fault chore : window.faults(fault -> fault.needs().contains(Control.CHORE))) {
            if (rng.percent(Weights.EACH_CHORE_PERCENT)) {
                long at = rng.between(times.returns() * 6 / 10, times.returns() * 9 / 10);
                others.forEach(node -> strikes.add(strikeAt(node, at, Window.MILLI, chore)));
            }
        }
        return strikes;
    }

    private List<Strike> duringTransfer(NodeId laggard) {
        Rng rng = window.rng();
        List<Fault> faults = window.faultsOfOne(Weights.CATCH_UP_INTERRUPTIONS);
        List<Strike> strikes = new ArrayList<>();
        int count = faults.isEmpty() ? 0 : rng.oneOf(Weights.CATCH_UP_INTERRUPTION_COUNTS);
        for (int i = 0; i < count; i++) {
            String event = rng.oneOf(transferEvents.isEmpty() ? LIKELY_EVENTS : transferEvents);
            boolean isOfSender = Event.isMessage(event);
            Trigger trigger =
                    new Trigger(
                            event,
                            isOfSender ? null : laggard,
                            (int) rng.logBetween(1, Weights.CATCH_UP_MAX_OCCURRENCE),
                            !isOfSender && rng.percent(Weights.CATCH_UP_LATER_CALL_PERCENT)
                                    ? (int) rng.between(1, 6)
                                    : 0,
                            EventRule.isAfter(event, rng),
                            /* delayNanos= */ 0,
                            /* inStart= */ false,
                            /* inRelay= */ false);
            Fault fault = rng.oneOf(faults);
            long duration =
                    EventRule.isCrash(fault) && rng.percent(Weights.IMMEDIATE_RESTART_PERCENT)
                            ? Window.MILLI
                            : rng.logBetween(
                                    window.electionNanos() / 4, 2 * window.electionNanos());
            // Without chosen nodes, a strike hits the node at its event.
            Strike strike =
                    isOfSender && rng.percent(Weights.CATCH_UP_SENDER_PERCENT)
                            ? new Strike(
                                    0,
                                    window.fromNanos() + times.returns(),
                                    duration,
                                    fault,
                                    rng.seed())
                            : strikeAt(laggard, times.returns(), duration, fault);
            strikes.add(strike.triggeredBy(trigger));
        }
        return strikes;
    }
}
