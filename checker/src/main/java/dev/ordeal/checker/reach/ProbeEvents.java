package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Own;
import dev.ordeal.checker.history.OwnEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The events in which the runner says what the operations and faults of a history cannot show about its probes.
public final class ProbeEvents {
    private ProbeEvents() {}

    /// Creates the event that the probe of a strike has sent each kind of operation. Unless they wait at a paused node, each has been
    /// answered, or its client has given up.
    public static NemesisEvent finished(long timeNanos, int strike) {
        return OwnEvent.PROBE_FINISHED.at(timeNanos, Map.of("id", strike));
    }

    /// Creates the event that the probe of a strike begins to send each kind of operation to a node that is cut off.
    public static NemesisEvent beginsRound(long timeNanos, int strike) {
        return OwnEvent.PROBE_ROUND.at(timeNanos, Map.of("id", strike));
    }

    /// Creates the event that names the leader of the last writes before a crash of all nodes.
    public static NemesisEvent leadsBeforeCrash(long timeNanos, String leader) {
        return OwnEvent.PROBE_BEFORE_CRASH.at(timeNanos, Map.of("leader", leader));
    }

    /// Returns the times at which [rounds began][#beginsRound].
    static NavigableSet<Long> readRoundNanos(History history) {
        return new TreeSet<>(OwnEvent.PROBE_ROUND.streamIn(history).map(Own::timeNanos).toList());
    }

    /// Finds the node that [led][#leadsBeforeCrash] when the probe of this crash finished.
    static Optional<String> findLeaderBefore(Outage crash, History history) {
        return OwnEvent.PROBE_BEFORE_CRASH
                .streamIn(history)
                .filter(event -> event.timeNanos() >= crash.probedNanos())
                .filter(event -> event.timeNanos() <= crash.beganNanos())
                .map(event -> String.valueOf(event.value().get("leader")))
                .findFirst();
    }

    /// Creates the event that the steps of a user's fault are about to cause this disruption.
    public static NemesisEvent disrupts(long timeNanos, int strike, Disruption disruption) {
        return OwnEvent.STRIKE_DISRUPTS.at(
                timeNanos,
                new TreeMap<>(
                        Map.of(
                                "id",
                                strike,
                                "kind",
                                disruption.kind().name(),
                                "victims",
                                disruption.victims())));
    }

    /// Returns when the probe of each strike [finished][#finished], by the id of the strike.
    static Map<Integer, Long> readFinishedNanos(History history) {
        Map<Integer, Long> times = new HashMap<>();
        for (Own event : OwnEvent.PROBE_FINISHED.streamIn(history).toList()) {
            if (event.value().get("id") instanceof Number id) {
                times.put(id.intValue(), event.timeNanos());
            }
        }
        return times;
    }

    /// Returns the [disruptions][#disrupts] of the user's faults, by the id of the strike.
    static Map<Integer, Disruption> readDisruptions(History history) {
        Map<Integer, Disruption> disruptions = new HashMap<>();
        for (Own event : OwnEvent.STRIKE_DISRUPTS.streamIn(history).toList()) {
            if (event.value().get("id") instanceof Number id
                    && event.value().get("victims") instanceof List<?> victims) {
                List<String> names = victims.stream().map(String::valueOf).toList();
                Stream.of(Disruption.Kind.values())
                        .filter(kind -> kind.name().equals(event.value().get("kind")))
                        .forEach(kind ->
                                disruptions.put(id.intValue(), new Disruption(kind, names)));
            }
        }
        return disruptions;
    }
}
