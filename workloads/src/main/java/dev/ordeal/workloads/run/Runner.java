package dev.ordeal.workloads.run;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.LoadAnswers;
import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.cluster.Breach;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.ReplaySetting;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SpareClients;
import dev.ordeal.workloads.plan.Thinning;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Carries out a plan on a cluster and records everything. Create one for each run, and call its methods on the scheduler's
/// thread.
///
/// ```
/// start    start the nodes; wait for a leader, and for answers to a change and a read
/// warm-up  only if asked: send operations, to find a rate that the system sustains
/// load     begin operations and inject faults as planned, or carry out the episodes
/// heal     lift every fault; wait for answers to a read, and then to a change of its key
/// final    read every key through several nodes; probe the keys that owe an answer; wait until all nodes have applied the same entries
/// end      close the clients
/// ```
///
/// The runner does not judge. If the healed cluster does not answer, or its nodes never agree, it stops waiting after a time
/// limit, and the record shows this. If a node does not start again, the record ends there. The run fails only if the cluster never
/// worked, or if the environment is broken.
public final class Runner {

    private static final long SECOND = 1_000_000_000L;

    /// The time limit for healing and final reads after an interrupt.
    private static final long INTERRUPTED_BOUND = 6 * SECOND;

    /// The longest extension of the load for late faults.
    private static final long LATE_BOUND = 60 * SECOND;

    private final Scenario scenario;
    private final RunSpec spec;

    /// Without the spare clients, which get no planned operations.
    private final RunSpec regularSpec;

    private final RunPlan plan;
    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Polling polling;
    private final Recorder recorder;
    private final LeaderWatch leaders;
    private final Clients clients;
    private final Readiness readiness;
    private final EpisodeRunner episodes;
    private final Rounds rounds;
    private final RecoveryWait recoveryWait;
    private final Healing healing;
    private final RunKeys keys;

    /// Null unless the run has the check of compatible versions.
    private final @Nullable VersionProbes versions;

    /// Null unless the run is in real time, and may add strikes.
    private final @Nullable Overtime overtime;

    private final CompletableFuture<Void> loadOver = new CompletableFuture<>();

    /// The end of the planned faults. The load goes on after it until an upgrade or the overtime is complete.
    private final CompletableFuture<Void> faultsOver;

    private final CompletableFuture<Void> cut = new CompletableFuture<>();
    private CompletableFuture<Void> rollout = completedFuture(null);

    /// Completes when the faults are lifted: first the planned ones, and then those of the overtime.
    private CompletableFuture<Void> faults = completedFuture(null);

    /// Null unless the run [chooses its rate][#warmUp].
    private @Nullable RateControl rate;

    private long loadEndsNanos;
    private String loadEnded = LoadEnded.ON_TIME;

    /// The first violation that was seen during the load; null: none.
    private NemesisEvent.@Nullable ViolationSeen violation;

    /// A runner that calls no check programs.
    public Runner(Scenario scenario, Cluster cluster, HistoryLog history, long originNanos) {
        this(scenario, cluster, history, originNanos, null);
    }

    /// @param originNanos the scheduler's time at time 0 of the history
    /// @param checkPrograms runs the user's check programs after each round of final reads; null: they judge only the
    /// finished run
    public Runner(
            Scenario scenario,
            Cluster cluster,
            HistoryLog history,
            long originNanos,
            @Nullable Function<DraftHistory, List<Finding>> checkPrograms) {
        this.scenario = scenario;
        this.spec = scenario.spec();
        this.plan = scenario.plan();
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.polling = new Polling(scheduler);
        boolean hasOvertime = plan.requests().mayAddStrikes() && spec.cluster().isRealTime();
        this.faultsOver = plan.upgrade().isPresent() || hasOvertime ? loadOver.copy() : loadOver;
        this.recorder =
                new Recorder(history, scheduler, originNanos, Goals.of(scenario).orElse(null));
        if (scenario.rules().has(ReplaySetting.HISTORY_OMITS_INTERRUPTED_FLOWS)) {
            recorder.omitInterruptedFlows();
        }
        boolean recordsGaps = cluster.tellsLeaders() && !spec.nodesRecordElections();
        this.leaders = new LeaderWatch(cluster, recorder, recordsGaps);
        this.regularSpec = SpareClients.removedFrom(scenario);
        this.clients =
                new Clients(
                        spec,
                        cluster,
                        recorder,
                        plan.episodes(),
                        spec.clients() - regularSpec.clients(),
                        scenario.settlesFinalReads());
        this.recoveryWait = RecoveryWait.of(scenario, clients);
        this.episodes = new EpisodeRunner(spec, cluster, clients, recorder, loadOver);
        this.readiness = new Readiness(scenario, cluster, clients, recorder);
        this.rounds =
                new Rounds(
                        cluster,
                        recorder,
                        plan.strikesBesideUpgrade(),
                        spec.cluster(),
                        faultsOver,
                        cluster.isExact() ? scenario.laterRounds() : List.of());
        this.versions =
                plan.onlyUpgrades() && spec.versionComparison().isPresent()
                        ? new VersionProbes(scenario, cluster, clients, recorder)
                        : null;
        this.keys = new RunKeys(scenario, cluster, clients, recorder, readiness);
        this.healing =
                new Healing(
                        scenario,
                        cluster,
                        clients,
                        recorder,
                        readiness,
                        keys,
                        versions,
                        checkPrograms);
        this.overtime =
                hasOvertime
                        ? new Overtime(
                                scenario,
                                cluster,
                                recorder,
                                recoveryWait,
                                new LoadTime(scheduler, loadOver))
                        : null;
        if (spec.stopOnViolation()) {
            stopAtViolationOf(scenario.checks());
        }
    }

    /// Starts the cluster. Completes when the cluster has answered a change and a read; fails with a [RunException] if it does
    /// not.
    public CompletableFuture<Void> start() {
        // Record it after the step that broke the rule, not in the middle of it.
        Consumer<Breach> later = breach -> scheduler.after(0, () -> recorder.broken(breach));
        var unused = cluster.breach().thenAccept(later);
        cluster.onPlannedDelivery(recorder::planned);
        cluster.onNodeFailure(this::nodeFailed);
        unused = cluster.flood().thenApply(why -> cutBecauseOf(new ClusterException(why)));
        rounds.current().armForStart();
        if (plan.hasRoles()) {
            cluster.watchWrites();
        }
        clients.beginSessions(plan);
        clients.adaptToAnswers(scenario);
        return orCut(
                cluster.start()
                        .thenRun(leaders::start)
                        .thenCompose(it -> readiness.open())
                        .thenCompose(it -> readiness.awaitFirstAnswers(leaders))
                        .thenCompose(it -> keys.prepare())
                        .exceptionally(this::startFailed));
    }

    /// After a fault in the first start, the record says what has become of the nodes.
    private @Nullable Void startFailed(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        if (rounds.made().isEmpty()) {
            throw new CompletionException(cause);
        }
        return cutBecauseOf(
                cause instanceof RunException
                        ? new ClusterException(String.valueOf(cause.getMessage()))
                        : cause);
    }

    /// Sends a rising load, and chooses the rate of the run from the answers. Call it between [#start] and [#run].
    public CompletableFuture<Void> warmUp() {
        if (cut.isDone()) {
            return cut;
        }
        RateControl control =
                new RateControl(
                        spec.rate(),
                        spec.operationTimeout(),
                        scheduler,
                        recorder::hasHinderingFault);
        rate = control;
        CompletableFuture<Void> warm =
                polling.until(
                                polling.patience(RateControl.MAX_WARM_UP.toNanos()),
                                () -> control.sustainsPlannedRate() || loadOver.isDone())
                        .thenRun(control::endWarmUp);
        sendUnplanned(RunPlan.warmUp(regularSpec, RateControl.MAX_WARM_UP), arrivalsUntil(warm));
        return orCut(
                warm.thenCompose(chosen ->
                                polling.until(
                                        polling.patience(spec.operationTimeout().toNanos()),
                                        clients::idle))
                        .thenAccept(idle -> {}));
    }

    /// Empty unless the warm-up has ended.
    public Optional<ChosenRate> chosenRate() {
        return Optional.ofNullable(rate).flatMap(RateControl::result);
    }

    private Arrivals arrivalsUntil(CompletableFuture<Void> end) {
        return new Arrivals(
                scenario,
                clients,
                keys,
                new LoadTime(scheduler, end),
                recoveryWait,
                readiness.templates(),
                rate);
    }

    /// Sends operations that the plan does not list, and has their keys read at the end.
    private void sendUnplanned(List<Arrival> more, Arrivals arrivals) {
        for (Arrival arrival : more) {
            spec.workload().keys(arrival.operation()).forEach(healing::alsoRead);
        }
        arrivals.send(more, scheduler.nanos());
    }

    /// Carries out the load, the healing and the final reads. Call it after [#start]. It does not stop the cluster.
    public CompletableFuture<Void> run() {
        if (cut.isDone()) {
            return cut;
        }
        return orCut(
                (versions == null ? load() : versions.onOldVersion().thenCompose(known -> load()))
                        .thenCompose(loaded -> faults)
                        .thenCompose(lifted -> cluster.restart().exceptionally(this::cutBecauseOf))
                        .thenCompose(restarted -> healing.run())
                        .thenCompose(agreed -> cluster.lookAtNodes())
                        .thenRun(this::end));
    }

    private void nodeFailed(NemesisEvent.NodeFailed failure) {
        recorder.add(failure::at);
        if (recorder.phase() == RunPhase.START) {
            readiness.noteFailureAtStart(failure);
        }
    }

    private CompletableFuture<Void> orCut(CompletableFuture<Void> whole) {
        return CompletableFuture.anyOf(whole, cut).thenAccept(either -> {});
    }

    /// Ends the load, and cuts the run if healing and final reads take longer than [#INTERRUPTED_BOUND]. The record of a cut run
    /// has no end, so that the judge knows what is missing. During the start, it cuts at once.
    public void interrupt() {
        stopEarly(LoadEnded.INTERRUPTED);
        long bound = recorder.phase() == RunPhase.START ? 0 : INTERRUPTED_BOUND;
        var unused = scheduler.after(bound, () -> cut.complete(null));
    }

    /// Records a rule that the run as a whole broke.
    public void broken(String rule, String sentence) {
        recorder.broken(new Breach(rule, sentence, List.of()));
    }

    /// Ends the clients of a run that was cut. Call it when the scheduler has stopped.
    public void close() {
        healing.close();
        if (recorder.phase() != RunPhase.END) {
            leaders.stop();
            clients.close();
        }
    }

    /// Ends the load when the history so far violates one of these checks.
    private void stopAtViolationOf(List<String> checks) {
        // In virtual time, the moment must not depend on the speed of the machine.
        boolean virtual = isSimulated() || spec.cluster().isVirtual();
        Executor thread =
                task ->
                        RunThreads.of(scheduler, Thread.ofPlatform().daemon().name("judge"))
                                .newThread(task)
                                .start();
        Executor judges = virtual ? Runnable::run : thread;
        Consumer<ViolationWatch.Seen> stop = seen -> scheduler.after(0, () -> stopAt(seen));
        recorder.watchedBy(new ViolationWatch(checks, judges, stop));
    }

    private void stopAt(ViolationWatch.Seen seen) {
        if (!loadOver.isDone()) {
            violation = recorder.violation(seen);
            stopEarly("a violation was seen");
        }
    }

    /// Ends the load early. Healing, final reads and judging follow as usual.
    ///
    /// @param reason for the record: `interrupted`, `a violation was seen`
    public void stopEarly(String reason) {
        if (versions != null) {
            versions.cancel();
        }
        endLoad(reason);
    }

    /// Lifts the faults, and ends the load as soon as all nodes have the new version.
    private void finishLoad(String reason) {
        if (rollout.isDone()) {
            endLoad(reason);
            return;
        }
        faultsOver.complete(null);
        var unused = rollout.whenComplete((done, failure) -> endLoad(LoadEnded.LATE));
    }

    private void endLoad(String reason) {
        if (!loadOver.isDone()) {
            loadEnded = reason;
            loadOver.complete(null);
        }
    }

    /// The strikes so far, with their actual times and nodes.
    public List<Strike> strikes() {
        return Stream.of(rounds.made().stream(), episodes.made().stream(), plan.upgrade().stream())
                .flatMap(strikes -> strikes)
                .toList();
    }

    /// The plan with the strikes that the run has added; empty if it has added none.
    public Optional<Scenario> extendedPlan() {
        return Optional.ofNullable(overtime)
                .flatMap(Overtime::extendedPlan)
                .map(extended ->
                        chosenRate()
                                .map(chosen -> Thinning.toRate(extended, chosen.perSecond()))
                                .orElse(extended));
    }

    public long repeated() {
        return clients.retries.sent;
    }

    public Progress progress() {
        return new Progress(
                recorder.phase(),
                recorder.phase() == RunPhase.LOAD
                        ? Math.max(0, loadEndsNanos - scheduler.nanos())
                        : 0,
                clients.ok,
                clients.failed,
                clients.unknown,
                rounds.current()
                        .inForce()
                        .or(episodes::inForce)
                        .or(() -> Optional.ofNullable(overtime).flatMap(Overtime::inForce)),
                leaders.last(),
                Optional.ofNullable(violation),
                rate != null && recorder.phase() == RunPhase.START);
    }

    private CompletableFuture<Void> load() {
        recorder.enter(RunPhase.LOAD);
        cluster.beginLoad();
        Timing timing = scenario.timing();
        if (timing != null && timing.loadTimeoutNanos() > 0) {
            clients.waitLonger(Duration.ofNanos(timing.loadTimeoutNanos()));
        }
        Arrivals arrivals = arrivalsUntil(loadOver);
        CpuWait cpuBefore = cpuWait();
        long answeredBefore = clients.ok;
        long turnedAwayBefore = cluster.turnedAway();
        long started = scheduler.nanos();
        loadEndsNanos = started + spec.time().toNanos();
        boolean isTimed = plan.episodes().isEmpty();
        if (isTimed) {
            var unused = scheduler.after(spec.time().toNanos(), () -> loadTimeOver(arrivals));
        }
        arrivals.send(plan.arrivals(), started);
        CompletableFuture<Void> ended =
                loadOver.thenRun(() -> {
                    recorder.watchedBy(null);
                    long lasted = scheduler.nanos() - started;
                    long planned = isTimed ? spec.time().toNanos() : lasted;
                    int due = arrivals.arrived() + episodes.sentRequests();
                    recorder.add(now ->
                            new LoadEnded(
                                    now, planned, lasted, due, arrivals.skipped(), loadEnded));
                    long answered = clients.ok - answeredBefore;
                    if (answered > 0 && cluster.turnedAway() - turnedAwayBefore >= answered) {
                        recorder.add(now -> LoadAnswers.allTurnedAway(now, answered));
                    }
                    cpuWait()
                            .overloadSince(
                                    cpuBefore,
                                    lasted,
                                    chosenRate().map(ChosenRate::perSecond).orElse(spec.rate()))
                            .ifPresent(overload -> recorder.add(overload::toEvent));
                    recorder.enter(RunPhase.HEAL);
                    cluster.calm();
                    clients.waitAsUsual();
                });
        faults = rounds.run(recoveryWait, this::recover).exceptionally(this::cutBecauseOf);
        plan.upgrade().ifPresent(upgrade -> rollOut(upgrade, faults));
        return CompletableFuture.allOf(
                ended,
                faults,
                rollout,
                isTimed ? completedFuture(null) : runEpisodes().exceptionally(this::cutBecauseOf));
    }

    private void rollOut(Strike upgrade, CompletableFuture<Void> otherFaults) {
        rollout =
                new Rollout(
                                spec,
                                upgrade,
                                cluster,
                                recorder,
                                new LoadTime(scheduler, loadOver),
                                versions == null ? Rollout.Probes.NONE : versions,
                                plan.onlyUpgrades() ? null : otherFaults)
                        .run()
                        .exceptionally(this::cutBecauseOf);
    }

    private CpuWait cpuWait() {
        return scheduler instanceof EventLoop && spec.cluster().isRealTime()
                ? CpuWait.read()
                : CpuWait.UNKNOWN;
    }

    private CompletableFuture<Void> runEpisodes() {
        return episodes.run(plan.episodes())
                .thenAccept(reason -> {
                    episodes.keys().forEach(healing::alsoRead);
                    stopEarly(reason.orElse(LoadEnded.ON_TIME));
                });
    }

    /// If the cluster does not recover between two rounds, the load ends, and the healing shows whether it ever would.
    private CompletableFuture<Void> recover() {
        return readiness
                .awaitRecovery(loadOver::isDone)
                .thenAccept(answered -> {
                    if (!answered) {
                        stopEarly("the cluster did not recover for the next round of faults");
                    }
                });
    }

    /// Cuts the run when a fault cannot be lifted, because a node does not start again, for example. The record has no end, so that the
    /// judge knows what is missing.
    private @Nullable Void cutBecauseOf(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (!(cause instanceof ClusterException)) {
            throw new CompletionException(cause);
        }
        String why = String.valueOf(cause.getMessage());
        recorder.add(now -> new NemesisEvent.ClusterFailed(now, why));
        stopEarly("the cluster failed");
        cut.complete(null);
        return null;
    }

    /// Called when the planned time of the load is over. It ends the load unless faults are late: if a node needs seconds to
    /// restart, later strikes may still be waiting.
    private void loadTimeOver(Arrivals arrivals) {
        if (cluster.isExact() || !needsMoreLoad()) {
            finishLoad(NemesisEvent.LoadEnded.ON_TIME);
        } else {
            extend(arrivals, 1);
        }
    }

    /// Once the planned faults are no longer late, it begins the overtime if the run needs one.
    private boolean needsMoreLoad() {
        if (faultsOver.isDone()) {
            return !loadOver.isDone() && !faults.isDone();
        }
        if (scheduler.nanos() < loadEndsNanos + LATE_BOUND && faultsAreLate()) {
            return true;
        }
        if (overtime == null || !overtime.isNeeded()) {
            return false;
        }
        long startedNanos = loadEndsNanos - spec.time().toNanos();
        faults =
                faults.thenCompose(lifted -> overtime.run(startedNanos))
                        .exceptionally(this::cutBecauseOf);
        faultsOver.complete(null);
        return true;
    }

    /// The load continues until each kind of fault was effective, and makes up for slow recoveries. Simulated strikes are never late.
    private boolean faultsAreLate() {
        return !isSimulated()
                && (rounds.current().areLate()
                        || !rollout.isDone()
                        || recoveryWait.needsMoreLoad(scheduler.nanos() - loadEndsNanos));
    }

    /// Extends the load by its planned time, again and again while more is needed.
    ///
    /// @param part the number of this extension, from 1
    private void extend(Arrivals arrivals, int part) {
        sendUnplanned(RunPlan.moreArrivals(regularSpec, part), arrivals);
        long bound = spec.time().toNanos();
        var unused =
                polling.until(polling.patience(bound), () -> !needsMoreLoad())
                        .thenAccept(caughtUp -> {
                            if (caughtUp) {
                                finishLoad(NemesisEvent.LoadEnded.LATE);
                            } else {
                                extend(arrivals, part + 1);
                            }
                        });
    }

    private void end() {
        leaders.stop();
        clients.retries.recordCount();
        recorder.enter(RunPhase.END);
        clients.close();
    }

    /// Then the times of strikes are exact.
    private boolean isSimulated() {
        return spec.cluster() == RunSpec.ClusterKind.SIM;
    }
}
