package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.Reach;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Runs the probes of strikes one at a time. Each takes the prepared keys, reads its changes back after healing, and prepares the
/// keys for the next one.
final class ProbeTurns {
    private final ProbeCalls calls;
    private final RecoveryWait recovery;
    private final LoadTime load;
    private final boolean isRealTime;

    /// The keys for the next probe. They are prepared when the previous probe has ended.
    private CompletableFuture<Optional<ProbeKeys>> nextKeys = completedFuture(Optional.empty());

    /// Completes when the current probe has ended, with its reads after healing.
    private CompletableFuture<Void> current = completedFuture(null);

    ProbeTurns(ProbeCalls calls, RecoveryWait recovery, LoadTime load, boolean isRealTime) {
        this.calls = calls;
        this.recovery = recovery;
        this.load = load;
        this.isRealTime = isRealTime;
    }

    /// Prepares the keys of the first probe, within this time.
    CompletableFuture<Void> prepareFirstKeys(long limitNanos) {
        prepareKeys(calls.polling.patience(limitNanos));
        return nextKeys.thenAccept(keys -> {});
    }

    private void prepareKeys(LongPredicate isOver) {
        nextKeys = ProbeKeys.prepare(calls, isOver.or(now -> load.isOver()));
    }

    /// Whether a probe could begin without waiting.
    boolean isFree() {
        return current.isDone() && nextKeys.isDone();
    }

    /// Delays the strikes until the current probe has ended, and the next keys are prepared.
    CompletableFuture<Void> awaitFree() {
        return recovery.delayStrikesUntil(awaitKeys(current).thenAccept(keys -> {}), load);
    }

    /// Completes with the keys that are prepared when this probe has ended.
    private CompletableFuture<Optional<ProbeKeys>> awaitKeys(CompletableFuture<Void> probe) {
        return probe.isDone()
                ? nextKeys
                : probe.runAfterEither(load.waitFor(Reach.FAILOVER_NANOS), () -> {})
                        .thenCompose(free -> nextKeys);
    }

    /// Begins the turn of a probe, which follows the current one.
    ///
    /// @param awaitsFailover whether its strike lasts until the other nodes have taken over
    Turn begin(boolean isHeld, boolean awaitsFailover) {
        Turn turn = new Turn(isHeld, awaitsFailover, current);
        current = turn.ended;
        return turn;
    }

    /// The time of one probe, from before its strike until its changes were read back.
    final class Turn {
        final boolean isHeld;
        final boolean awaitsFailover;
        private final CompletableFuture<Void> previous;
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private @Nullable ProbeKeys keys;

        private Turn(boolean isHeld, boolean awaitsFailover, CompletableFuture<Void> previous) {
            this.isHeld = isHeld;
            this.awaitsFailover = awaitsFailover;
            this.previous = previous;
        }

        /// Empty until the keys are taken, and if the cluster did not answer before the strike.
        Optional<ProbeKeys> keys() {
            return Optional.ofNullable(keys);
        }

        CompletableFuture<Void> takeKeys() {
            CompletableFuture<Void> taken =
                    awaitKeys(previous).thenAccept(prepared -> keys = prepared.orElse(null));
            return recovery.delayStrikesUntil(taken, load);
        }

        /// Reads the keys of these changes, which also waits for the cluster to recover. In real time the strikes do that by themselves.
        CompletableFuture<Void> finish(List<Operation> changes) {
            LongPredicate isOver =
                    calls.polling.patience(Reach.FAILOVER_NANOS).or(now -> load.isOver());
            CompletableFuture<Void> recovered =
                    ProbeCalls.allInTurn(
                                    changes,
                                    change -> readBack(change, isOver).thenApply(read -> true))
                            .thenCompose(read -> {
                                prepareKeys(isOver);
                                ended.complete(null);
                                return nextKeys;
                            })
                            .thenAccept(prepared -> {});
            return awaitsFailover && !isRealTime
                    ? recovery.delayStrikesUntil(recovered, load)
                    : completedFuture(null);
        }

        private CompletableFuture<Void> readBack(Operation change, LongPredicate isOver) {
            calls.keys.requireFinalRead(change);
            Optional<Operation> read = calls.readAfter(change);
            if (read.isEmpty() && calls.workload.read(change.requiredKey()).isPresent()) {
                // A queue is read at the end. A dequeue without an answer would excuse a loss.
                return completedFuture(null);
            }
            return calls.tryNodes(
                            isOver,
                            node ->
                                    calls.sendAll(
                                            node,
                                            List.of(
                                                    read.orElseGet(() ->
                                                            calls.newChange(
                                                                    change.requiredKey())))))
                    .thenAccept(answered -> {
                        if (answered) {
                            calls.keys.noteReadBack(change);
                        }
                    });
        }
    }
}
