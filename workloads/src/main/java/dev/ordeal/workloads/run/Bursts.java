package dev.ordeal.workloads.run;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.FaultPace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/// Lets a cluster that runs in real time recover wherever the plan leaves it [a gap for that][FaultPace#RECOVERY_GAP_NANOS]. The
/// strikes between two such gaps are a burst, mostly of one strike. A burst begins at its planned time, or later if the cluster has
/// not been answering for a while by then.
///
/// @param answers the number of operations that the cluster has answered so far
record Bursts(LoadTime load, LongSupplier answers, Striker striker) {
    private static final long MILLI = 1_000_000L;

    /// The longest wait for an answer, unless the planned gap is longer. A cluster that stays down must not keep the other faults from
    /// being tried.
    private static final long ANSWER_BOUND = 2_000 * MILLI;

    private static final long POLL_NANOS = 50 * MILLI;

    /// @param gapNanos the planned time without faults before it, which is longer after a restart
    private record Burst(long gapNanos, List<Strike> strikes) {
        /// How long the cluster answers before it begins, however late it is.
        long restNanos() {
            return Math.max(Strikes.REST_NANOS, gapNanos / 4);
        }
    }

    interface Striker {
        /// Completes when all of these strikes were lifted.
        ///
        /// @param originNanos the time of the scheduler from which their planned times count
        CompletableFuture<Void> strike(List<Strike> burst, long originNanos);
    }

    /// Completes when the last strike was lifted.
    CompletableFuture<Void> run(List<Strike> strikes, long loadStartNanos) {
        Iterator<Burst> bursts = split(strikes).iterator();
        return striker.strike(bursts.next().strikes, loadStartNanos)
                .thenCompose(lifted -> afterRecovery(bursts, loadStartNanos));
    }

    /// A strike whose nodes are known begins no burst: it repeats an earlier run, and must stay in step with the operations.
    private static List<Burst> split(List<Strike> strikes) {
        List<Burst> bursts = new ArrayList<>();
        bursts.add(new Burst(0, new ArrayList<>()));
        long end = 0;
        for (Strike strike :
                strikes.stream().sorted(Comparator.comparingLong(Strike::atNanos)).toList()) {
            long gap = strike.atNanos() - end;
            if (end > 0 && gap >= FaultPace.RECOVERY_GAP_NANOS && strike.course() == null) {
                bursts.add(new Burst(gap, new ArrayList<>()));
            }
            bursts.getLast().strikes.add(strike);
            end = Math.max(end, strike.endNanos());
        }
        return bursts;
    }

    private CompletableFuture<Void> afterRecovery(Iterator<Burst> bursts, long loadStartNanos) {
        if (load.isOver() || !bursts.hasNext()) {
            return completedFuture(null);
        }
        Burst burst = bursts.next();
        long deadline = load.nanos() + Math.max(ANSWER_BOUND, burst.gapNanos);
        return awaitAnswer(answers.getAsLong(), deadline)
                .thenCompose(answered -> {
                    long earliest = load.nanos() + burst.restNanos();
                    long origin = earliest - burst.strikes.getFirst().atNanos();
                    return striker.strike(burst.strikes, Math.max(loadStartNanos, origin));
                })
                .thenCompose(lifted -> afterRecovery(bursts, loadStartNanos));
    }

    private CompletableFuture<Void> awaitAnswer(long answersBefore, long untilNanos) {
        if (answers.getAsLong() > answersBefore || load.nanos() >= untilNanos || load.isOver()) {
            return completedFuture(null);
        }
        return load.waitFor(POLL_NANOS)
                .thenCompose(later -> awaitAnswer(answersBefore, untilNanos));
    }
}
