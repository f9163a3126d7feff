package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.workloads.plan.LoadPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.run.keys.RunKeys;
import dev.ordeal.workloads.workload.Mistakes;
import dev.ordeal.workloads.workload.ProbeKeys;
import dev.ordeal.workloads.workload.ProbeRound;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;

/// Sends the operations of probes. They have clients of their own, because during a fault those of the load all wait for answers.
final class ProbeCalls {
    /// How long an operation waits for a client. One that has failed pauses for less than this.
    private static final long CLIENT_PATIENCE_NANOS = 1_000_000_000L;

    final Workload workload;
    final RunKeys keys;
    final Polling polling;

    /// How long a client waits for an answer.
    final long timeoutNanos;

    private final Set<String> lacking;
    private final Cluster cluster;
    private final Clients clients;
    private int usedValues;

    ProbeCalls(RunSpec spec, Cluster cluster, Clients clients, RunKeys keys) {
        this.workload = spec.workload();
        this.lacking = spec.lacking();
        this.timeoutNanos = spec.operationTimeout().toNanos();
        this.cluster = cluster;
        this.clients = clients;
        this.keys = keys;
        this.polling = new Polling(cluster.scheduler());
    }

    /// Returns a value that no other operation of the run has.
    String takeValue() {
        return LoadPlan.valueOfProbe(usedValues++);
    }

    /// Plans a round of a strike's probe on these keys.
    ProbeRound planRound(ProbeKeys freeKeys) {
        return Mistakes.planRound(workload, lacking, freeKeys, this::takeValue);
    }

    /// Whether the workload has changes of this name, and the system does not lack them.
    boolean hasChange(String f) {
        return Mistakes.sampleRound(workload, lacking).changeCases().stream()
                .anyMatch(each -> each.change().get().f().equals(f));
    }

    /// Whether Ordeal knows what the operations of the workload do.
    boolean knowsOperations() {
        return Mistakes.isBuiltIn(workload);
    }

    /// The number of clients that probes have for themselves at each node; 0 if they share those of the load.
    int clientsPerNode() {
        return clients.pool.probeClientsPerNode();
    }

    /// Lists the keys whose changes the history has, the most recently changed last.
    List<String> listChangedKeys() {
        return clients.listChangedKeys();
    }

    void noteComparedRepetition() {
        clients.retries.noteCompared();
    }

    /// Whether a node has decided on an operation, even if its condition did not hold.
    static boolean isServed(Completion completion) {
        return completion instanceof Completion.Ok || completion instanceof Completion.Refused;
    }

    /// The nodes that take clients, beginning with the one that has last acknowledged a change.
    List<NodeId> nodes() {
        List<NodeId> nodes = new ArrayList<>(cluster.clientNodes());
        clients.lastWriter().ifPresent(writer -> Collections.rotate(nodes, -nodes.indexOf(writer)));
        return nodes;
    }

    /// Asks the nodes who leads; empty if none does. Of several leaders, it takes the one with the latest term.
    CompletableFuture<Optional<NodeId>> findLeader() {
        return cluster.leaders()
                .thenApply(leaders -> NodeStatus.newestLeader(leaders).map(NodeStatus::node));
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
                                var _ =
                                        polling.scheduler()
                                                .after(0, () -> ended.complete(completion));
                            });
                    return ended;
                });
    }

    /// Sends an operation if the node has a free client, and returns whether it had.
    boolean sendNow(NodeId node, Operation operation, Consumer<Completion> onEnd) {
        return sendNow(node, operation).map(ended -> ended.thenAccept(onEnd)).isPresent();
    }

    /// Sends an operation as soon as the node has a free client, unless this time is over first. Completes with whether it did, when
    /// the operation has ended. One that the node does not serve needs no answer, and counts as sent.
    CompletableFuture<Boolean> sendWhenFree(NodeId node, Operation operation, LoadTime time) {
        if (time.isOver() || !cluster.serves(node, operation.f())) {
            return completedFuture(!time.isOver());
        }
        return sendNow(node, operation)
                .map(ended -> ended.thenApply(completion -> true))
                .orElseGet(() ->
                        polling.pause().thenCompose(later -> sendWhenFree(node, operation, time)));
    }

    /// Sends operations one after the other, and completes with whether the node serves them. A user's operation may fail for its
    /// arguments, and so may ours on a key of the load, so one answer is enough there.
    CompletableFuture<Boolean> sendInTurn(NodeId node, List<Operation> operations) {
        boolean mayFail = !knowsOperations() || !keys.hasFreshProbeKeys();
        List<Operation> served = new ArrayList<>();
        return allInTurn(
                        operations,
                        operation ->
                                send(node, operation)
                                        .thenApply(completion -> {
                                            if (!isServed(completion)) {
                                                return mayFail
                                                        && completion instanceof Completion.Failed;
                                            }
                                            keys.noteProbed(operation);
                                            served.add(operation);
                                            return true;
                                        }))
                .thenApply(ended -> ended && served.isEmpty() == operations.isEmpty());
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

    /// Reads the keys of these changes, and completes with whether all were answered in time.
    CompletableFuture<Boolean> readBack(List<Operation> changes, LongPredicate isOver) {
        changes.forEach(keys::requireFinalRead);
        Map<String, Operation> lastByKey = new LinkedHashMap<>();
        for (Operation change : changes) {
            workload.keys(change).forEach(key -> lastByKey.put(key, change));
        }
        return allInTurn(
                List.copyOf(lastByKey.entrySet()),
                last -> readBack(last.getKey(), last.getValue(), isOver));
    }

    /// Reads a key at one node after the other, and completes with whether one answered in time.
    private CompletableFuture<Boolean> readBack(
            String key, Operation change, LongPredicate isOver) {
        return tryNodes(
                        isOver,
                        node ->
                                sendInTurn(
                                        node,
                                        Mistakes.planReadBack(
                                                workload, change, key, this::takeValue)))
                .thenApply(isAnswered -> {
                    if (isAnswered) {
                        keys.noteReadBack(key);
                    }
                    return isAnswered;
                });
    }

    /// Plans the operations that show the state of a key, without knowing how it was changed.
    List<Operation> planReads(String key) {
        return planReads(key, workload.change(key, takeValue()));
    }

    /// Plans the operations that show the state of a key after this change. A queue has no read, so it gets a dequeue.
    List<Operation> planReads(String key, Operation change) {
        List<Operation> reads = Mistakes.planReadBack(workload, change, key, this::takeValue);
        return reads.isEmpty() ? workload.read(key).stream().toList() : reads;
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

    /// Returns a limit for [#tryNodes] that allows three attempts at each node.
    LongPredicate limitAttempts(LoadTime load) {
        return limitAttempts(3 * cluster.clientNodes().size(), load);
    }

    /// Returns a limit for [#tryNodes] that allows so many attempts in all.
    static LongPredicate limitAttempts(int attempts, LoadTime load) {
        int[] remaining = {attempts};
        return now -> remaining[0]-- == 0 || load.isOver();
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
