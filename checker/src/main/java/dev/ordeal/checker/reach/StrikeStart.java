package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Own;
import dev.ordeal.checker.history.OwnEvent;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The runner has chosen the nodes of a strike, and begins to inject it. It may take seconds to be in force.
///
/// @param leader the node that the system last named as its leader; null if it named none
/// @param hitsLeader whether the strike is aimed at that node
public record StrikeStart(int strike, @Nullable String leader, boolean hitsLeader) {
    public NemesisEvent toEvent(long timeNanos) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("id", strike);
        if (leader != null) {
            fields.put("leader", leader);
            fields.put("hitsLeader", hitsLeader);
        }
        return OwnEvent.STRIKE_START.at(timeNanos, fields);
    }

    /// Finds the time at which each strike of a history began, by its id.
    public static Map<Integer, Long> findTimes(History history) {
        Map<Integer, Long> times = new HashMap<>();
        for (NemesisEvent event : history.nemesis()) {
            of(event).ifPresent(start -> times.putIfAbsent(start.strike, event.timeNanos()));
        }
        return times;
    }

    static Optional<StrikeStart> of(NemesisEvent event) {
        if (event instanceof Own(long nanos, OwnEvent kind, var fields)
                && kind == OwnEvent.STRIKE_START
                && fields.get("id") instanceof Number id) {
            String leader = fields.get("leader") instanceof String name ? name : null;
            return Optional.of(
                    new StrikeStart(
                            id.intValue(), leader, Boolean.TRUE.equals(fields.get("hitsLeader"))));
        }
        return Optional.empty();
    }
}
