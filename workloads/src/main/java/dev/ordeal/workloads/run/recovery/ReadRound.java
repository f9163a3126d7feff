package dev.ordeal.workloads.run.recovery;

import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.workloads.run.clients.ClientSlot;
import dev.ordeal.workloads.run.clients.Clients;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Sends each read to each node. It repeats a failed read, but gives up on a node that keeps failing, such as a follower
/// that refuses all reads.
final class ReadRound {
    private static final int MAX_FAILURES_IN_A_ROW = 3;

    private final Clients clients;
    private final Scheduler scheduler;
    private final long insistsUntilNanos;
    private final List<NodeQueue> queues;
    private final Map<Operation, Set<Result>> answers = new HashMap<>();
    private long lastCompletionNanos;

    private static final class NodeQueue {
        final NodeId node;
        final Deque<Operation> due;
        int failuresInARow;
        long lastFailureNanos = Long.MIN_VALUE;
        boolean hasAnswered;
        boolean isGivenUp;

        NodeQueue(NodeId node, Collection<Operation> reads) {
            this.node = node;
            this.due = new ArrayDeque<>(reads);
        }

        boolean hasWork() {
            return !isGivenUp && !due.isEmpty();
        }
    }

    /// @param insistNanos for how long it gives up on no node
    ReadRound(
            Clients clients,
            Scheduler scheduler,
            List<NodeId> nodes,
            Collection<Operation> reads,
            long insistNanos) {
        this.clients = clients;
        this.scheduler = scheduler;
        this.queues = nodes.stream().map(node -> new NodeQueue(node, reads)).toList();
        this.lastCompletionNanos = scheduler.nanos();
        this.insistsUntilNanos = lastCompletionNanos + insistNanos;
    }

    /// Begins all reads for which a client is free. Call it repeatedly until it returns true.
    boolean advance() {
        queues.forEach(this::beginWhileFree);
        return clients.idle() && queues.stream().noneMatch(NodeQueue::hasWork);
    }

    /// Ends the open reads with an unknown outcome, and begins no more.
    void stop() {
        queues.forEach(queue -> queue.isGivenUp = true);
        clients.giveUp();
    }

    long lastCompletionNanos() {
        return lastCompletionNanos;
    }

    /// The different results of a read.
    Set<Result> answers(Operation read) {
        return answers.getOrDefault(read, Set.of());
    }

    private void beginWhileFree(NodeQueue queue) {
        while (queue.hasWork()) {
            Optional<ClientSlot> client = clients.pool.freeAt(queue.node);
            if (client.isEmpty()) {
                return;
            }
            Operation read = queue.due.removeFirst();
            long beganNanos = scheduler.nanos();
            clients.begin(
                    client.get(),
                    read,
                    completion -> noteCompletion(queue, read, beganNanos, completion));
            if (queue.failuresInARow > 0) {
                return; // A failing node gets one read at a time.
            }
        }
    }

    private void noteCompletion(
            NodeQueue queue, Operation read, long beganNanos, Completion completion) {
        lastCompletionNanos = scheduler.nanos();
        if (completion instanceof Completion.Ok ok) {
            answers.computeIfAbsent(read, first -> new HashSet<>()).add(ok.seen());
            queue.failuresInARow = 0;
            queue.hasAnswered = true;
            beginWhileFree(queue);
        } else {
            queue.due.addLast(read);
            // If a node drops a few requests, all its clients end up waiting, and then time out
            // together. That counts as one failure.
            if (!queue.hasAnswered || beganNanos >= queue.lastFailureNanos) {
                queue.failuresInARow++;
                queue.lastFailureNanos = lastCompletionNanos;
            }
            queue.isGivenUp |=
                    queue.failuresInARow >= MAX_FAILURES_IN_A_ROW
                            && lastCompletionNanos >= insistsUntilNanos;
        }
    }
}
