package dev.ordeal.workloads.run.episodes;

import static dev.ordeal.checker.history.Nanos.SECOND;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.workloads.run.control.LoadTime;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Notices a program that a fault has left in a busy loop. It may still do its work, but would make every later episode expensive.
final class IdleCalls {
    /// Workers have no port that tells when they are ready, and would still be starting during the first episode.
    private static final int WARM_UP_SECONDS = 5;

    /// A restarted worker is busy for a few seconds.
    private static final int PATIENCE_SECONDS = 15;

    /// A system is busy with so many times its usual calls, and this many on top.
    private static final int BUSY_FACTOR = 5;

    private static final int BUSY_MARGIN = 500;

    private final Cluster cluster;
    private final LoadTime load;
    private long usualPerSecond = Integer.MAX_VALUE;

    IdleCalls(Cluster cluster, LoadTime load) {
        this.cluster = cluster;
        this.load = load;
    }

    /// Waits before the first episode. The quietest second of that time is the usual one.
    CompletableFuture<Void> warmUp() {
        CompletableFuture<Void> earlier = completedFuture(null);
        for (int second = 0; second < WARM_UP_SECONDS; second++) {
            earlier =
                    earlier.thenCompose(over -> callsOfNextSecond())
                            .thenAccept(calls -> usualPerSecond = Math.min(usualPerSecond, calls));
        }
        return earlier;
    }

    /// Completes after the first second that is not busy, or else with the problem.
    CompletableFuture<Optional<String>> awaitRest() {
        return cluster.isExact() ? awaitRest(PATIENCE_SECONDS) : completedFuture(Optional.empty());
    }

    private CompletableFuture<Optional<String>> awaitRest(int secondsLeft) {
        return callsOfNextSecond()
                .thenCompose(calls -> {
                    if (calls <= BUSY_FACTOR * usualPerSecond + BUSY_MARGIN) {
                        return completedFuture(Optional.empty());
                    }
                    return secondsLeft > 1
                            ? awaitRest(secondsLeft - 1)
                            : completedFuture(
                                    Optional.of(
                                            "without any request, it makes %s system calls in a second instead of %s, so a program may be in a busy loop"
                                                    .formatted(calls, usualPerSecond)));
                });
    }

    private CompletableFuture<Long> callsOfNextSecond() {
        long before = cluster.systemCalls();
        return load.waitFor(SECOND).thenApply(later -> cluster.systemCalls() - before);
    }
}
