package dev.ordeal.workloads.run.clients;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.events.RepeatedRequest;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Connection;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A client that a probe adds to the run, to send a few changes and then repeat the last one. Nothing else ever uses its session, so
/// that change stays its latest request, however late a copy arrives.
public final class RetryClient implements AutoCloseable {
    private final Clients clients;
    private final Cluster cluster;
    private final Recorder recorder;
    private final ClientSlot slot;
    private final long process;

    /// The latest change as it was sent, and its number. The number is null if the system has none for it.
    private @Nullable Operation latest;

    private @Nullable OperationId latestId;

    public RetryClient(Clients clients, Cluster cluster, Recorder recorder, NodeId node) {
        this.clients = clients;
        this.cluster = cluster;
        this.recorder = recorder;
        this.slot = clients.pool.addClient(node);
        this.process = slot.process();
        cluster.sessions().ifPresent(sessions -> sessions.addClient(process));
    }

    /// Sends a change, and completes with its outcome. After one that has not succeeded, the client must not send another.
    public CompletableFuture<Completion> send(Operation change) {
        if (clients.isClosed()) {
            return completedFuture(new Completion.Failed("not sent"));
        }
        Optional<OperationId> ofSession =
                cluster.sessions().flatMap(sessions -> sessions.identifyNextRequest(process));
        CompletableFuture<Completion> ended = new CompletableFuture<>();
        clients.begin(
                slot,
                change,
                completion -> {
                    // The client is not done with this call yet, so the next one has to wait.
                    var _ = cluster.scheduler().after(0, () -> ended.complete(completion));
                });
        Optional<Clients.Call> call = clients.findOpenCall(slot);
        latest = call.map(open -> clients.pad(open.operation())).orElse(null);
        latestId = call.flatMap(Clients.Call::id).or(() -> ofSession).orElse(null);
        return ended;
    }

    /// Sends a change and at once copies of it, like a client that has stopped waiting for the answer. Completes with a success if any of
    /// them had one.
    ///
    /// @param beforeEachCopy may send requests of other clients
    public CompletableFuture<Completion> sendWithCopies(
            Operation change, int copies, Runnable beforeEachCopy) {
        CompletableFuture<Optional<Completion>> copy = new CompletableFuture<>();
        clients.retries.expectCopyOfNextCall(slot, copy);
        CompletableFuture<Completion> sent = send(change);
        List<CompletableFuture<Optional<Completion>>> answers = new ArrayList<>();
        for (int i = 0; i < copies; i++) {
            beforeEachCopy.run();
            answers.add(repeatAt(slot.node()));
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenRun(() ->
                        copy.complete(
                                answers.stream()
                                        .flatMap(answer -> answer.join().stream())
                                        .filter(Completion.Ok.class::isInstance)
                                        .findFirst()))
                .thenCompose(answered -> sent);
    }

    /// Sends the latest change again under its number, and completes with the answer; empty if it could not be sent.
    public CompletableFuture<Optional<Completion>> repeatAt(NodeId node) {
        if (latest == null || latestId == null || clients.isClosed()) {
            return completedFuture(Optional.empty());
        }
        CompletableFuture<Optional<Completion>> ended = new CompletableFuture<>();
        boolean isBegun =
                clients.retries.sendCopy(
                        latest,
                        latestId,
                        process,
                        node,
                        answer -> ended.complete(record(node, answer)));
        return isBegun ? ended : completedFuture(Optional.empty());
    }

    private Optional<Completion> record(NodeId node, Completion answer) {
        if (answer.equals(Connection.NOT_REPEATED) || clients.isClosed()) {
            return Optional.empty();
        }
        String words =
                switch (answer) {
                    case Completion.Ok _ -> "done";
                    case Completion.Refused _ -> "refused";
                    case Completion.Failed(String why) -> why;
                    case Completion.Unknown(String why) -> why;
                };
        recorder.annotate(new RepeatedRequest(process, node.name(), words)::toEvent);
        return Optional.of(answer);
    }

    public NodeId node() {
        return slot.node();
    }

    public long process() {
        return process;
    }

    /// Closes its own connection. Copies have others, so it can still repeat its latest change.
    @Override
    public void close() {
        slot.close();
    }
}
