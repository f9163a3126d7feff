package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.workloads.plan.LoadPlan;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.run.keys.RunKeys;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongPredicate;

/// Sends the operations of probes. They have clients of their own, because during a fault those of the load all wait for answers.
final class ProbeCalls {
    /// How long an operation waits for a client. One that has failed pauses for less than this.
    private static final long CLIENT_PATIENCE_NANOS = 1_000_000_000L;

    final Workload workload;
    final RunKeys keys;
    final Polling polling;
    private final Cluster cluster;
    private final Clients clients;
    private int usedValues;

    ProbeCalls(Workload workload, Cluster cluster, Clients clients, RunKeys keys) {
        this.workload = workload;
        this.cluster = cluster;
        this.clients = clients;
        this.keys = keys;
        this.polling = new Polling(cluster.scheduler());
    }

    /// Returns a value that no other operation of the run has.
    String takeValue() {
        return LoadPlan.valueOfProbe(usedValues++);
    }

    /// Makes a change of this key with a new value. A workload may choose another key for it.
    Operation newChange(String key) {
        return workload.change(key, takeValue());
    }

    /// The read of the key that a change has gone to; empty if the workload has no operation that only reads.
    Optional<Operation> readAfter(Operation change) {
        return workload.read(workload.keys(change).getFirst()).filter(Operation::reads);
    }

    /// The nodes that take clients, beginning with the one that has last acknowledged a change.
    List<NodeId> nodes() {
        List<NodeId> nodes = new ArrayList<>(cluster.clientNodes());
        clients.lastWriter().ifPresent(writer -> Collections.rotate(nodes, -nodes.indexOf(writer)));
        return nodes;
    }

    /// Sends an operation if the node has a free client; empty if it has none.
    Optional<CompletableFuture<Completion>> sendNow(NodeId node, Operation operation) {
        return clients.pool
                .freeForProbe(node)
                .filter(client -> !clients.isClosed() && cluster.serves(node, operation.f()))
                .map(client -> {
                    CompletableFuture<Completion> ended = new CompletableFuture<>();
                    // The client is not done with this call yet, so the next one has to wait.
                    clients.begin(
                            client,
                            operation,
                            completion -> {
                                var unused =
                                        polling.scheduler()
                                                .after(0, () -> ended.complete(completion));
                            });
                    return ended;
                });
    }

    /// Sends an operation as soon as the node has a free client.
    CompletableFuture<Completion> send(NodeId node, Operation operation) {
        return send(
                node,
                operation,
                polling.patience(cluster.serves(node, operation.f()) ? CLIENT_PATIENCE_NANOS : 0));
    }

    private CompletableFuture<Completion> send(
            NodeId node, Operation operation, LongPredicate isOver) {
        return sendNow(node, operation)
                .orElseGet(() ->
                        isOver.test(polling.scheduler().nanos())
                                ? completedFuture(new Completion.Failed("not sent"))
                                : polling.pause()
                                        .thenCompose(later -> send(node, operation, isOver)));
    }

    /// Sends these operations one after the other, as long as they succeed. Completes with whether all did.
    CompletableFuture<Boolean> sendAll(NodeId node, List<Operation> operations) {
        return allInTurn(
                operations,
                operation -> send(node, operation).thenApply(Completion.Ok.class::isInstance));
    }

    /// Runs a step for one element after the other, until one fails. Completes with whether none did.
    static <T> CompletableFuture<Boolean> allInTurn(
            List<T> elements, Function<T, CompletableFuture<Boolean>> step) {
        CompletableFuture<Boolean> done = completedFuture(true);
        for (T element : elements) {
            done =
                    done.thenCompose(
                            succeeded -> succeeded ? step.apply(element) : completedFuture(false));
        }
        return done;
    }

    /// Makes an attempt at one node after the other, until one succeeds or the time is over. Completes with whether one did.
    CompletableFuture<Boolean> tryNodes(
            LongPredicate isOver, Function<NodeId, CompletableFuture<Boolean>> attempt) {
        return tryNodes(nodes(), 0, isOver, attempt);
    }

    private CompletableFuture<Boolean> tryNodes(
            List<NodeId> nodes,
            int turn,
            LongPredicate isOver,
            Function<NodeId, CompletableFuture<Boolean>> attempt) {
        if (isOver.test(polling.scheduler().nanos())) {
            return completedFuture(false);
        }
        return attempt.apply(nodes.get(turn % nodes.size()))
                .thenCompose(succeeded ->
                        succeeded
                                ? completedFuture(true)
                                : pauseAfter(turn, nodes.size())
                                        .thenCompose(later ->
                                                tryNodes(nodes, turn + 1, isOver, attempt)));
    }

    /// The pause grows with each round over all nodes, so that a long outage costs few operations.
    private CompletableFuture<Void> pauseAfter(int turn, int nodes) {
        CompletableFuture<Void> paused = polling.pause();
        for (int round = 0; round < Math.min(turn / nodes, 10); round++) {
            paused = paused.thenCompose(later -> polling.pause());
        }
        return paused;
    }
}
