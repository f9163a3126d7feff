package dev.ordeal.workloads.run.strikes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/// Runs the strikes of a plan that [ends its faults at the failover][dev.ordeal.nemesis.cluster.Timing#endsFaultsAtFailover]: one after
/// the other, each until the other nodes have served for a moment. Its planned length is only a limit.
///
/// @param factory makes the [Strikes] for one strike, which is lifted when the future completes
record StrikesUntilFailover(
        LoadTime load,
        RecoveryWait answers,
        BiFunction<Strike, CompletableFuture<Void>, Strikes> factory) {
    /// An earlier answer may be to a request that was under way before the fault.
    private static final long IN_FLIGHT_NANOS = 100_000_000L;

    /// A fault stays for this long after the failover, or for an eighth of the failover's time if that is more.
    private static final long MIN_SERVING_NANOS = 500_000_000L;

    /// The time in which the struck node rejoins.
    private static final long REST_NANOS = 1_500_000_000L;

    /// Call it when the load begins. Completes after the rest that follows the last strike.
    CompletableFuture<Void> run(List<Strike> strikes) {
        long originNanos = load.nanos();
        CompletableFuture<Void> rested = completedFuture(null);
        for (Strike strike : strikes) {
            rested =
                    rested.thenCompose(due -> runStrike(strike, originNanos))
                            .thenCompose(lifted -> load.waitFor(REST_NANOS));
        }
        return rested;
    }

    private CompletableFuture<Void> runStrike(Strike planned, long originNanos) {
        Strike strike =
                planned.beginningAt(Math.max(planned.atNanos(), load.nanos() - originNanos));
        CompletableFuture<Void> over = load.over().copy();
        Strikes running = factory.apply(strike, over);
        LoadTime ofStrike = new LoadTime(load.scheduler(), over);
        var unused =
                running.firstInForce
                        .thenCompose(inForce -> awaitFailover(ofStrike))
                        .thenAccept(over::complete);
        return running.run(answers, originNanos).thenRun(() -> over.complete(null));
    }

    private CompletableFuture<Void> awaitFailover(LoadTime time) {
        long beganNanos = time.nanos();
        return time.waitFor(IN_FLIGHT_NANOS)
                .thenCompose(later -> answers.awaitNextAnswer(time))
                .thenCompose(answered ->
                        time.waitFor(Math.max(MIN_SERVING_NANOS, (time.nanos() - beganNanos) / 8)));
    }
}
