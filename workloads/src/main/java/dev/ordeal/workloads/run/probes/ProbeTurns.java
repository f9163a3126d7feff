package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.ProbeEvents;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.ProbePlan;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Runs the probes of strikes one at a time. Each takes prepared keys, and reads its changes back after healing. Fresh keys are
/// prepared as soon as the previous probe has ended. Keys of the load are only borrowed right before a held strike.
final class ProbeTurns {
    private final ProbeCalls calls;
    private final Recorder recorder;
    private final RecoveryWait recovery;
    private final LoadTime load;
    private final boolean isRealTime;

    /// The rounds for the next probe, if it has fresh keys.
    private CompletableFuture<Optional<PreparedRounds>> nextRounds =
            completedFuture(Optional.empty());

    /// Completes when the current probe has ended, with its reads after healing.
    private CompletableFuture<Void> current = completedFuture(null);

    ProbeTurns(
            ProbeCalls calls,
            Recorder recorder,
            RecoveryWait recovery,
            LoadTime load,
            boolean isRealTime) {
        this.calls = calls;
        this.recorder = recorder;
        this.recovery = recovery;
        this.load = load;
        this.isRealTime = isRealTime;
    }

    /// Prepares the keys of the first probe, within this time.
    CompletableFuture<Void> prepareFirstKeys(long limitNanos) {
        prepareFreshKeys(calls.polling.patience(limitNanos));
        return nextRounds.thenAccept(rounds -> {});
    }

    private void prepareFreshKeys(LongPredicate isOver) {
        if (calls.keys.hasFreshProbeKeys()) {
            nextRounds = PreparedRounds.prepare(calls, isOver.or(now -> load.isOver()));
        }
    }

    private LongPredicate newRecoveryLimit() {
        return calls.polling.patience(Reach.FAILOVER_NANOS).or(now -> load.isOver());
    }

    /// Whether a probe could begin without waiting.
    boolean isFree() {
        return calls.keys.hasFreshProbeKeys() && current.isDone() && nextRounds.isDone();
    }

    /// Delays the strikes until the current probe has ended, and the next keys are prepared.
    CompletableFuture<Void> awaitFree() {
        CompletableFuture<Void> prepared = awaitRounds(current).thenAccept(rounds -> {});
        return recovery.delayStrikesUntil(
                recovery.track("answers before the next fault", Reach.FAILOVER_NANOS, prepared),
                load);
    }

    /// Completes with the rounds that are prepared when this probe has ended.
    private CompletableFuture<Optional<PreparedRounds>> awaitRounds(CompletableFuture<Void> probe) {
        return probe.isDone()
                ? nextRounds
                : probe.runAfterEither(load.waitFor(Reach.FAILOVER_NANOS), () -> {})
                        .thenCompose(free -> nextRounds);
    }

    /// Begins the turn of a strike's probe, which follows the current one.
    Turn begin(Strike strike, ProbePlan plan) {
        Turn turn = new Turn(strike, plan, current);
        current = turn.ended;
        return turn;
    }

    /// The time of one probe, from before its strike until its changes were read back.
    final class Turn {
        final Strike strike;
        final boolean isHeld;

        /// Whether its strike lasts until the other nodes have taken over, and the isolated node has answered.
        final boolean awaitsFailover;

        /// Whether this probe counts towards the opportunities in the verdict. The probe of a strike that is not held may end before a
        /// delayed mistake shows, so it counts only with `--pace`, under which no strike is prolonged.
        final boolean counts;

        private final CompletableFuture<Void> previous;
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private @Nullable PreparedRounds rounds;

        private Turn(Strike strike, ProbePlan plan, CompletableFuture<Void> previous) {
            this.strike = strike;
            this.isHeld = plan.holds(strike);
            this.awaitsFailover = isHeld && plan.awaitsFailover();
            this.counts = isHeld || !plan.awaitsFailover();
            this.previous = previous;
        }

        /// Empty until the rounds are taken, and if the cluster did not answer before the strike.
        Optional<PreparedRounds> rounds() {
            return Optional.ofNullable(rounds);
        }

        CompletableFuture<Void> takeRounds() {
            CompletableFuture<Void> taken =
                    awaitRounds(previous)
                            .thenCompose(prepared ->
                                    calls.keys.hasFreshProbeKeys()
                                            ? completedFuture(prepared)
                                            : PreparedRounds.prepare(calls, newRecoveryLimit()))
                            .thenAccept(prepared -> rounds = prepared.orElse(null));
            return recovery.delayStrikesUntil(taken, load);
        }

        /// Records that the probe begins to send each kind of operation to a node that is cut off.
        void recordRound() {
            if (counts) {
                recorder.annotate(now -> ProbeEvents.beginsRound(now, strike.id()));
            }
        }

        /// Records that the probe has sent all its requests, and that none is open.
        void recordIfFinished(boolean isFinished) {
            if (isFinished && counts) {
                recorder.annotate(now -> ProbeEvents.finished(now, strike.id()));
            }
        }

        /// Reads the keys of these changes, which also waits for the cluster to recover. In real time the strikes do that by themselves.
        CompletableFuture<Void> finish(List<Operation> changes) {
            calls.keys.borrowed.pauseLoad(false);
            LongPredicate isOver = newRecoveryLimit();
            CompletableFuture<Void> recovered =
                    calls.readBack(changes, isOver)
                            .thenCompose(read -> {
                                calls.keys.borrowed.release();
                                prepareFreshKeys(isOver);
                                ended.complete(null);
                                return nextRounds;
                            })
                            .thenAccept(prepared -> {});
            return awaitsFailover && !isRealTime
                    ? recovery.delayStrikesUntil(
                            recovery.track(
                                    "the reads after the fault", Reach.FAILOVER_NANOS, recovered),
                            load)
                    : completedFuture(null);
        }
    }
}
