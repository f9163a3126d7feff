package dev.ordeal.workloads.run.strikes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Lets a cluster that runs in real time recover wherever the plan leaves it [a gap for that][FaultPace#RECOVERY_GAP_NANOS]. The
/// strikes between two such gaps are a burst, mostly of one strike. A burst begins at its planned time, or later if the cluster has
/// not been answering for a while by then.
record Bursts(LoadTime load, RecoveryWait recovery, Striker striker) {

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
        boolean awaitsLastRecovery =
                recovery.awaitsOverdue()
                        && strikes.stream().anyMatch(strike -> strike.course() == null);
        Iterator<Burst> bursts = split(strikes).iterator();
        return striker.strike(bursts.next().strikes, loadStartNanos)
                .thenCompose(lifted -> runAfterRecovery(bursts, loadStartNanos))
                .thenCompose(lifted ->
                        awaitsLastRecovery ? recovery.await(load, 0) : completedFuture(null));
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

    private CompletableFuture<Void> runAfterRecovery(Iterator<Burst> bursts, long loadStartNanos) {
        if (load.isOver() || !bursts.hasNext()) {
            return completedFuture(null);
        }
        Burst burst = bursts.next();
        return recovery.await(load, burst.gapNanos)
                .thenCompose(answered -> {
                    long earliest = load.nanos() + burst.restNanos();
                    long origin = earliest - burst.strikes.getFirst().atNanos();
                    return striker.strike(burst.strikes, Math.max(loadStartNanos, origin));
                })
                .thenCompose(lifted -> runAfterRecovery(bursts, loadStartNanos));
    }
}
