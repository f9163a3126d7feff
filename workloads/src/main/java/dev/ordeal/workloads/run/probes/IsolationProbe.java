package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.clients.ClientPool;
import dev.ordeal.workloads.run.control.LoadTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Probes a node that is cut off or paused, with two keys that already have a value:
///
/// ```
///                     first round                                   late round          healed
/// the isolated node   change A ·························· read B    read B, change B
/// the other nodes     read A until one serves, change B                                 read A, read B
/// ```
///
/// A read at the isolated node shows whether it answers from its own state. The other reads show a change that was acknowledged and
/// then lost. The first round meets a leader that has not noticed yet, and the late round a node that has. A paused node gets only
/// the reads, right before it resumes.
final class IsolationProbe {
    /// A node that is cut off gets this long to answer. The judge needs a little less.
    static final long ANSWER_NANOS = 600_000_000L;

    /// The time in which a request reaches the socket of a paused node.
    private static final long DELIVERY_NANOS = 100_000_000L;

    private static final long MIN_INTERVAL_NANOS = 50_000_000L;
    private static final long MAX_INTERVAL_NANOS = 1_000_000_000L;

    private final ProbeCalls calls;
    private final ProbeKeys keys;
    private final NodeId isolated;
    private final List<NodeId> others;
    private final boolean isPaused;
    private final long intervalNanos;

    /// Ends with the strike.
    private final LoadTime time;

    private final long beganNanos;

    /// Completes with the change that another node has acknowledged.
    final CompletableFuture<Operation> othersWrote = new CompletableFuture<>();

    /// Completes when the isolated node has had its chance to answer the first round.
    final CompletableFuture<Void> firstRound = new CompletableFuture<>();

    /// Completes when the isolated node has had its chance to answer the late round.
    final CompletableFuture<Void> lateRound = new CompletableFuture<>();

    /// The changes that have gone to the isolated node.
    private final List<Operation> isolatedChanges = new ArrayList<>();

    private int openChanges;

    /// @param timeoutNanos how long a client waits for an answer
    IsolationProbe(
            ProbeCalls calls,
            ProbeKeys keys,
            NodeId isolated,
            List<NodeId> others,
            boolean isPaused,
            long timeoutNanos,
            LoadTime time) {
        this.calls = calls;
        this.keys = keys;
        this.isolated = isolated;
        this.others = others;
        this.isPaused = isPaused;
        this.time = time;
        this.beganNanos = time.nanos();
        // A follower may forward each request to the isolated leader, and so keep its client
        // waiting. At this pace one is free again when the last is used.
        this.intervalNanos =
                Math.clamp(
                        timeoutNanos / ((long) ClientPool.PROBE_CLIENTS * others.size()),
                        MIN_INTERVAL_NANOS,
                        MAX_INTERVAL_NANOS);
    }

    /// @param lateNanos the time from now at which the late round is due
    void begin(long lateNanos) {
        CompletableFuture<Void> first =
                isPaused ? othersWrote.thenAccept(written -> {}) : runFirstRound();
        var unused = first.thenAccept(firstRound::complete);
        unused =
                CompletableFuture.allOf(first, time.waitFor(lateNanos))
                        .thenCompose(due ->
                                isPaused || time.isOver() ? completedFuture(null) : runLateRound())
                        .thenAccept(lateRound::complete);
        askOthers(0);
    }

    private CompletableFuture<Void> runFirstRound() {
        CompletableFuture<Void> changed = changeAtIsolatedNode(keys.first());
        return othersWrote.thenCompose(this::readAtIsolatedNode).runAfterBoth(changed, () -> {});
    }

    private CompletableFuture<Void> runLateRound() {
        return readAtIsolatedNode(othersWrote.join())
                .runAfterBoth(changeAtIsolatedNode(keys.second()), () -> {});
    }

    private CompletableFuture<Void> changeAtIsolatedNode(String key) {
        Operation change = calls.newChange(key);
        isolatedChanges.add(change);
        calls.keys.requireFinalRead(change);
        return sendToIsolatedNode(change, MAX_INTERVAL_NANOS);
    }

    private CompletableFuture<Void> readAtIsolatedNode(Operation change) {
        return calls.readAfter(change)
                .map(read -> sendToIsolatedNode(read, ANSWER_NANOS))
                .orElseGet(() -> completedFuture(null));
    }

    /// Completes when the node has failed the request, or this time is over. After a success the strike goes on, so that the record
    /// shows that the answer came during it.
    private CompletableFuture<Void> sendToIsolatedNode(Operation operation, long patienceNanos) {
        CompletableFuture<Void> over = time.waitFor(patienceNanos);
        return calls.send(isolated, operation)
                .thenCompose(completion ->
                        completion instanceof Completion.Ok ? over : completedFuture(null))
                .runAfterEither(over, () -> {});
    }

    /// Asks the other nodes in turn until one has acknowledged a change. It asks with reads where it can, because a change without an
    /// answer may take effect at any later time, which makes the check slower and weaker.
    private void askOthers(int turn) {
        if (othersWrote.isDone() || time.isOver()) {
            return;
        }
        NodeId node = others.get(turn % others.size());
        Optional<Operation> read =
                calls.readAfter(
                        isolatedChanges.isEmpty()
                                ? keys.firstChange()
                                : isolatedChanges.getFirst());
        if (read.isEmpty()) {
            sendChange(node);
        } else {
            calls.sendNow(node, read.get())
                    .ifPresent(ended -> {
                        var unused =
                                ended.thenAccept(completion -> {
                                    if (completion instanceof Completion.Ok) {
                                        sendChange(node);
                                    }
                                });
                    });
        }
        long slowedNanos = Math.min((time.nanos() - beganNanos) / 20, MAX_INTERVAL_NANOS);
        var unused =
                time.waitFor(Math.max(intervalNanos, slowedNanos))
                        .thenRun(() -> askOthers(turn + 1));
    }

    private void sendChange(NodeId node) {
        if (othersWrote.isDone() || time.isOver() || openChanges >= others.size()) {
            return;
        }
        Operation change = calls.newChange(keys.second());
        calls.sendNow(node, change)
                .ifPresent(ended -> {
                    openChanges++;
                    var unused =
                            ended.thenAccept(completion -> {
                                openChanges--;
                                if (completion instanceof Completion.Ok) {
                                    calls.keys.noteProbed(change);
                                    othersWrote.complete(change);
                                }
                            });
                });
    }

    /// Sends the reads that wait at a paused node until it resumes. It sends several, because they race with the messages of the other
    /// nodes. Call it right before the fault is lifted.
    CompletableFuture<Void> queueReads() {
        Optional<Operation> read =
                Optional.ofNullable(othersWrote.getNow(null)).flatMap(calls::readAfter);
        if (!isPaused || read.isEmpty()) {
            return completedFuture(null);
        }
        for (int client = 0; client < ClientPool.PROBE_CLIENTS; client++) {
            var unused = calls.sendNow(isolated, read.get());
        }
        return time.waitFor(DELIVERY_NANOS);
    }

    /// The changes whose keys must be read after healing.
    List<Operation> changesToReadBack() {
        return List.copyOf(isolatedChanges);
    }
}
