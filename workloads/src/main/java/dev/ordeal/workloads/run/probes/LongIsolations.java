package dev.ordeal.workloads.run.probes;

import static dev.ordeal.checker.history.Nanos.SECOND;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.workloads.plan.HardestCasePlan;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Keeps a few nodes cut off for up to a minute, because many systems fall back to answering alone only after 5 to 30 s. The first
/// held cut for each role goes on after its late round:
///
/// ```
/// 0            1 to 3 s     8 s            60 s, or when the budget is used up
/// first round  late round   further round  last round
/// ```
///
/// The round in between meets a node that answers alone for a while, and then gives up. Only simulated runs can afford all this.
final class LongIsolations {
    private static final long FURTHER_ROUND_NANOS = 8 * SECOND;

    /// The system calls of all programs that one long isolation may take. Unlike CPU time, their number is the same in each run.
    /// A short run gets fewer, because the isolations would otherwise take most of its CPU time.
    private static final long SYSTEM_CALLS_PER_SECOND_OF_LOAD = 2_000;

    private static final long MIN_SYSTEM_CALLS = 30_000;
    private static final long MAX_SYSTEM_CALLS = 60_000;

    private final Cluster cluster;
    private final RecoveryWait recovery;
    private final boolean areAllowed;
    private final long systemCalls;
    private final Set<String> testedRoles = new HashSet<>();

    LongIsolations(Cluster cluster, RecoveryWait recovery, boolean areAllowed, Duration loadTime) {
        this.cluster = cluster;
        this.recovery = recovery;
        this.areAllowed = areAllowed;
        this.systemCalls =
                Math.clamp(
                        SYSTEM_CALLS_PER_SECOND_OF_LOAD * loadTime.toSeconds(),
                        MIN_SYSTEM_CALLS,
                        MAX_SYSTEM_CALLS);
    }

    /// Whether the next cut of nodes with this role is to be a long one.
    boolean isDue(String role) {
        return areAllowed
                && testedRoles.size() < HardestCasePlan.MAX_LONG_ISOLATIONS
                && !testedRoles.contains(role);
    }

    /// Sends the remaining rounds of a probe, under a light load. Completes with whether all their requests were sent.
    ///
    /// @param time ends with the strike
    CompletableFuture<Boolean> run(
            String role, IsolationProbe probe, long inForceNanos, LoadTime time) {
        long callLimit = cluster.systemCalls() + systemCalls;
        long lastNanos = inForceNanos + HardestCasePlan.LONG_ISOLATION_NANOS;
        // After a slow failover, the late round has come later than the further one would.
        long furtherNanos =
                inForceNanos + Math.max(FURTHER_ROUND_NANOS, 2 * (time.nanos() - inForceNanos));
        recovery.setLightLoad(true);
        CompletableFuture<Boolean> done =
                waitUntil(Math.min(furtherNanos, lastNanos), callLimit, time)
                        .thenCompose(due -> probe.runNextRound())
                        .thenCompose(isSent ->
                                isSent
                                                && time.nanos() < lastNanos
                                                && cluster.systemCalls() < callLimit
                                        ? waitUntil(lastNanos, callLimit, time)
                                                .thenCompose(due -> probe.runNextRound())
                                        : completedFuture(isSent))
                        .thenApply(isSent -> {
                            recovery.setLightLoad(false);
                            if (isSent) {
                                testedRoles.add(role);
                            }
                            return isSent;
                        });
        return recovery.track("the end of a long isolation", lastNanos - time.nanos(), done);
    }

    /// Waits until this time, or until the programs have made so many system calls.
    private CompletableFuture<Void> waitUntil(long nanos, long callLimit, LoadTime time) {
        if (time.isOver() || time.nanos() >= nanos || cluster.systemCalls() >= callLimit) {
            return completedFuture(null);
        }
        return time.waitUntil(Math.min(nanos, time.nanos() + SECOND))
                .thenCompose(later -> waitUntil(nanos, callLimit, time));
    }
}
