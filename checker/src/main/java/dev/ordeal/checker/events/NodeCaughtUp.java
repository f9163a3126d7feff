package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Own;
import dev.ordeal.checker.history.OwnEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The event that a probe has kept a node away during a change of members, and has then let it catch up.
///
/// @param returnedNanos the time of the history at which the node came back
/// @param hadSnapshot whether a log showed the transfer of a snapshot after that
public record NodeCaughtUp(String node, long returnedNanos, boolean hadSnapshot) {
    public NemesisEvent toEvent(long timeNanos) {
        return OwnEvent.NODE_CAUGHT_UP.at(
                timeNanos,
                new TreeMap<>(
                        Map.of(
                                "node",
                                node,
                                "returned",
                                returnedNanos,
                                "hadSnapshot",
                                hadSnapshot)));
    }

    public static List<NodeCaughtUp> allIn(History history) {
        List<NodeCaughtUp> all = new ArrayList<>();
        for (Own event : OwnEvent.NODE_CAUGHT_UP.streamIn(history).toList()) {
            if (event.value().get("node") instanceof String node
                    && event.value().get("returned") instanceof Number returned) {
                boolean hadSnapshot = Boolean.TRUE.equals(event.value().get("hadSnapshot"));
                all.add(new NodeCaughtUp(node, returned.longValue(), hadSnapshot));
            }
        }
        return all;
    }
}
