package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.OwnEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The event that nodes have a version from now on. The first one of a history names all nodes, and the old version.
///
/// @param version in words, such as `old version, 3.4.14`
/// @param isLast whether it completes the upgrade
public record VersionChange(long timeNanos, List<String> nodes, String version, boolean isLast) {
    public NemesisEvent event() {
        return OwnEvent.VERSION.at(
                timeNanos,
                new TreeMap<>(Map.of("machines", nodes, "installed", version, "last", isLast)));
    }

    public static List<VersionChange> allIn(History history) {
        List<VersionChange> changes = new ArrayList<>();
        for (NemesisEvent.Own event : OwnEvent.VERSION.streamIn(history).toList()) {
            if (event.value().get("machines") instanceof List<?> nodes
                    && event.value().get("installed") instanceof String version) {
                changes.add(
                        new VersionChange(
                                event.timeNanos(),
                                nodes.stream().map(String::valueOf).toList(),
                                version,
                                Boolean.TRUE.equals(event.value().get("last"))));
            }
        }
        return changes;
    }

    /// Whether a run began on an old version, and did not end on the new one.
    public static boolean isUnfinished(History history) {
        List<VersionChange> changes = allIn(history);
        return !changes.isEmpty() && !changes.getLast().isLast;
    }
}
