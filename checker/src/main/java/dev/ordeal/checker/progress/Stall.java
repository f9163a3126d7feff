package dev.ordeal.checker.progress;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.LeaderSeen;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.reach.HealthyQuorum;
import dev.ordeal.checker.reach.Refusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Operations of one kind that failed one after the other, while a quorum should have served them.
///
/// @param failures their indexes, ascending; all went to nodes that the quorum reaches
record Stall(RunRecord run, HealthyQuorum quorum, List<Integer> failures) {
    /// The symptom, which is a part of the ids of stored bugs.
    static final String KIND = "unavailable majority";

    /// Fewer failures may all be due to connections that an earlier fault has broken.
    private static final int MIN_LATE_FAILURES = 3;

    long fromNanos() {
        return run.history().invokedNanos(failures.getFirst());
    }

    long toNanos() {
        return run.history().invokedNanos(failures.getLast());
    }

    /// Whether the clients kept asking each node that may have been the leader. Followers may decline every request.
    boolean hasAskedEveryNode() {
        return quorum.reachable().stream()
                .allMatch(node -> listLateFailures(node).size() >= MIN_LATE_FAILURES);
    }

    /// Whether each node declined requests, which shows that they got through.
    boolean hasReachedEveryNode() {
        return quorum.reachable().stream()
                .allMatch(node ->
                        listLateFailures(node).stream()
                                .anyMatch(i -> Refusals.isRefusal(run.history(), i)));
    }

    /// Lists the failures at a node in the second half of the stall, when an election should be over.
    private List<Integer> listLateFailures(String node) {
        long middleNanos = (fromNanos() + toNanos()) / 2;
        return listFailures(node).stream()
                .filter(i -> run.history().invokedNanos(i) >= middleNanos)
                .toList();
    }

    private List<Integer> listFailures(String node) {
        return failures.stream().filter(i -> node.equals(run.history().node(i))).toList();
    }

    /// Whether the system tells its leader, and named none in the quorum when the stall ended.
    boolean hadNoLeader() {
        return run.history().nemesis(LeaderSeen.class).anyMatch(seen -> seen.leader() != null)
                && findLeader().filter(quorum.reachable()::contains).isEmpty();
    }

    private Optional<String> findLeader() {
        return run.history()
                .nemesis(LeaderSeen.class)
                .filter(seen -> seen.timeNanos() <= toNanos())
                .reduce((earlier, later) -> later)
                .map(LeaderSeen::leader);
    }

    /// The evidence has the first failure, and the last one at each node.
    Evidence toEvidence() {
        List<Integer> shown =
                Stream.concat(
                                Stream.of(failures.getFirst()),
                                quorum.reachable().stream()
                                        .map(node -> listFailures(node).getLast()))
                        .sorted()
                        .toList();
        return new Evidence(KIND, KIND + ": " + describe(), shown);
    }

    /// Says which nodes did not serve, and what each node was doing.
    String describe() {
        History history = run.history();
        List<String> members = quorum.members();
        List<String> doings = new ArrayList<>();
        quorum.others().forEach((node, state) -> doings.add(node + " was " + state));
        quorum.reachable().forEach(node -> doings.add(describeNode(node)));
        String healthy =
                members.size() == 1
                        ? members.getFirst() + " was the only voter and up"
                        : "%s and %s were up and connected"
                                .formatted(
                                        String.join(", ", members.subList(0, members.size() - 1)),
                                        members.getLast());
        return "%s, but served no %s for %s, from %s on: %s%s"
                .formatted(
                        healthy,
                        history.f(failures.getFirst()),
                        Descriptions.length(toNanos() - fromNanos()),
                        Descriptions.time(history, fromNanos()),
                        String.join("; ", doings),
                        hadNoLeader() ? "; none of them was the leader" : "");
    }

    private String describeNode(String node) {
        History history = run.history();
        List<Integer> ofNode = listFailures(node);
        int last = ofNode.getLast();
        List<String> roles = new ArrayList<>();
        findLeader().filter(node::equals).ifPresent(leader -> roles.add("the leader"));
        findLastApplied(node).ifPresent(entry -> roles.add("at index " + entry.index()));
        return "%s %s %s (%.80s)"
                .formatted(
                        roles.stream()
                                .map(role -> ", " + role)
                                .collect(Collectors.joining("", node, roles.isEmpty() ? "" : ",")),
                        Refusals.isRefusal(history, last) ? "declined" : "did not answer",
                        Plural.plain(ofNode.size(), "request"),
                        Objects.requireNonNullElse(history.error(last), "no answer"));
    }

    private Optional<Applied> findLastApplied(String node) {
        return run.facts().nodes().stream()
                .filter(streams -> streams.node().equals(node))
                .flatMap(streams -> streams.applied().stream())
                .filter(entry -> entry.nanos() - run.expectations().originNanos() <= toNanos())
                .reduce((earlier, later) -> later);
    }
}
