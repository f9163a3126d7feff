package dev.ordeal.results.report.timeline;

import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.results.record.Mentions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A time in which a node was no voter. Such a node takes itself for a follower, and may never hear of its removal, so this goes by the
/// configuration of the newest leader.
///
/// @param status [#REMOVED] or [#LEARNER]
public record Absence(String node, String status, long fromNanos, long toNanos) {
    private static final String VOTER = "voter";
    private static final String REMOVED = "removed";
    private static final String LEARNER = "learner";

    private record Recorded(String node, NodeEvent event) {}

    /// The configuration of the newest leader, from this time of the history on.
    private record Change(long atNanos, NodeEvent.Configuration configuration) {
        String statusOf(String node) {
            if (configuration.voters().contains(node)) {
                return VOTER;
            }
            return Mentions.hasWord(configuration.members(), node) ? LEARNER : REMOVED;
        }
    }

    /// Finds the absences of all nodes.
    ///
    /// @param originNanos the nodes' clock at time 0 of the history
    public static List<Absence> allOf(List<NodeStreams> nodes, long originNanos, long endNanos) {
        List<Change> changes = listChanges(nodes, originNanos);
        List<Absence> absences = new ArrayList<>();
        for (NodeStreams streams : nodes) {
            String status = VOTER;
            long sinceNanos = 0;
            for (Change change : changes) {
                String next = change.statusOf(streams.node());
                if (!next.equals(status)) {
                    absences.add(new Absence(streams.node(), status, sinceNanos, change.atNanos));
                    status = next;
                    sinceNanos = change.atNanos;
                }
            }
            absences.add(new Absence(streams.node(), status, sinceNanos, endNanos));
        }
        absences.removeIf(absence -> absence.status.equals(VOTER));
        return absences;
    }

    private static List<Change> listChanges(List<NodeStreams> nodes, long originNanos) {
        List<Recorded> records =
                nodes.stream()
                        .flatMap(node ->
                                node.events().stream()
                                        .map(event -> new Recorded(node.node(), event)))
                        .sorted(Comparator.comparingLong(recorded -> recorded.event.nanos()))
                        .toList();
        Map<String, NodeEvent.Configuration> configurations = new HashMap<>();
        List<Change> changes = new ArrayList<>();
        String leader = "";
        long leadersTerm = -1;
        for (Recorded recorded : records) {
            if (recorded.event instanceof NodeEvent.Configuration configuration) {
                configurations.put(recorded.node, configuration);
            } else if (recorded.event instanceof NodeEvent.Role role
                    && role.leads()
                    && role.term() >= leadersTerm) {
                leader = recorded.node;
                leadersTerm = role.term();
            } else {
                continue;
            }
            NodeEvent.Configuration current = configurations.get(leader);
            if (current != null) {
                changes.add(new Change(Math.max(0, recorded.event.nanos() - originNanos), current));
            }
        }
        return changes;
    }
}
