package dev.ordeal.workloads.run.load;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.sufficiency.LoadAnswers;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.control.OpenWaits;
import dev.ordeal.workloads.run.control.RunStop;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.recovery.Readiness;
import dev.ordeal.workloads.run.strikes.Overtime;
import dev.ordeal.workloads.run.strikes.RequiredFirst;
import dev.ordeal.workloads.run.strikes.Rounds;
import dev.ordeal.workloads.run.strikes.StrikeProber;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Starts the operations and the strikes of a plan at their planned times, for every kind of [Load]. It also records the beginning
/// and the end of the load.
public final class Timetable {
    /// The answered changes that end a recovery. With this many, each node has almost certainly answered several reads and writes.
    private static final int RECOVERY_ANSWERS_PER_NODE = 10;

    private final Scenario scenario;
    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Recorder recorder;
    private final Clients clients;
    private final Readiness readiness;
    private final Traffic traffic;
    private final RunStop stop;
    private final Rounds rounds;
    private final StrikeProber prober;

    /// Completes when no planned strike may begin any more. An upgrade or the [Overtime] keeps the load going after that.
    private final CompletableFuture<Void> plannedFaultsOver;

    /// Completes when the faults are lifted: the planned ones, and then those of [#injectMoreFaults].
    private CompletableFuture<Void> faultsLifted = completedFuture(null);

    /// Completes when the work is done that the load must [wait for][#holdOpenUntil].
    private CompletableFuture<Void> otherWork = completedFuture(null);

    /// Null unless the plan has optional strikes.
    private @Nullable RequiredFirst requiredFirst;

    private long startedNanos;
    private long answersBefore;
    private long turnedAwayBefore;

    public Timetable(
            Scenario scenario,
            Cluster cluster,
            Recorder recorder,
            Clients clients,
            Readiness readiness,
            Traffic traffic,
            RunStop stop,
            StrikeProber prober) {
        this.prober = prober;
        this.scenario = scenario;
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.recorder = recorder;
        this.clients = clients;
        this.readiness = readiness;
        this.traffic = traffic;
        this.stop = stop;
        boolean mayOutlastFaults =
                scenario.plan().upgrade().isPresent() || Overtime.isAllowedIn(scenario);
        this.plannedFaultsOver = mayOutlastFaults ? stop.loadOver().copy() : stop.loadOver();
        this.rounds =
                new Rounds(
                        cluster,
                        recorder,
                        scenario.plan().strikesBesideUpgrade(),
                        scenario.spec().cluster(),
                        plannedFaultsOver,
                        cluster.isExact() ? scenario.laterRounds() : List.of(),
                        prober);
    }

    OpenWaits waits() {
        return readiness.waits();
    }

    Traffic traffic() {
        return traffic;
    }

    StrikeProber prober() {
        return prober;
    }

    RunStop stop() {
        return stop;
    }

    /// Prepares the strikes that hit the first start, or that aim at a role. Call it before the cluster starts.
    public void armForStart() {
        rounds.current().armForStart();
        if (scenario.plan().hasRoles()) {
            cluster.watchWrites();
        }
    }

    /// Enters the phase of the load. The times of the plan count from now.
    void begin() {
        recorder.enter(RunPhase.LOAD);
        cluster.beginLoad();
        Timing timing = scenario.timing();
        if (timing != null && timing.loadTimeoutNanos() > 0) {
            clients.waitLonger(Duration.ofNanos(timing.loadTimeoutNanos()));
        }
        answersBefore = clients.ok;
        turnedAwayBefore = cluster.turnedAway();
        startedNanos = scheduler.nanos();
    }

    /// Lets this order hold strikes back and drop them. Call it before [#run].
    void follow(RequiredFirst order) {
        requiredFirst = order;
        rounds.follow(order);
    }

    /// Sends the planned operations and injects the planned faults. Completes when the load has ended and those faults are lifted.
    ///
    /// @param onEnd called when the load ends; it must call [#end]
    CompletableFuture<Void> run(Runnable onEnd) {
        traffic.sendPlanned(startedNanos, stop.loadOver());
        CompletableFuture<Void> ended = stop.loadOver().thenRun(onEnd);
        CompletableFuture<Void> lifted =
                endsFaultsAtFailover()
                        ? rounds.runUntilFailovers(traffic.recoveryWait())
                                .thenRun(() -> finish(LoadEnded.ON_TIME))
                        : rounds.run(traffic.recoveryWait(), this::awaitRecovery)
                                .thenRun(this::finishIfEndsAtRecovery);
        faultsLifted = lifted.exceptionally(stop::cutShortBecauseOf);
        return CompletableFuture.allOf(ended, faultsLifted);
    }

    /// A plan that has lost its strikes in shrinking keeps its load.
    private boolean endsFaultsAtFailover() {
        return cluster.isExact()
                && scenario.endsFaultsAtFailover()
                && !scenario.strikes().isEmpty();
    }

    /// Ends the load after some more answers, if the plan [says so][Timing#endsAtRecovery]. Call it when the last round is over.
    private void finishIfEndsAtRecovery() {
        Timing timing = scenario.timing();
        if (!cluster.isExact()
                || timing == null
                || !timing.endsAtRecovery()
                || scenario.laterRounds().isEmpty()) {
            return;
        }
        var _ =
                traffic.recoveryWait()
                        .awaitAnswers(
                                RECOVERY_ANSWERS_PER_NODE * cluster.nodes().size(),
                                new LoadTime(scheduler, stop.loadOver()))
                        .thenRun(() -> finish(LoadEnded.ON_TIME));
    }

    /// Waits between two rounds of faults. If the cluster does not recover, the load ends, and the healing shows whether it ever would.
    private CompletableFuture<Void> awaitRecovery() {
        return readiness
                .awaitRecovery(stop.loadOver()::isDone)
                .thenAccept(answered -> {
                    if (!answered) {
                        stop.endLoadEarly(
                                "the cluster did not recover for the next round of faults");
                    }
                });
    }

    /// Lifts the planned faults, and then runs `strikes` while the load goes on.
    void injectMoreFaults(Supplier<CompletableFuture<Void>> strikes) {
        faultsLifted =
                faultsLifted
                        .thenCompose(lifted -> strikes.get())
                        .exceptionally(stop::cutShortBecauseOf);
        plannedFaultsOver.complete(null);
    }

    /// Keeps [#finish] from ending the load before `work` is done.
    void holdOpenUntil(CompletableFuture<Void> work) {
        otherWork = work;
    }

    /// Lifts the faults, and ends the load as soon as nothing [holds it open][#holdOpenUntil].
    void finish(String reason) {
        if (otherWork.isDone()) {
            stop.endLoad(reason);
            return;
        }
        plannedFaultsOver.complete(null);
        var _ = otherWork.whenComplete((done, failure) -> stop.endLoad(LoadEnded.LATE));
    }

    /// Records how the load went, and enters the phase of healing. It does not stop the load: [#finish] does.
    ///
    /// @param plannedNanos how long the load was meant to last
    /// @param otherRequests the number of requests that the load sent beside the timed ones
    void end(long plannedNanos, int otherRequests) {
        recorder.watchedBy(null);
        long lastedNanos = elapsedNanos();
        Arrivals arrivals = traffic.arrivalsOfLoad();
        int dueRequests = arrivals.arrived() + otherRequests;
        String reason = stop.loadEndReason();
        recorder.add(now ->
                new LoadEnded(
                        now, plannedNanos, lastedNanos, dueRequests, arrivals.skipped(), reason));
        long answered = clients.ok - answersBefore;
        if (answered > 0 && cluster.turnedAway() - turnedAwayBefore >= answered) {
            recorder.add(now -> LoadAnswers.allTurnedAway(now, answered));
        }
        traffic.findOverload().ifPresent(overload -> recorder.add(overload::toEvent));
        recorder.enter(RunPhase.HEAL);
        cluster.calm();
        clients.waitAsUsual();
        Optional.ofNullable(scenario.timing())
                .map(Timing::idleSlack)
                .ifPresent(this::adjustForHealing);
    }

    private void adjustForHealing(Timing.IdleSlack slack) {
        switch (slack.during()) {
            case WHOLE_RUN -> {}
            case START_AND_LOAD -> cluster.setIdleSlack(0);
            case SLOW_HEALING -> {
                var _ =
                        scheduler.after(
                                Timing.IdleSlack.SLOW_HEALING_NANOS,
                                () -> cluster.setIdleSlack(slack.nanos()));
            }
        }
    }

    /// The scheduler's time at the beginning of the load.
    long startedNanos() {
        return startedNanos;
    }

    long elapsedNanos() {
        return scheduler.nanos() - startedNanos;
    }

    /// By how much the load has exceeded its planned time; negative while some of that is left.
    long exceededNanos() {
        return elapsedNanos() - scenario.spec().time().toNanos();
    }

    /// Returns how much of the planned time of the load is left; 0 if it is up.
    public long measureRemainingLoadNanos() {
        return Math.max(
                0,
                requiredFirst == null
                        ? -exceededNanos()
                        : requiredFirst.measureRemainingLoadNanos());
    }

    /// Whether a planned kind of fault has not taken effect yet, or other work holds the load open.
    boolean isBehindPlan() {
        return rounds.current().areLate() || !otherWork.isDone();
    }

    boolean arePlannedFaultsOver() {
        return plannedFaultsOver.isDone();
    }

    CompletableFuture<Void> faultsLifted() {
        return faultsLifted;
    }

    /// The strikes so far, with their actual times and nodes.
    public List<Strike> strikes() {
        return rounds.made();
    }

    Optional<String> faultsInForce() {
        return rounds.current().inForce();
    }
}
