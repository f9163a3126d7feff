package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.MemberComparison;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.workloads.run.control.LoadTime;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/// Gets the leader's list of members into the record so that it [counts][MemberComparison]: with a write between two equal answers.
///
/// @param patienceNanos how long a comparison waits for any leader to serve
record MemberLists(
        Cluster cluster, ProbeCalls calls, SpareKey spare, LoadTime load, long patienceNanos) {
    private static final long INTERVAL_NANOS = 200_000_000L;

    /// Completes with the status of a leader that has just served with the members in it; empty if there is none at the moment.
    private CompletableFuture<Optional<NodeStatus>> confirmList() {
        return cluster.listMembers()
                .thenCompose(before -> {
                    if (before.isEmpty()) {
                        return completedFuture(before);
                    }
                    return spare.changeAt(before.get().node())
                            .thenCompose(write ->
                                    write instanceof Completion.Ok
                                            ? cluster.listMembers()
                                            : completedFuture(Optional.empty()))
                            .thenApply(
                                    after -> after.filter(status -> isSame(status, before.get())));
                });
    }

    private static boolean isSame(NodeStatus one, NodeStatus other) {
        return one.node().equals(other.node())
                && one.term() == other.term()
                && one.voters().equals(other.voters())
                && one.learners().equals(other.learners());
    }

    /// Waits until a leader serves with the expected members, and completes with that node; empty if none does in time.
    CompletableFuture<Optional<NodeId>> await(Predicate<NodeStatus> isExpected, long limitNanos) {
        return await(isExpected, calls.polling.patience(limitNanos))
                .thenApply(found -> found.map(NodeStatus::node));
    }

    private CompletableFuture<Optional<NodeStatus>> await(
            Predicate<NodeStatus> isExpected, LongPredicate isOver) {
        return confirmList()
                .thenCompose(found ->
                        found.filter(isExpected).isPresent()
                                        || load.isOver()
                                        || isOver.test(load.nanos())
                                ? completedFuture(found.filter(isExpected))
                                : load.waitFor(INTERVAL_NANOS)
                                        .thenCompose(later -> await(isExpected, isOver)));
    }

    /// Waits for any leader that serves, and completes with it if it has the expected members. One that has others is watched until
    /// the record shows the loss.
    CompletableFuture<Optional<NodeId>> compare(Predicate<NodeStatus> isExpected) {
        return await(any -> true, calls.polling.patience(patienceNanos))
                .thenCompose(found ->
                        found.isEmpty() || isExpected.test(found.get())
                                ? completedFuture(found.map(NodeStatus::node))
                                : await(isExpected, 2 * MemberComparison.MIN_LOSS_NANOS));
    }

    /// Compares the members again and again for this long.
    CompletableFuture<Optional<NodeId>> keepComparing(
            Predicate<NodeStatus> isExpected, long nanos) {
        return load.waitFor(INTERVAL_NANOS)
                .thenCompose(later -> compare(isExpected))
                .thenCompose(leader ->
                        leader.isEmpty() || nanos <= INTERVAL_NANOS
                                ? completedFuture(leader)
                                : keepComparing(isExpected, nanos - INTERVAL_NANOS));
    }
}
