package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Foreign;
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
    private static final String FINISHED = "probe-finished";
    private static final String ROUND = "probe-round";
    private static final String CRASH = "probe-before-crash";
    private static final String DISRUPTS = "strike-disrupts";

    private ProbeEvents() {}

    /// Creates the event that the probe of a strike has sent each kind of operation. Unless they wait at a paused node, each has been
    /// answered, or its client has given up.
    public static NemesisEvent finished(long timeNanos, int strike) {
        return new Foreign(timeNanos, FINISHED, Map.of("id", strike));
    }

    /// Creates the event that the probe of a strike begins to send each kind of operation to a node that is cut off.
    public static NemesisEvent beginsRound(long timeNanos, int strike) {
        return new Foreign(timeNanos, ROUND, Map.of("id", strike));
    }

    /// Creates the event that names the leader of the last writes before a crash of all nodes.
    public static NemesisEvent leadsBeforeCrash(long timeNanos, String leader) {
        return new Foreign(timeNanos, CRASH, Map.of("leader", leader));
    }

    /// Returns the times at which [rounds began][#beginsRound].
    static NavigableSet<Long> readRoundNanos(History history) {
        return new TreeSet<>(select(ROUND, history).stream().map(Foreign::timeNanos).toList());
    }

    /// Finds the node that [led][#leadsBeforeCrash] when the probe of this crash finished.
    static Optional<String> findLeaderBefore(Outage crash, History history) {
        return select(CRASH, history).stream()
                .filter(event -> event.timeNanos() >= crash.probedNanos())
                .filter(event -> event.timeNanos() <= crash.beganNanos())
                .map(event -> String.valueOf(event.value().get("leader")))
                .findFirst();
    }

    /// Creates the event that the steps of a user's fault are about to cause this disruption.
    public static NemesisEvent disrupts(long timeNanos, int strike, Disruption disruption) {
        return new Foreign(
                timeNanos,
                DISRUPTS,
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
        for (Foreign event : select(FINISHED, history)) {
            if (event.value().get("id") instanceof Number id) {
                times.put(id.intValue(), event.timeNanos());
            }
        }
        return times;
    }

    /// Returns the [disruptions][#disrupts] of the user's faults, by the id of the strike.
    static Map<Integer, Disruption> readDisruptions(History history) {
        Map<Integer, Disruption> disruptions = new HashMap<>();
        for (Foreign event : select(DISRUPTS, history)) {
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

    static List<Foreign> select(String name, History history) {
        return history.nemesis(Foreign.class).filter(event -> event.f().equals(name)).toList();
    }
}
