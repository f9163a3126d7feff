package dev.ordeal.checker.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A failure of a run's environment: of the Docker engine, a helper container, an SSH connection, the disk, or Ordeal's own process. It is neither the
/// system's fault nor a test of it.
///
/// @param fromNanos when it began, or the last time at which it certainly had not
/// @param toNanos when it was over, or was noticed
/// @param sentence what failed, for the user
public record Incident(Kind kind, long fromNanos, long toNanos, String sentence) {
    public enum Kind {
        /// The engine went away, or has restarted.
        ENGINE_LOST,

        /// The engine did not answer a request in time, or could not carry it out.
        ENGINE_FAILED,

        /// The engine was unreachable for a moment.
        ENGINE_RECONNECTED,

        /// The SSH connection to a host has ended or fallen silent. That host then kills its nodes.
        HOST_LOST,

        /// The network between two SSH hosts has stopped carrying the nodes' packets, although both hosts answer Ordeal.
        LINK_LOST,

        /// The same for a few seconds.
        LINK_INTERRUPTED,

        /// Somebody else stopped, paused or removed a node, or the machine killed it for lack of memory.
        NODE_DISTURBED,

        /// A helper container ended while its node kept running, and was started again.
        HELPER_RESTARTED,

        /// Nodes can no longer be watched, or faults no longer be injected, because a helper container or a user's command fails.
        CONTROL_LOST,

        /// The disk with the record is full, or others have filled that of an SSH host.
        DISK_FULL,

        /// Ordeal's own process did not run, as after Ctrl-Z.
        SUSPENDED;

        /// Whether a run cannot go on after it.
        public boolean endsRun() {
            return switch (this) {
                case ENGINE_LOST,
                        ENGINE_FAILED,
                        HOST_LOST,
                        LINK_LOST,
                        NODE_DISTURBED,
                        CONTROL_LOST,
                        DISK_FULL ->
                        true;
                case ENGINE_RECONNECTED, LINK_INTERRUPTED, HELPER_RESTARTED, SUSPENDED -> false;
            };
        }

        /// Whether it may crash nodes, and make them lose data.
        public boolean mayCrashNodes() {
            return switch (this) {
                case ENGINE_LOST, HOST_LOST, NODE_DISTURBED, DISK_FULL -> true;
                case ENGINE_FAILED,
                        ENGINE_RECONNECTED,
                        LINK_LOST,
                        LINK_INTERRUPTED,
                        HELPER_RESTARTED,
                        CONTROL_LOST,
                        SUSPENDED ->
                        false;
            };
        }

        /// Its name in a history, such as `engine-lost`.
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /// An unknown name counts as a failure that ends the run and explains no violation.
        private static Kind named(@Nullable Object text) {
            return Stream.of(values())
                    .filter(kind -> kind.text().equals(text))
                    .findFirst()
                    .orElse(CONTROL_LOST);
        }
    }

    /// Returns the same incident on a clock that is this far ahead.
    public Incident shiftedBy(long nanos) {
        return new Incident(kind, fromNanos + nanos, toNanos + nanos, sentence);
    }

    public NemesisEvent toEvent(long timeNanos) {
        return OwnEvent.INCIDENT.at(
                timeNanos,
                new TreeMap<>(
                        Map.of(
                                "kind",
                                kind.text(),
                                "from",
                                fromNanos,
                                "to",
                                toNanos,
                                "sentence",
                                sentence)));
    }

    /// Returns the incidents of a history, in the order in which they were noticed.
    public static List<Incident> allIn(History history) {
        List<Incident> incidents = new ArrayList<>();
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.Own own
                    && own.kind() == OwnEvent.INCIDENT
                    && own.value().get("from") instanceof Number from
                    && own.value().get("to") instanceof Number to
                    && own.value().get("sentence") instanceof String sentence) {
                Kind kind = Kind.named(own.value().get("kind"));
                incidents.add(new Incident(kind, from.longValue(), to.longValue(), sentence));
            }
        }
        return incidents;
    }
}
