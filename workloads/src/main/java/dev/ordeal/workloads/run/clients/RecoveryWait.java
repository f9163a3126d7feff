package dev.ordeal.workloads.run.clients;

import static dev.ordeal.checker.history.Nanos.MILLI;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.Reach;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.control.OpenWaits;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Waits after a fault until a cluster answers again or a probe is done, and keeps account of the time that this takes from the load.
public final class RecoveryWait {
    /// The name of a [wait][#track] for the first answer after a strike.
    public static final String ANSWERS_AFTER_FAULT = "an answer after the fault";

    /// An answer is overdue after this time, unless the planned gap between the faults is longer.
    private static final long DUE_NANOS = 2_000 * MILLI;

    /// After an overdue answer, the cluster is left alone for as long as the answer took, up to this time.
    private static final long MAX_REST_NANOS = 10_000 * MILLI;

    /// The time between two operations while an answer is overdue.
    private static final long TRICKLE_NANOS = 200 * MILLI;

    /// The same during a long isolation.
    private static final long LIGHT_LOAD_NANOS = 1_000 * MILLI;

    /// The shortest time between two operations of a [thinned][#thinLoadWhile] load. Even a brief strike still meets some.
    private static final long THIN_LOAD_NANOS = 25 * MILLI;

    private static final long POLL_NANOS = 50 * MILLI;

    private final LongSupplier answers;
    private boolean awaitsOverdue;

    /// Null if nobody shows the progress of the run.
    private @Nullable OpenWaits waits;

    private boolean isSilent;
    private boolean isLoadLight;
    private BooleanSupplier isLoadThinned = () -> false;
    private long nextThinnedNanos = Long.MIN_VALUE;
    private CompletableFuture<Void> recovered = completedFuture(null);
    private long nextOperationNanos = Long.MIN_VALUE;
    private long lostNanos;

    /// The number of probes for which the strikes wait.
    private int delays;

    /// Completes when there is no such probe any more.
    private CompletableFuture<Void> undelayed = completedFuture(null);

    private long delayedSinceNanos;
    private long delayedNanos;
    private boolean awaitsAnswersBetweenStrikes;

    private RecoveryWait(LongSupplier answers, boolean awaitsOverdue) {
        this.answers = answers;
        this.awaitsOverdue = awaitsOverdue;
    }

    public static RecoveryWait of(Scenario scenario, Clients clients, OpenWaits waits) {
        boolean isDescribed = scenario.spec().workload().own().isPresent();
        RecoveryWait recovery =
                forFailover(() -> isDescribed ? clients.ok : clients.answeredChanges);
        recovery.waits = waits;
        return recovery;
    }

    /// Gives up when the answer is overdue.
    ///
    /// @param answers the number of operations that the cluster has answered so far
    public static RecoveryWait brief(LongSupplier answers) {
        return new RecoveryWait(answers, /* awaitsOverdue= */ false);
    }

    /// Waits as long as a slow failover takes.
    public static RecoveryWait forFailover(LongSupplier answers) {
        return new RecoveryWait(answers, /* awaitsOverdue= */ true);
    }

    /// Shows a wait of the load in the [progress line][OpenWaits#track], and returns its end.
    public <T> CompletableFuture<T> track(String what, long limitNanos, CompletableFuture<T> end) {
        return waits == null ? end : waits.track(what, limitNanos, end);
    }

    public long answers() {
        return answers.getAsLong();
    }

    public boolean awaitsOverdue() {
        return awaitsOverdue;
    }

    /// Whether a load that has exceeded its planned time by this much should go on, to make up for slow recoveries.
    public boolean needsMoreLoad(long exceededNanos) {
        return !recovered.isDone()
                || delays > 0
                || (lostNanos() > 0 && exceededNanos < lostNanos());
    }

    /// Whether to send an operation that is due. Nodes that are short of CPU never catch up with the full load, so they get less of it
    /// while an answer is overdue.
    public boolean admitsOperation(long nowNanos) {
        boolean isThrottled = isSilent || (delays > 0 && nowNanos - delayedSinceNanos > DUE_NANOS);
        if (isThrottled && nowNanos < nextOperationNanos) {
            return false;
        }
        if (nowNanos < nextThinnedNanos && isLoadThinned.getAsBoolean()) {
            return false;
        }
        nextThinnedNanos = nowNanos + THIN_LOAD_NANOS;
        nextOperationNanos = nowNanos + (isLoadLight ? LIGHT_LOAD_NANOS : TRICKLE_NANOS);
        return true;
    }

    /// Limits the load to 40 operations a second whenever a condition holds.
    public void thinLoadWhile(BooleanSupplier condition) {
        isLoadThinned = condition;
    }

    /// Lowers the load further while a probe delays the strikes for very long, or ends that.
    public void setLightLoad(boolean isLight) {
        isLoadLight = isLight;
    }

    /// The time that slow recoveries and probes have taken from the load so far.
    public long lostNanos() {
        return lostNanos + delayedNanos;
    }

    /// The part of that for which strikes have waited for probes that are over.
    public long delayedNanos() {
        return delayedNanos;
    }

    /// Returns for how long strikes have waited for probes until now, the current one included.
    public long measureDelayNanos(long nowNanos) {
        return delayedNanos + (delays > 0 ? nowNanos - delayedSinceNanos : 0);
    }

    /// Whether the strikes wait for a probe at the moment.
    public boolean isDelayed() {
        return delays > 0;
    }

    /// Complete unless an answer is overdue, the cluster is resting after one, or a probe delays the strikes.
    public CompletableFuture<Void> recovered() {
        return delays == 0 ? recovered : CompletableFuture.allOf(recovered, undelayed);
    }

    /// Keeps further strikes from beginning until a part of a probe is done, and makes up for that time at the end of the load.
    /// Completes with that part.
    public CompletableFuture<Void> delayStrikesUntil(CompletableFuture<Void> done, LoadTime load) {
        if (done.isDone()) {
            return done;
        }
        if (delays++ == 0) {
            undelayed = new CompletableFuture<>();
            delayedSinceNanos = load.nanos();
        }
        return done.whenComplete((result, failure) -> {
            if (--delays == 0) {
                delayedNanos += load.nanos() - delayedSinceNanos;
                CompletableFuture<Void> waiting = undelayed;
                // The strike that has waited for its probe goes first.
                var _ = load.scheduler().after(0, () -> waiting.complete(null));
            }
        });
    }

    /// From now on, strikes in simulated time wait for an answer after the previous one, too.
    public void awaitAnswersBetweenStrikes() {
        awaitsAnswersBetweenStrikes = true;
    }

    /// Waits for an answer after a strike in simulated time, if the system has shown that it recovers slowly.
    public CompletableFuture<Void> awaitIfSlow(LoadTime load) {
        return awaitsAnswersBetweenStrikes && recovered.isDone()
                ? await(load, 0)
                : completedFuture(null);
    }

    /// Waits until the cluster answers again after a fault.
    ///
    /// @param gapNanos the planned time until the next fault
    public CompletableFuture<Void> await(LoadTime load, long gapNanos) {
        long before = answers.getAsLong();
        long began = load.nanos();
        return answerAfter(before, load, began + Math.max(DUE_NANOS, gapNanos))
                .thenCompose(answered ->
                        answered || !awaitsOverdue
                                ? completedFuture(null)
                                : awaitOverdue(before, load, began));
    }

    /// Completes at the next answer, or when this time is over.
    public CompletableFuture<Void> awaitNextAnswer(LoadTime time) {
        return awaitAnswers(1, time);
    }

    /// Completes after this many further answers, or when this time is over.
    public CompletableFuture<Void> awaitAnswers(int count, LoadTime time) {
        return answerAfter(answers.getAsLong() + count - 1, time, Long.MAX_VALUE)
                .thenAccept(answered -> {});
    }

    private CompletableFuture<Void> awaitOverdue(
            long answersBefore, LoadTime load, long beganNanos) {
        isSilent = true;
        long untilNanos = beganNanos + Reach.FAILOVER_NANOS;
        recovered =
                track(
                                ANSWERS_AFTER_FAULT,
                                untilNanos - load.nanos(),
                                answerAfter(answersBefore, load, untilNanos))
                        .thenCompose(answered -> {
                            isSilent = false;
                            // A cluster that stays down must not keep the other faults from being
                            // tried.
                            awaitsOverdue = answered || load.isOver();
                            long waited = answered ? load.nanos() - beganNanos : 0;
                            long rest = Math.min(waited, MAX_REST_NANOS);
                            lostNanos += waited + rest;
                            return track(
                                    "the cluster to recover before the next fault",
                                    rest,
                                    load.waitFor(rest));
                        });
        return recovered;
    }

    private CompletableFuture<Boolean> answerAfter(
            long answersBefore, LoadTime load, long untilNanos) {
        boolean answered = answers.getAsLong() > answersBefore;
        return answered || load.nanos() >= untilNanos || load.isOver()
                ? completedFuture(answered)
                : load.waitFor(POLL_NANOS)
                        .thenCompose(later -> answerAfter(answersBefore, load, untilNanos));
    }
}
