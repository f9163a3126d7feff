package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Own;
import dev.ordeal.checker.history.OwnEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The event that ends the probe in which a node is taken away, catches up, and is asked for its data.
///
/// @param readsFromNanos the time of the history at which the reads at the node began. They ended at `timeNanos`
/// @param hasLed whether the node was the leader before and after those reads, so that it answered from its own state
/// @param hadSnapshot whether a log showed the transfer of a snapshot after the node's return
public record CatchUpResult(
        long timeNanos,
        String node,
        long readsFromNanos,
        boolean hasLed,
        boolean hadSnapshot,
        Extent extent) {
    /// How far the probe went.
    ///
    /// @param readKeys how many keys the node was asked for
    /// @param allKeys how many the run had changed; 0 in a record that does not say
    /// @param keptMemory whether the node kept running while it was away
    /// @param wasRestarted whether it was restarted between catching up and the reads
    public record Extent(int readKeys, int allKeys, boolean keptMemory, boolean wasRestarted) {}

    public NemesisEvent toEvent() {
        return OwnEvent.CATCH_UP_PROBED.at(
                timeNanos,
                new TreeMap<>(
                        Map.of(
                                "node",
                                node,
                                "readsFrom",
                                readsFromNanos,
                                "hasLed",
                                hasLed,
                                "hadSnapshot",
                                hadSnapshot,
                                "readKeys",
                                extent.readKeys,
                                "allKeys",
                                extent.allKeys,
                                "keptMemory",
                                extent.keptMemory,
                                "wasRestarted",
                                extent.wasRestarted)));
    }

    static List<CatchUpResult> readAll(History history) {
        List<CatchUpResult> results = new ArrayList<>();
        for (Own event : OwnEvent.CATCH_UP_PROBED.streamIn(history).toList()) {
            Map<String, ?> fields = event.value();
            if (fields.get("node") instanceof String node
                    && fields.get("readsFrom") instanceof Number readsFrom) {
                results.add(
                        new CatchUpResult(
                                event.timeNanos(),
                                node,
                                readsFrom.longValue(),
                                Boolean.TRUE.equals(fields.get("hasLed")),
                                Boolean.TRUE.equals(fields.get("hadSnapshot")),
                                readExtent(fields)));
            }
        }
        return results;
    }

    private static Extent readExtent(Map<String, ?> fields) {
        return new Extent(
                fields.get("readKeys") instanceof Number read ? read.intValue() : 0,
                fields.get("allKeys") instanceof Number all ? all.intValue() : 0,
                Boolean.TRUE.equals(fields.get("keptMemory")),
                Boolean.TRUE.equals(fields.get("wasRestarted")));
    }
}
