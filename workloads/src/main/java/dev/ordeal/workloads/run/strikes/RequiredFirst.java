package dev.ordeal.workloads.run.strikes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.Reach;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.RequiredStrikes;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Keeps the [RequiredStrikes] ahead of the optional ones while a run is late, and drops the optional ones when `--time` is up. It
/// also says how long the load must go on for the required ones.
///
/// In simulated time, the clock of `--time` stands still while a probe holds the strikes back. Such a wait costs little there, and
/// may be longer than the whole load, which would leave no time for any random strike.
public final class RequiredFirst implements StrikeOrder {
    /// A required strike that the load still waits for.
    ///
    /// @param lifted completes when it was lifted or skipped
    /// @param observed completes when the clients have had the time to see its damage
    private record Pending(
            Strike strike, CompletableFuture<Void> lifted, CompletableFuture<Void> observed) {}

    private final List<Strike> planned;
    private final long plannedNanos;
    private final long optionalUntilNanos;
    private final boolean isRealTime;
    private final RecoveryWait recovery;
    private final LoadTime load;
    private final long startedNanos;

    /// By the id of the strike, in the order of the plan.
    private final Map<Integer, Pending> pending = new LinkedHashMap<>();

    private long lastLiftedNanos;

    /// Create it when the load begins.
    public RequiredFirst(Scenario scenario, RecoveryWait recovery, LoadTime load) {
        this.planned = scenario.plan().strikes();
        this.plannedNanos = scenario.spec().time().toNanos();
        this.optionalUntilNanos = scenario.plan().requests().optionalUntilNanos();
        this.isRealTime = scenario.spec().cluster().isRealTime();
        this.recovery = recovery;
        this.load = load;
        this.startedNanos = load.nanos();
        this.lastLiftedNanos = startedNanos;
        RequiredStrikes required = new RequiredStrikes(scenario);
        // A replay on a slower machine must not lose strikes that its original had. A simulation
        // drops the same ones each time.
        boolean requiresAll = isRealTime && !scenario.plan().requests().mayAddStrikes();
        for (Strike strike : planned) {
            if (strike.trigger() == null && (requiresAll || required.includes(strike))) {
                pending.put(
                        strike.id(),
                        new Pending(strike, new CompletableFuture<>(), new CompletableFuture<>()));
            }
        }
    }

    /// Returns how much of `--time` is used up.
    private long measureUsedNanos() {
        long heldNanos = isRealTime ? 0 : recovery.measureDelayNanos(load.nanos());
        return load.nanos() - startedNanos - heldNanos;
    }

    /// Returns how much of the planned load is left; negative if its time is up.
    public long measureRemainingLoadNanos() {
        return plannedNanos - measureUsedNanos();
    }

    /// Whether the load goes on beyond `--time` at the moment: for a probe, or because required strikes are left.
    public boolean isLoadBeyondTime() {
        return recovery.isDelayed() || measureRemainingLoadNanos() <= 0;
    }

    /// When the last required strike was lifted, or the load began if none was.
    public long lastLiftedNanos() {
        return lastLiftedNanos;
    }

    /// The number of required strikes that the load still waits for.
    public int countPending() {
        return pending.size();
    }

    /// Waits for the required strikes that are planned to end before this one begins. Once the time is up, the planned pauses have
    /// passed, so a simulated strike also waits until they were observed. In real time, [Bursts] sees to that.
    @Override
    public CompletableFuture<Void> awaitEarlier(Strike strike) {
        List<Pending> earlier =
                pending.values().stream()
                        .filter(other ->
                                other.strike.endNanos() <= strike.atNanos()
                                        && other.strike.fault().isBackground()
                                                == strike.fault().isBackground())
                        .toList();
        if (earlier.isEmpty()) {
            return completedFuture(null);
        }
        Pending last = earlier.getLast();
        return CompletableFuture.allOf(
                        earlier.stream().map(Pending::lifted).toArray(CompletableFuture[]::new))
                .thenCompose(lifted ->
                        !isRealTime && measureUsedNanos() >= optionalUntilNanos
                                ? last.observed
                                : completedFuture(null))
                .runAfterEither(load.over(), () -> {});
    }

    /// Drops an optional strike that is so late that it would outlast the time.
    @Override
    public boolean drops(Strike strike) {
        long neededNanos = strike.endNanos() <= optionalUntilNanos ? strike.durationNanos() : 0;
        return !pending.containsKey(strike.id())
                && measureUsedNanos() + neededNanos > optionalUntilNanos;
    }

    /// A strike only counts if the cluster answers after it, so the load waits for an answer, and then a moment for those of the
    /// other nodes.
    @Override
    public void noteOver(Strike strike) {
        Pending over = pending.get(strike.id());
        if (over == null) {
            return;
        }
        lastLiftedNanos = load.nanos();
        long patienceNanos = recovery.awaitsOverdue() ? Reach.FAILOVER_NANOS : 0;
        LoadTime patience = new LoadTime(load.scheduler(), load.waitFor(patienceNanos));
        CompletableFuture<Void> answered =
                recovery.track(
                                RecoveryWait.ANSWERS_AFTER_FAULT,
                                patienceNanos,
                                recovery.awaitNextAnswer(patience))
                        .thenCompose(answer -> load.waitFor(Strikes.REST_NANOS));
        var _ =
                CompletableFuture.allOf(answered, load.waitFor(findAddedRestNanos(strike)))
                        .thenRun(() -> {
                            pending.remove(strike.id());
                            over.observed.complete(null);
                        });
        over.lifted.complete(null);
    }

    /// Returns the pause that an extension has planned after its strike, because the clients had missed answers; 0 for other strikes.
    private long findAddedRestNanos(Strike strike) {
        if (isRealTime || plannedNanos == optionalUntilNanos) {
            return 0;
        }
        long nextNanos =
                planned.stream()
                        .mapToLong(Strike::atNanos)
                        .filter(at -> at >= strike.endNanos())
                        .min()
                        .orElse(plannedNanos);
        return strike.atNanos() < optionalUntilNanos ? 0 : nextNanos - strike.endNanos();
    }
}
