package dev.ordeal.workloads.run.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.run.clients.ClientSlot;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.run.recording.CallResult;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/// Sends the single operations with which a run examines and prepares its keys before the load.
final class SetupCalls {
    /// Followers may refuse requests, and a cluster that has just started may fail a few.
    private static final int ATTEMPTS = 12;

    /// How many keys [#forAll] works on at a time.
    private static final int AT_ONCE = 10;

    private final Clients clients;
    private final Recorder recorder;
    private final Polling polling;
    private final long patienceNanos;

    /// A completed operation, and who sent it.
    record Call(long process, NodeId node, Operation operation, CallResult result) {
        /// What the client saw; empty if the operation did not succeed.
        Optional<Result> seen() {
            return result.seenBy(operation);
        }

        boolean isRefused() {
            return result.completion() instanceof Completion.Refused;
        }

        /// Whether it changes its key, and may still take effect.
        boolean mayChangeLater() {
            return !operation.reads()
                    && !operation.f().equals(Operation.WATCH)
                    && result.completion() instanceof Completion.Unknown;
        }
    }

    /// The calls that were left out of the history although they [may still take effect][Call#mayChangeLater].
    private final List<Call> pendingChanges = new ArrayList<>();

    private boolean isHidden;

    SetupCalls(RunSpec spec, Clients clients, Recorder recorder, Polling polling) {
        this.clients = clients;
        this.recorder = recorder;
        this.polling = polling;
        patienceNanos = spec.cluster().healing().toNanos();
    }

    /// Runs the given steps without recording their operations in the history. Call it only while no operation is in flight.
    <T> CompletableFuture<T> outsideHistory(Supplier<CompletableFuture<T>> steps) {
        isHidden = true;
        recorder.stopRecordingOperations();
        return steps.get()
                .whenComplete((result, failure) -> {
                    isHidden = false;
                    recorder.resumeRecordingOperations();
                });
    }

    /// Adds a call to the history that was left out of it. It gets the current time, so its key must not have changed since.
    void recordLate(Call call) {
        recorder.invoke(call.process, call.operation, call.node.name(), Optional.empty());
        recorder.complete(call.process, call.operation, call.result, polling.scheduler().nanos());
    }

    /// Returns the changes outside the history that may still take effect, and forgets them.
    List<Call> takePendingChanges() {
        List<Call> taken = List.copyOf(pendingChanges);
        pendingChanges.clear();
        return taken;
    }

    /// Sends an operation once, through this client or the next free one. Completes with empty if none became free.
    CompletableFuture<Optional<Call>> send(Operation operation, int client) {
        return send(operation, () -> clients.free(client, operation));
    }

    /// Sends an operation once, through a client of this node.
    CompletableFuture<Optional<Call>> sendTo(NodeId node, Operation operation) {
        return clients.pool.hasClientOf(node)
                ? send(operation, () -> clients.pool.freeAt(node))
                : completedFuture(Optional.empty());
    }

    private CompletableFuture<Optional<Call>> send(
            Operation operation, Supplier<Optional<ClientSlot>> freeClient) {
        CompletableFuture<Optional<Call>> ended = new CompletableFuture<>();
        return polling.until(
                        polling.patience(patienceNanos),
                        () -> {
                            Optional<ClientSlot> free = freeClient.get();
                            free.ifPresent(slot -> begin(slot, operation, ended));
                            return free.isPresent();
                        })
                .thenCompose(hasBegun -> hasBegun ? ended : completedFuture(Optional.empty()));
    }

    private void begin(
            ClientSlot slot, Operation operation, CompletableFuture<Optional<Call>> ended) {
        long process = slot.process();
        NodeId node = slot.node();
        clients.send(
                slot,
                operation,
                result -> {
                    Call call = new Call(process, node, operation, result);
                    if (isHidden && call.mayChangeLater()) {
                        pendingChanges.add(call);
                    }
                    // The client is not done with this call yet, so the next one has to wait.
                    var _ = polling.scheduler().after(0, () -> ended.complete(Optional.of(call)));
                });
    }

    /// Sends an operation until it succeeds or is refused, each time through the next client. Completes with empty if it never was.
    ///
    /// @param operation is called for each attempt, so that a write can get a new value
    CompletableFuture<Optional<Call>> sendUntilAnswered(Supplier<Operation> operation, int client) {
        return sendUntilAnswered(operation, client, ATTEMPTS);
    }

    private CompletableFuture<Optional<Call>> sendUntilAnswered(
            Supplier<Operation> operation, int client, int attempts) {
        return send(operation.get(), client)
                .thenCompose(call -> {
                    if (call.isEmpty() || call.get().seen().isPresent() || call.get().isRefused()) {
                        return completedFuture(call);
                    }
                    return attempts == 1
                            ? completedFuture(Optional.empty())
                            : polling.pause()
                                    .thenCompose(later ->
                                            sendUntilAnswered(operation, client + 1, attempts - 1));
                });
    }

    /// Runs `step` for all elements, a few at a time, and completes with whether it was successful for each.
    static <T> CompletableFuture<Boolean> forAll(
            List<T> elements, Function<T, CompletableFuture<Boolean>> step) {
        CompletableFuture<Boolean> all = completedFuture(true);
        for (int lane = 0; lane < AT_ONCE; lane++) {
            all = all.thenCombine(inTurn(lane, elements, step), Boolean::logicalAnd);
        }
        return all;
    }

    private static <T> CompletableFuture<Boolean> inTurn(
            int lane, List<T> elements, Function<T, CompletableFuture<Boolean>> step) {
        CompletableFuture<Boolean> done = completedFuture(true);
        for (int i = lane; i < elements.size(); i += AT_ONCE) {
            T element = elements.get(i);
            done =
                    done.thenCompose(
                            succeeded -> succeeded ? step.apply(element) : completedFuture(false));
        }
        return done;
    }
}
