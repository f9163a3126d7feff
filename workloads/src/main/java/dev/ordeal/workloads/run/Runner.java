package dev.ordeal.workloads.run;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.events.Interruption;
import dev.ordeal.checker.failure.FailureOutput;
import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.checker.history.Incident;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.cluster.Breach;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.Wait;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.control.RunException;
import dev.ordeal.workloads.run.control.RunStop;
import dev.ordeal.workloads.run.keys.RunKeys;
import dev.ordeal.workloads.run.load.ChosenRate;
import dev.ordeal.workloads.run.load.ExternalClients;
import dev.ordeal.workloads.run.load.ExternalLoad;
import dev.ordeal.workloads.run.load.Healing;
import dev.ordeal.workloads.run.load.Load;
import dev.ordeal.workloads.run.load.Timetable;
import dev.ordeal.workloads.run.load.Traffic;
import dev.ordeal.workloads.run.probes.Probes;
import dev.ordeal.workloads.run.recording.DraftHistory;
import dev.ordeal.workloads.run.recording.LeaderWatch;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.recording.ViolationWatch;
import dev.ordeal.workloads.run.recovery.Readiness;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs a plan on a cluster, and records what happens. Create one for each run, and call its methods on the scheduler's thread.
///
/// A run has four phases:
///
/// ```
/// start  Readiness  start the nodes; wait for a leader, and for answers to a change and a read; send the first probe
/// load   Load       send operations and inject faults: timed arrivals, episodes, or either of them during an upgrade
/// heal   Healing    lift every fault; wait for answers to a read, and then to a change of its key; run the exam, if there is one
/// final  Healing    read every key through several nodes; wait until all nodes have applied the same entries
/// ```
///
/// The runner does not judge. If the healed cluster does not answer, or its nodes never agree, it stops waiting after a time
/// limit, and the record shows this. If a node does not start again, the record ends there. The run fails only if the cluster never
/// worked, or if the environment is broken.
public final class Runner {
    /// The time limit for healing and final reads after an interrupt.
    private static final long AFTER_INTERRUPT_NANOS = 6_000_000_000L;

    private final Scenario scenario;
    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Recorder recorder;
    private final RunStop stop;
    private final LeaderWatch leaders;
    private final Clients clients;
    private final Readiness readiness;
    private final RunKeys keys;
    private final Healing healing;
    private final Traffic traffic;
    private final Probes probes;
    private final Timetable timetable;
    private final Load load;

    private CompletableFuture<Void> images = completedFuture(null);

    /// The violation at which the load was ended; null: none.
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
        this.cluster = cluster;
        scheduler = cluster.scheduler();
        recorder = Recorder.of(scenario, history, scheduler, originNanos);
        stop = new RunStop(recorder);
        boolean recordsGaps = cluster.tellsLeaders() && !scenario.spec().nodesRecordElections();
        leaders = new LeaderWatch(cluster, recorder, recordsGaps);
        clients = Clients.of(scenario, cluster, recorder);
        readiness = new Readiness(scenario, cluster, clients, recorder, leaders);
        keys = new RunKeys(scenario, cluster, clients, recorder, readiness);
        healing = new Healing(scenario, cluster, clients, recorder, readiness, keys, checkPrograms);
        traffic = new Traffic(scenario, cluster, clients, keys, readiness, healing);
        probes =
                new Probes(
                        scenario, cluster, recorder, clients, keys, traffic.recoveryWait(), stop);
        timetable =
                new Timetable(
                        scenario,
                        cluster,
                        recorder,
                        clients,
                        readiness,
                        traffic,
                        stop,
                        probes.ofStrikes());
        if (scenario.rules().settings().joinsDuringFaults()) {
            cluster.allowJoinsDuringFaults();
        }
        load = Load.of(scenario, cluster, recorder, clients, timetable, healing);
        if (scenario.spec().stopOnViolation()) {
            recorder.watchedBy(ViolationWatch.of(scenario, scheduler, this::endLoadOnViolation));
        }
    }

    /// Builds the images of the nodes, and then restarts the clock of the history, because a build is no part of the run. Calling it
    /// before [#start] is optional. Completes with the scheduler's time at time 0 of the history.
    public CompletableFuture<Long> prepareImages() {
        images = cluster.prepareImages();
        return stop.orCutShort(images).thenApply(built -> recorder.restartClock());
    }

    /// Runs the first phase. Completes when the cluster has answered a change and a read, and fails with a [RunException] if it does
    /// not.
    public CompletableFuture<Void> start() {
        if (stop.isCutShort()) {
            return completedFuture(null);
        }
        listenToCluster();
        timetable.armForStart();
        clients.beginSessions(scenario.plan());
        clients.adaptToAnswers(scenario);
        return stop.orCutShort(
                cluster.start()
                        .thenRun(leaders::start)
                        .thenCompose(started -> keys.avoidOldData())
                        .thenCompose(chosen -> readiness.runOpeningOperations())
                        .thenCompose(opened -> readiness.awaitFirstAnswers())
                        .thenCompose(answered -> cluster.awaitStableStart())
                        .thenCompose(stable ->
                                trackSetup("the permanent learners", cluster.establishLearners()))
                        .thenCompose(established ->
                                trackSetup("the keys to be prepared", keys.prepare()))
                        .thenCompose(prepared ->
                                trackSetup("the clients to connect", clients.openIfSlow()))
                        .thenCompose(opened ->
                                trackSetup("the requests before the load", probes.runBeforeLoad()))
                        .exceptionallyCompose(this::handleFailedStart));
    }

    /// Shows a step of the start that consists of a few requests, each with its own timeout.
    private CompletableFuture<Void> trackSetup(String what, CompletableFuture<Void> step) {
        Wait wait = new Wait(what, scheduler.nanos(), Wait.NO_LIMIT);
        return readiness.waits().track(() -> wait, step);
    }

    /// Records what the cluster reports by itself: broken rules, planned deliveries, failed nodes and steps, and logs that exceed their limit.
    private void listenToCluster() {
        // Record it after the step that broke the rule, not in the middle of it.
        Consumer<Breach> recordLater =
                breach -> scheduler.after(0, () -> recorder.recordBreach(breach));
        var unused = cluster.breach().thenAccept(recordLater);
        cluster.onPlannedDelivery(recorder::recordPlannedMessage);
        cluster.onNodeFailure(this::recordNodeFailure);
        cluster.onMemberEvent(this::recordMemberEvent);
        unused =
                cluster.flood()
                        .applyToEither(
                                cluster.failedStep(),
                                why -> stop.cutShortBecauseOf(new ClusterException(why)));
    }

    /// Records an event about the members, unless the healing is over. The cluster goes on reporting them until it is closed.
    private void recordMemberEvent(LongFunction<NemesisEvent> event) {
        if (recorder.phase() == RunPhase.LOAD || recorder.phase() == RunPhase.HEAL) {
            recorder.annotate(event);
        }
    }

    private void recordNodeFailure(NemesisEvent.NodeFailed failure) {
        recorder.add(failure::at);
        if (recorder.phase() == RunPhase.START) {
            readiness.noteFailureAtStart(failure);
        }
    }

    /// Fails the run, unless a fault has struck during the start, an assertion has failed, or a node has had a memory error. Then the
    /// failure may be a finding, so it is recorded instead.
    private CompletableFuture<Void> handleFailedStart(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        String why = String.valueOf(cause.getMessage());
        Throwable recorded = cause instanceof RunException ? new ClusterException(why) : cause;
        if (!timetable.strikes().isEmpty() || clients.hasFailedAssertion) {
            return completedFuture(stop.cutShortBecauseOf(recorded));
        }
        if (FailureOutput.quotesMemoryError(why)) {
            return cluster.lookAtNodes().thenRun(() -> stop.cutShortBecauseOf(recorded));
        }
        throw new CompletionException(cause);
    }

    /// Sends a rising load, and chooses the rate of the run from the answers. Call it between [#start] and [#run], if the user has set no
    /// rate.
    public CompletableFuture<Void> warmUp() {
        if (stop.isCutShort()) {
            return completedFuture(null);
        }
        return stop.orCutShort(traffic.warmUp(recorder::hasHinderingFault, stop));
    }

    /// Runs the load, the healing and the final reads. Call it after [#start]. It does not stop the cluster.
    public CompletableFuture<Void> run() {
        if (stop.isCutShort()) {
            return completedFuture(null);
        }
        return runLoadAndHeal(load, () -> healing.run(key -> probes.runExam(key, load.strikes())));
    }

    /// Runs the plan's faults and the healing while the caller's own clients send the operations. Call it in place of [#start] and
    /// [#run], when the cluster has started and has answered them.
    public CompletableFuture<Void> runWith(ExternalClients external) {
        listenToCluster();
        ExternalLoad externalLoad = new ExternalLoad(scenario, cluster, recorder, stop, external);
        return runLoadAndHeal(externalLoad, externalLoad::awaitProgress);
    }

    private CompletableFuture<Void> runLoadAndHeal(
            Load load, Supplier<CompletableFuture<Void>> heal) {
        return stop.orCutShort(
                load.run()
                        .thenCompose(
                                loaded -> cluster.restart().exceptionally(stop::cutShortBecauseOf))
                        .thenCompose(restarted -> load.finishAfterRestart())
                        .thenCompose(finished -> heal.get())
                        .thenCompose(agreed -> cluster.lookAtNodes())
                        .thenRun(this::endHistory));
    }

    private void endHistory() {
        leaders.stop();
        clients.retries.recordCount();
        cluster.findDoubts()
                .forEach((machine, why) ->
                        recorder.add(now -> NemesisEvent.NodeFailed.unchecked(now, machine, why)));
        recorder.enter(RunPhase.END);
        clients.close();
    }

    /// Ends the load, and cuts the run short if healing and final reads take longer than [#AFTER_INTERRUPT_NANOS]. During the start, it
    /// cuts the run short at once.
    public void interrupt() {
        if (stop.loadOver().isDone() && recorder.phase() != RunPhase.END) {
            recorder.add(Interruption::afterLoad);
        }
        stop.endLoadEarly(LoadEnded.INTERRUPTED);
        long limit = recorder.phase() == RunPhase.START ? 0 : AFTER_INTERRUPT_NANOS;
        var _ = scheduler.after(limit, stop::cutShort);
    }

    /// Records a violation that was seen during the load, and ends the load, unless it is already over.
    private void endLoadOnViolation(ViolationWatch.Seen seen) {
        if (!stop.loadOver().isDone()) {
            violation = recorder.recordViolation(seen);
            stop.endLoadEarly(LoadEnded.VIOLATION_SEEN);
        }
    }

    /// Records a failure of the environment, and cuts the run short if it cannot go on.
    ///
    /// @param incident with times of the scheduler
    public void recordIncident(Incident incident) {
        if (stop.isCutShort()) {
            return;
        }
        recorder.add(now -> incident.shiftedBy(now - scheduler.nanos()).toEvent(now));
        if (incident.kind().endsRun()) {
            var _ =
                    stop.cutShortBecauseOf(
                            new ClusterException.EnvironmentFailed(incident.sentence()));
        }
    }

    /// Records that the run as a whole broke a rule.
    public void recordBrokenRule(String rule, String sentence) {
        recorder.recordBreach(new Breach(rule, sentence, List.of()));
    }

    /// Releases what the final checks hold, and closes the clients if the run was cut short. Call it when the scheduler has stopped.
    public void close() {
        healing.close();
        if (recorder.phase() != RunPhase.END) {
            leaders.stop();
            clients.close();
        }
    }

    /// The rate that the warm-up has chosen; empty if there was none, or it has not ended.
    public Optional<ChosenRate> chosenRate() {
        return traffic.chosenRate();
    }

    /// What the start has done about data from before the run; empty if it has found none.
    public Optional<String> noteOnOldData() {
        return keys.noteOnOldData();
    }

    /// The strikes so far, with their actual times and nodes.
    public List<Strike> strikes() {
        return load.strikes();
    }

    /// The plan with the strikes that the run has added; empty if it has added none.
    public Optional<Scenario> extendedPlan() {
        return load.extendedPlan();
    }

    /// The number of changes that clients have sent a second time, as the plan asked.
    public long sentRetries() {
        return clients.retries.sent;
    }

    /// Whether the run has not begun yet, because its images are being built or pulled.
    public boolean isPreparingImages() {
        return !images.isDone();
    }

    /// The current state of the run, for the progress line.
    public Progress progress() {
        RunPhase phase = recorder.phase();
        return new Progress(
                new Progress.Stage(
                        phase,
                        phase == RunPhase.LOAD ? timetable.measureRemainingLoadNanos() : 0,
                        cluster.findWait().or(readiness.waits()::findCurrent),
                        scheduler.nanos()),
                new Progress.Counts(clients.ok, clients.failed, clients.unknown),
                load.faultsInForce(),
                leaders.last(),
                Optional.ofNullable(violation),
                recorder.failures.describe());
    }
}
