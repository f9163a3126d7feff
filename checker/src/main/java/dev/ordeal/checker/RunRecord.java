package dev.ordeal.checker;

import dev.ordeal.checker.commit.ClusterFacts;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.reach.Reach;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The input of the judge: the record of a run, and the checks that it must pass.
///
/// @param nodes the nodes' own records; empty if there are none
/// @param state the condition of the record's files
/// @param checks by name: `linearizable register`, `list-append`, `commit`, `election`, `progress`
/// @param ownChecks those among them that only this record has
/// @param logged for a system whose nodes keep no records, what their logs say about applied entries and leaders; otherwise empty
public record RunRecord(
        History history,
        List<NodeStreams> nodes,
        List<String> checks,
        Expectations expectations,
        RecordState state,
        List<Check> ownChecks,
        List<NodeStreams> logged) {
    public RunRecord {
        nodes = List.copyOf(nodes);
        checks = List.copyOf(checks);
        ownChecks = List.copyOf(ownChecks);
        logged = List.copyOf(logged);
    }

    /// A record without facts from the nodes' logs.
    public RunRecord(
            History history,
            List<NodeStreams> nodes,
            List<String> checks,
            Expectations expectations,
            RecordState state,
            List<Check> ownChecks) {
        this(history, nodes, checks, expectations, state, ownChecks, List.of());
    }

    /// A record with the usual checks.
    public RunRecord(
            History history,
            List<NodeStreams> nodes,
            List<String> checks,
            Expectations expectations,
            RecordState state) {
        this(history, nodes, checks, expectations, state, List.of());
    }

    /// A record that is assumed to be complete.
    public RunRecord(
            History history,
            List<NodeStreams> nodes,
            List<String> checks,
            Expectations expectations) {
        this(history, nodes, checks, expectations, RecordState.unknown());
    }

    /// The facts about the nodes, from whichever source the record has.
    public ClusterFacts facts() {
        return nodes.isEmpty()
                ? ClusterFacts.logged(history, logged, expectations.originNanos())
                : ClusterFacts.recorded(history, nodes);
    }

    public RunRecord with(History other) {
        return new RunRecord(other, nodes, checks, expectations, state, ownChecks, logged);
    }

    /// What the run has reached of its goal; empty if it has none. Unlike the history alone, the logs may show that a
    /// strike missed the leader.
    public Optional<Reach> reach() {
        NavigableMap<Long, String> leaders = new TreeMap<>();
        for (NodeStreams node : logged) {
            node.events().stream()
                    .filter(event -> event instanceof NodeEvent.Role role && role.leads())
                    .forEach(event ->
                            leaders.put(event.nanos() - expectations.originNanos(), node.node()));
        }
        return Reach.of(history, leaders);
    }
}
