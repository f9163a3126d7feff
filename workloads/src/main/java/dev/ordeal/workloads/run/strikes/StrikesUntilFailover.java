package dev.ordeal.workloads.run.strikes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/// Runs the strikes of a plan that [ends its faults at the failover][dev.ordeal.nemesis.cluster.Timing#endsFaultsAtFailover]: one after
/// the other, each until the other nodes have served for a moment. Its planned length is only a limit.
///
/// A strike *encloses* those that are planned to begin a moment after it, and before its end. It stays in force until these are over, and
/// the other nodes have served again. Strikes with the same planned time follow one another.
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

    /// An enclosed strike is planned to begin less than this after the one that encloses it.
    private static final long MAX_ENCLOSED_DELAY_NANOS = 100_000_000L;

    /// Call it when the load begins. Completes after the rest that follows the last strike.
    CompletableFuture<Void> run(List<Strike> strikes) {
        return runInTurn(strikes, load.nanos());
    }

    private CompletableFuture<Void> runInTurn(List<Strike> strikes, long originNanos) {
        if (strikes.isEmpty()) {
            return completedFuture(null);
        }
        Strike first = strikes.getFirst();
        List<Strike> later = strikes.subList(1, strikes.size());
        List<Strike> enclosed = later.stream().takeWhile(next -> encloses(first, next)).toList();
        List<Strike> following = later.subList(enclosed.size(), later.size());
        return runStrike(first, enclosed, originNanos)
                .thenCompose(lifted -> load.waitFor(REST_NANOS))
                .thenCompose(rested -> runInTurn(following, originNanos));
    }

    private static boolean encloses(Strike outer, Strike inner) {
        long delayNanos = inner.atNanos() - outer.atNanos();
        return 0 < delayNanos
                && delayNanos < Math.min(outer.durationNanos(), MAX_ENCLOSED_DELAY_NANOS);
    }

    private CompletableFuture<Void> runStrike(
            Strike planned, List<Strike> enclosed, long originNanos) {
        Strike strike =
                planned.beginningAt(Math.max(planned.atNanos(), load.nanos() - originNanos));
        CompletableFuture<Void> over = load.over().copy();
        Strikes running = factory.apply(strike, over);
        LoadTime ofStrike = new LoadTime(load.scheduler(), over);
        CompletableFuture<Void> served =
                running.firstInForce
                        .thenCompose(inForce -> awaitFailover(ofStrike))
                        .thenCompose(failedOver ->
                                enclosed.isEmpty()
                                        ? completedFuture(null)
                                        : runEnclosed(
                                                enclosed,
                                                () -> running.wasEffective(strike),
                                                ofStrike,
                                                originNanos));
        var _ = served.thenAccept(over::complete);
        return running.run(answers, originNanos)
                .thenRun(() -> over.complete(null))
                .thenCompose(
                        lifted -> running.firstInForce.isDone() ? served : completedFuture(null));
    }

    /// Runs the enclosed strikes after a rest, and waits for service after them. They are left out if the enclosing strike has had no
    /// effect, because they might then take a majority away.
    private CompletableFuture<Void> runEnclosed(
            List<Strike> strikes, BooleanSupplier isEffective, LoadTime time, long originNanos) {
        return time.waitFor(REST_NANOS)
                .thenCompose(rested ->
                        time.isOver() || !isEffective.getAsBoolean()
                                ? completedFuture(null)
                                : runInTurn(strikes, originNanos)
                                        .thenCompose(lifted -> awaitFailover(time)));
    }

    private CompletableFuture<Void> awaitFailover(LoadTime time) {
        long beganNanos = time.nanos();
        return time.waitFor(IN_FLIGHT_NANOS)
                .thenCompose(later -> answers.awaitNextAnswer(time))
                .thenCompose(answered ->
                        time.waitFor(Math.max(MIN_SERVING_NANOS, (time.nanos() - beganNanos) / 8)));
    }
}
