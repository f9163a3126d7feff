package dev.ordeal.workloads.run.clients;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.recording.CallResult;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Operations that must all succeed, such as the final reads of every key. It repeats a failed one as a new operation. Those of one name have succeeded
/// before those of the next begin. A [follower that refuses][RefusingNodes] an operation is skipped once another node has answered it.
public final class UntilAnswered {
    /// After this many failures without a success, the system is unlikely to answer any of the operations soon.
    private static final int MAX_FAILURES_IN_A_ROW = 100;

    /// While backing off, one operation is retried for this many calls of [#advance].
    private static final int ADVANCES_PER_RETRY = 5;

    private final Workload workload;
    private final Clients clients;
    private final SequencedMap<String, List<Next>> later = new LinkedHashMap<>();
    private final Deque<Next> due = new ArrayDeque<>();
    private final Deque<Next> failed = new ArrayDeque<>();
    private final Set<Operation> answered = new HashSet<>();
    private boolean backsOff;
    private int failuresInARow;
    private int advances;

    /// @param client the preferred client, if any node will do
    /// @param node the node that must answer; null: any
    private record Next(Operation operation, int client, @Nullable NodeId node) {}

    public UntilAnswered(Workload workload, Clients clients) {
        this.workload = workload;
        this.clients = clients;
    }

    /// Limits the retries to a few per second while all operations fail. Otherwise a system that answers every read with an
    /// immediate error gets thousands of requests per second, for as long as the run waits. One success ends the back-off.
    public UntilAnswered backingOff() {
        backsOff = true;
        return this;
    }

    public void add(Operation operation, int client) {
        add(new Next(operation, client, null));
    }

    public void add(Operation operation, NodeId node) {
        add(new Next(operation, 0, node));
    }

    private void add(Next next) {
        later.computeIfAbsent(next.operation.f(), first -> new ArrayList<>()).add(next);
    }

    /// Begins all operations for which a client is free. Call it repeatedly until it returns true: then all have succeeded.
    public boolean advance() {
        due.removeIf(this::trySkip);
        failed.removeIf(this::trySkip);
        requeueFailed();
        if (due.isEmpty() && failed.isEmpty() && clients.idle() && !later.isEmpty()) {
            due.addAll(later.pollFirstEntry().getValue());
        }
        beginWhileFree();
        return later.isEmpty() && due.isEmpty() && failed.isEmpty() && clients.idle();
    }

    private boolean trySkip(Next next) {
        return next.node != null
                && answered.contains(next.operation)
                && clients.refusingNodes.trySkip(next.node, next.operation.f());
    }

    private void requeueFailed() {
        if (!backsOff || failuresInARow < MAX_FAILURES_IN_A_ROW) {
            due.addAll(failed);
            failed.clear();
        } else if (++advances % ADVANCES_PER_RETRY == 0 && !failed.isEmpty()) {
            due.add(failed.removeFirst());
        }
    }

    private void beginWhileFree() {
        List<Next> waiting = new ArrayList<>();
        Map<NodeId, Optional<ClientSlot>> freeByNode = new HashMap<>();
        while (!due.isEmpty()) {
            Next next = due.removeFirst();
            Optional<ClientSlot> free =
                    next.node == null
                            ? clients.free(next.client, next.operation)
                            : freeByNode.computeIfAbsent(next.node, clients.pool::freeAt);
            if (free.isPresent()) {
                freeByNode.clear();
                clients.send(free.get(), next.operation, result -> noteResult(next, result));
                continue;
            }
            waiting.add(next);
            if (next.node == null) {
                break; // no client is free
            }
        }
        waiting.reversed().forEach(due::addFirst);
    }

    private void noteResult(Next next, CallResult result) {
        boolean isAnswered = result.isAnswerIn(workload);
        failuresInARow = isAnswered ? 0 : failuresInARow + 1;
        if (!isAnswered) {
            failed.add(new Next(next.operation, next.client + 1, next.node));
        } else if (result.completion() instanceof Completion.Ok seen && workload.readAgain(seen)) {
            due.addFirst(next);
        } else {
            answered.add(next.operation);
        }
        beginWhileFree();
    }
}
