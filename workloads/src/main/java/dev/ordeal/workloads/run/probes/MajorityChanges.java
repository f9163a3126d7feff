package dev.ordeal.workloads.run.probes;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.clients.ClientPool;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.workload.ProbeRound.StaleCase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Makes the changes of a probe's [stale cases][StaleCase] at the nodes that are not isolated. It asks them in turn until one serves,
/// which may need a failover.
final class MajorityChanges {
    private static final long MIN_INTERVAL_NANOS = 50_000_000L;
    private static final long MAX_INTERVAL_NANOS = 1_000_000_000L;

    private final ProbeCalls calls;
    private final List<NodeId> nodes;
    private final long intervalNanos;
    private final long beganNanos;

    /// Ends with the strike.
    private final LoadTime time;

    /// Shows whether a node serves. A change without an answer may take effect at any later time, which makes the check slower and
    /// weaker, so changes wait for this read. Empty if the workload has none.
    private final Optional<Operation> trialRead;

    private final List<Change> changes = new ArrayList<>();

    /// Whether a node has answered a change.
    private boolean isServing;

    /// The number of changes that were sent before that, and how many of them are open.
    private int trials;

    private int openTrials;

    /// The change of one case.
    static final class Change {
        final StaleCase staleCase;

        /// Completes with the operation that a node has answered.
        final CompletableFuture<Operation> answered = new CompletableFuture<>();

        private boolean isOpen;

        private Change(StaleCase staleCase) {
            this.staleCase = staleCase;
        }
    }

    MajorityChanges(
            ProbeCalls calls, List<NodeId> nodes, Optional<Operation> trialRead, LoadTime time) {
        this.calls = calls;
        this.nodes = nodes;
        this.trialRead = trialRead;
        this.time = time;
        this.beganNanos = time.nanos();
        // A follower may forward each request to the isolated leader, and so keep its client
        // waiting. At this pace, each node has only a few open requests.
        this.intervalNanos =
                Math.clamp(
                        calls.timeoutNanos / ((long) ClientPool.MIN_PROBE_CLIENTS * nodes.size()),
                        MIN_INTERVAL_NANOS,
                        MAX_INTERVAL_NANOS);
    }

    /// Adds the changes of these cases. Call it before [#begin].
    List<Change> add(List<StaleCase> cases) {
        List<Change> added = cases.stream().map(Change::new).toList();
        changes.addAll(added);
        return added;
    }

    /// Begins to ask the nodes. Completes when they have answered each change.
    CompletableFuture<Void> begin() {
        askNode(0);
        return CompletableFuture.allOf(
                changes.stream().map(change -> change.answered).toArray(CompletableFuture[]::new));
    }

    /// Whether the writes that have not succeeded yet may have been rejected for their arguments. That is assumed if the workload is the
    /// user's own or the keys are those of the load, and at least half of the writes have succeeded: to Ordeal, such a rejection looks
    /// like a node that does not serve.
    boolean mayHaveRejectedRest() {
        boolean mayBeRejected = !calls.knowsOperations() || !calls.keys.hasFreshProbeKeys();
        return mayBeRejected && 2 * listPending().size() <= changes.size();
    }

    private List<Change> listPending() {
        return changes.stream().filter(change -> !change.answered.isDone()).toList();
    }

    private void askNode(int turn) {
        if (listPending().isEmpty() || time.isOver()) {
            return;
        }
        NodeId node = nodes.get(turn % nodes.size());
        if (trialRead.isEmpty()) {
            sendPending(node);
        } else {
            calls.sendNow(
                    node,
                    trialRead.get(),
                    completion -> {
                        if (completion instanceof Completion.Ok) {
                            sendPending(node);
                        }
                    });
        }
        long slowedNanos = Math.min((time.nanos() - beganNanos) / 20, MAX_INTERVAL_NANOS);
        var _ = time.waitFor(Math.max(intervalNanos, slowedNanos)).thenRun(() -> askNode(turn + 1));
    }

    /// Sends one change as a trial or, once a node has answered one, all that are neither answered nor open.
    private void sendPending(NodeId node) {
        List<Change> pending = listPending();
        if (pending.isEmpty() || time.isOver()) {
            return;
        }
        if (isServing) {
            for (Change change : pending) {
                change.isOpen = change.isOpen || send(node, change, () -> change.isOpen = false);
            }
        } else if (openTrials < nodes.size()
                && send(node, pending.get(trials++ % pending.size()), () -> openTrials--)) {
            openTrials++;
        }
    }

    /// Sends a change if the node has a free client, and returns whether it had.
    private boolean send(NodeId node, Change change, Runnable onEnd) {
        Operation operation = change.staleCase.change().get();
        return calls.sendNow(
                node,
                operation,
                completion -> {
                    onEnd.run();
                    if (ProbeCalls.isServed(completion)) {
                        calls.keys.noteProbed(operation);
                        change.answered.complete(operation);
                        if (!isServing) {
                            isServing = true;
                            sendPending(node);
                        }
                    }
                });
    }
}
