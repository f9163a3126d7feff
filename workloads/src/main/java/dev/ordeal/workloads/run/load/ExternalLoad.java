package dev.ordeal.workloads.run.load;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.events.UnprobedLoad;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Extension;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.run.control.RunStop;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.strikes.Overtime;
import dev.ordeal.workloads.run.strikes.StrikeProber;
import dev.ordeal.workloads.run.strikes.Strikes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A load whose operations come from [ExternalClients]. It injects the planned strikes, more of them for as long as the clients have
/// work left, and then those of the [Overtime], if too few have counted.
public final class ExternalLoad implements Load {
    private final Scenario scenario;
    private final RunSpec spec;
    private final Cluster cluster;
    private final Recorder recorder;
    private final RunStop stop;
    private final ExternalClients clients;
    private final Polling polling;
    private final LoadTime time;
    private final RecoveryWait recovery;

    /// The strikes of all periods so far. Each period has the planned time.
    private final List<Strike> planned = new ArrayList<>();

    private final List<Strikes> periods = new ArrayList<>();
    private long startedNanos;

    public ExternalLoad(
            Scenario scenario,
            Cluster cluster,
            Recorder recorder,
            RunStop stop,
            ExternalClients clients) {
        this.scenario = scenario;
        this.spec = scenario.spec();
        this.cluster = cluster;
        this.recorder = recorder;
        this.stop = stop;
        this.clients = clients;
        this.polling = new Polling(cluster.scheduler());
        this.time = new LoadTime(cluster.scheduler(), stop.loadOver());
        this.recovery = RecoveryWait.forFailover(clients::answers);
        // A simulation cannot start over with longer gaps, because it cannot repeat the clients.
        recovery.awaitAnswersBetweenStrikes();
    }

    @Override
    public CompletableFuture<Void> run() {
        recorder.enter(RunPhase.LOAD);
        recorder.annotate(UnprobedLoad::toEvent);
        cluster.beginLoad();
        startedNanos = time.nanos();
        var _ =
                polling.until(now -> time.isOver(), clients::haveStopped)
                        .thenRun(() -> stop.endLoad(LoadEnded.ON_TIME));
        return runPeriod(scenario.strikes(), time)
                .thenCompose(lifted -> strikeUntilClientsFinish())
                .thenCompose(finished -> runOvertime())
                .exceptionally(stop::cutShortBecauseOf)
                .thenRun(this::end);
    }

    /// Completes when these strikes are lifted and the planned time of a period has passed, or when `limit` is over.
    private CompletableFuture<Void> runPeriod(List<Strike> strikes, LoadTime limit) {
        planned.addAll(strikes);
        periods.add(
                new Strikes(
                        cluster,
                        recorder,
                        strikes,
                        spec.cluster(),
                        limit.over(),
                        StrikeProber.NONE));
        return CompletableFuture.allOf(
                limit.waitFor(spec.time().toNanos()),
                periods.getLast().run(recovery, startedNanos));
    }

    private CompletableFuture<Void> strikeUntilClientsFinish() {
        CompletableFuture<Void> finished =
                polling.until(now -> time.isOver(), clients::haveFinished).thenAccept(done -> {});
        return runFurtherPeriods(new LoadTime(time.scheduler(), finished));
    }

    private CompletableFuture<Void> runFurtherPeriods(LoadTime limit) {
        if (limit.isOver()) {
            return completedFuture(null);
        }
        RunSpec next = spec.withSeed(spec.seed() + periods.size());
        Extension more =
                new Extension(
                        RunPlan.strikes(next, FaultPace.USUAL), spec.time().toNanos(), List.of());
        return runPeriod(more.strikesFrom(time.nanos() - startedNanos, planned), limit)
                .thenCompose(lifted -> runFurtherPeriods(limit));
    }

    private CompletableFuture<Void> runOvertime() {
        Overtime overtime =
                new Overtime(
                        scenario.with(scenario.plan().withStrikes(planned)),
                        cluster,
                        recorder,
                        recovery,
                        StrikeProber.NONE,
                        time,
                        clients::history);
        return !time.isOver() && overtime.isNeeded()
                ? overtime.run(startedNanos)
                : completedFuture(null);
    }

    private void end() {
        stop.endLoad(LoadEnded.ON_TIME);
        long lastedNanos = time.nanos() - startedNanos;
        recorder.add(now ->
                new LoadEnded(now, spec.time().toNanos(), lastedNanos, 0, 0, stop.loadEndReason()));
        recorder.enter(RunPhase.HEAL);
        cluster.calm();
    }

    /// Waits until the healed cluster serves the clients again, for as long as the check of progress allows.
    public CompletableFuture<Void> awaitProgress() {
        long healedNanos = recorder.now();
        return polling.until(
                        now -> recorder.now() - healedNanos > spec.cluster().healing().toNanos(),
                        () -> clients.haveStopped() || clients.areServedSince(healedNanos))
                .thenAccept(served -> {});
    }

    @Override
    public List<Strike> strikes() {
        return periods.stream().flatMap(period -> period.made().stream()).toList();
    }

    @Override
    public Optional<String> faultsInForce() {
        return periods.stream().flatMap(period -> period.inForce().stream()).findFirst();
    }
}
