package dev.ordeal.checker.progress;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Incident;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultLifted;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.NemesisEvent.LiftProbed;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.progress.Disturbance.Kind;
import dev.ordeal.checker.reach.Refusals;
import dev.ordeal.checker.reach.StrikeImpact;
import dev.ordeal.checker.reach.StrikeRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Reads the [disturbances][Disturbance] of a run from its strikes, the ends of its nodes, and its incidents. Whatever it cannot
/// classify is unclear, so that a new kind of fault causes no false alarm.
final class Disturbances {
    private static final String MEMBERSHIP = "membership";

    /// The faults that leave nothing behind when they are lifted. After any other, a node may lack its data or its vote for good,
    /// or refuse to go on until it is restarted.
    private static final Set<String> TRANSIENT =
            Set.of(
                    "partition",
                    "kill",
                    "power",
                    "stop",
                    "pause",
                    "gc-pause",
                    "network",
                    "tcp",
                    "clock",
                    "disk:slow",
                    "election-storm",
                    "rolling-laggard",
                    "swizzle",
                    "starve",
                    "hold",
                    "chore",
                    MEMBERSHIP);

    /// The variants of `membership` that only change who votes, which [Voters] follows. The others may keep the leader from serving.
    private static final Set<String> SINGLE_CHANGES =
            Set.of("remove-one", "remove-leader", "demote");

    private final History history;
    private final List<Disturbance> all = new ArrayList<>();

    /// The events of each strike, by its id.
    private final Map<Integer, List<NemesisEvent>> events = new HashMap<>();

    /// When the first fault began that is not transient, such as a user's own, which may promote a node.
    long firstLastingFaultNanos = Long.MAX_VALUE;

    Disturbances(History history) {
        this.history = history;
        for (NemesisEvent event : history.nemesis()) {
            FaultRef fault = event.fault();
            if (fault != null) {
                events.computeIfAbsent(fault.id(), id -> new ArrayList<>()).add(event);
            }
        }
        StrikeRecord.allIn(history.nemesis()).forEach(this::addStrike);
        history.nemesis(NodeFailed.class).filter(NodeFailed::hasEnded).forEach(this::addEndOfNode);
        for (Incident incident : Incident.allIn(history)) {
            long toNanos = incident.kind().endsRun() ? Long.MAX_VALUE : incident.toNanos();
            all.add(Disturbance.unclear(incident.fromNanos(), toNanos));
        }
    }

    private void addStrike(StrikeRecord strike) {
        FaultRef fault = strike.fault();
        if (!TRANSIENT.contains(fault.kind())
                && !TRANSIENT.contains(fault.kind() + ":" + fault.variant())) {
            firstLastingFaultNanos = Math.min(firstLastingFaultNanos, strike.beganNanos());
            all.add(Disturbance.unclear(strike.beganNanos(), Long.MAX_VALUE));
            return;
        }
        if (fault.kind().equals(MEMBERSHIP)) {
            if (!SINGLE_CHANGES.contains(fault.variant())) {
                all.add(Disturbance.unclear(strike.beganNanos(), strike.endedNanos()));
            }
            return;
        }
        long overNanos = findOverNanos(strike);
        all.add(Disturbance.unclear(strike.beganNanos(), strike.inForceNanos()));
        all.add(
                new Disturbance(
                        classify(strike),
                        strike.inForceNanos(),
                        strike.endedNanos(),
                        strike.nodes(),
                        strike.links()));
        all.add(Disturbance.unclear(strike.endedNanos(), overNanos));
        List<String> lost = listLostNodes(strike);
        if (!lost.isEmpty()) {
            all.add(Disturbance.ofNodes(Kind.DOWN, strike.endedNanos(), Long.MAX_VALUE, lost));
        }
    }

    private Kind classify(StrikeRecord strike) {
        // The nodes of a strike with several steps come and go. Those of a partition only add how
        // its links fail.
        boolean hasSteps = selectEvents(strike, FaultInjected.class).size() > 1;
        String kind = strike.fault().kind();
        if (!strike.effective() || (hasSteps && !kind.equals("partition"))) {
            return Kind.UNCLEAR;
        }
        return switch (kind) {
            case "partition" -> Kind.CUT;
            case "kill", "power", "stop" -> Kind.DOWN;
            case "pause" -> Kind.PAUSED;
            default -> Kind.UNCLEAR;
        };
    }

    /// Finds when a probe saw that the effect of a strike was over. Setting a clock right may delay its timers by as much as it was wrong.
    private long findOverNanos(StrikeRecord strike) {
        List<LiftProbed> probes = selectEvents(strike, LiftProbed.class);
        if (probes.isEmpty() || strike.endedNanos() == Long.MAX_VALUE) {
            return strike.endedNanos();
        }
        LiftProbed last = probes.getLast();
        if (!last.over()) {
            return Long.MAX_VALUE;
        }
        StrikeImpact.ClockError clock = strike.impact().clock();
        return last.timeNanos() + (clock == null ? 0 : Math.abs(clock.offsetNanos()));
    }

    /// Lists the nodes that did not return when the strike was lifted.
    private List<String> listLostNodes(StrikeRecord strike) {
        List<String> lost = new ArrayList<>(strike.nodes());
        selectEvents(strike, FaultLifted.class).forEach(lift -> lost.removeAll(lift.nodes()));
        return strike.endedNanos() == Long.MAX_VALUE ? List.of() : lost;
    }

    private <E> List<E> selectEvents(StrikeRecord strike, Class<E> type) {
        return events.getOrDefault(strike.fault().id(), List.of()).stream()
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /// A node that has ended by itself may be restarted at any time, so only its next answer shows that it runs.
    private void addEndOfNode(NodeFailed failure) {
        long backNanos =
                IntStream.range(0, history.size())
                        .filter(i -> history.invokedNanos(i) > failure.timeNanos())
                        .filter(i -> failure.node().equals(history.node(i)))
                        .filter(i ->
                                history.outcome(i) == Outcome.OK || Refusals.isRefusal(history, i))
                        .mapToLong(history::invokedNanos)
                        .findFirst()
                        .orElse(Long.MAX_VALUE);
        // A node that exits because it was removed is no voter, so it does not matter when it
        // starts.
        all.add(
                failure.excuse() == Excuse.MEMBER_REMOVED
                        ? Disturbance.ofNodes(
                                Kind.DOWN, failure.timeNanos(), backNanos, List.of(failure.node()))
                        : Disturbance.unclear(failure.timeNanos(), backNanos));
    }

    /// The times at which a disturbance began or ended.
    NavigableSet<Long> listChanges() {
        NavigableSet<Long> changes = new TreeSet<>();
        all.forEach(each -> changes.addAll(List.of(each.fromNanos(), each.toNanos())));
        return changes;
    }

    List<Disturbance> listInForceAt(long nanos) {
        return all.stream().filter(each -> each.isInForceAt(nanos)).toList();
    }
}
