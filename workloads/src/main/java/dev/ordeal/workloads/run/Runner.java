package dev.ordeal.workloads.run;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.LoadAnswers;
import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Breach;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.LiveCluster;
import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.StartPatience;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.DescribedWorkload;
import dev.ordeal.workloads.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Carries out a plan on a cluster and records everything. Create one for each run, and call its methods on the scheduler's
/// thread.
///
/// ```
/// start    start the nodes; wait for a leader, and for answers to a change and a read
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
    private static final long MILLI = 1_000_000L;
    private static final long SECOND = 1_000 * MILLI;

    /// The time limit for healing and final reads after an interrupt.
    private static final long INTERRUPTED_BOUND = 6 * SECOND;

    /// The longest extension of the load for late faults.
    private static final long LATE_BOUND = 60 * SECOND;

    /// The number of final reads of each key, if not every node must be read.
    private static final int FINAL_READS = 3;

    /// The time between two attempts while waiting for a condition.
    private static final long RETRY_INTERVAL = 50 * MILLI;

    private final RunSpec spec;
    private final Workload workload;
    private final RunPlan plan;
    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Recorder recorder;
    private final LeaderWatch leaders;
    private final Clients clients;
    private final Demands demands;
    private final EpisodeRunner episodes;
    private Rounds rounds;
    private RecoveryWait recoveryWait;
    private final CompletableFuture<Void> loadOver = new CompletableFuture<>();

    /// The end of the other faults. The load goes on after it until an upgrade is complete.
    private final CompletableFuture<Void> faultsOver;

    private CompletableFuture<Void> rollout = completedFuture(null);

    /// Null unless the run has the check of compatible versions.
    private @Nullable VersionProbes versions;

    private final CompletableFuture<Void> cut = new CompletableFuture<>();
    private final Duration startTimeout;

    /// The pause before the reads of the end.
    private Duration settle;

    /// How long described operations may stay without an answer after healing; zero: only for the usual time limit.
    private Duration recoveryTime = Duration.ZERO;

    /// Null until the faults are healed, and for workloads without the check `progress of operations`.
    private @Nullable ProgressProbes probes;

    private boolean checksProgress;

    /// Serial episodes bring their own reads, and no check looks at the operations after them.
    private boolean endsWithLoad;

    /// Null: no check of the user reads or waits within the run.
    private @Nullable FinalRounds finalRounds;

    private RunPhase phase = RunPhase.START;
    private long loadEndsNanos;

    /// Null unless the load is that of test templates, and the cluster has started.
    private @Nullable TemplateLoad templates;

    private @Nullable Duration loadTimeout;
    private @Nullable Backoff backoff;

    /// The number of planned operations that were due, and of those for which no client was free.
    private int arrived;

    private int skipped;

    private String loadEnded = NemesisEvent.LoadEnded.ON_TIME;

    /// The first violation that was seen during the load; null: none.
    private NemesisEvent.@Nullable ViolationSeen violation;

    /// The first node that ended while the cluster began to answer; null: none.
    private NemesisEvent.@Nullable NodeFailed endedAtStart;

    /// Final reads of the keys that only episodes or extensions of the load use.
    private final Set<Operation> moreReads = new LinkedHashSet<>();

    public Runner(
            RunSpec spec, RunPlan plan, Cluster cluster, HistoryLog history, long originNanos) {
        this(spec, plan, cluster, history, originNanos, ClusterSpec.START_TIMEOUT);
    }

    /// @param originNanos the scheduler's time at time 0 of the history
    /// @param startTimeout the time limit for the first leader and the first answers; real nodes get more while they make progress
    public Runner(
            RunSpec spec,
            RunPlan plan,
            Cluster cluster,
            HistoryLog history,
            long originNanos,
            Duration startTimeout) {
        this.startTimeout = startTimeout;
        this.faultsOver = plan.upgrade().isPresent() ? loadOver.copy() : loadOver;
        this.spec = spec;
        this.settle = Patience.settle(spec, RunRules.DEFAULT);
        this.workload = spec.workload();
        this.plan = plan;
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.recorder = new Recorder(history, scheduler, originNanos);
        if (spec.stopOnViolation()) {
            stopAtViolationOf(spec.checks());
        }
        boolean recordsGaps = cluster.tellsLeaders() && !spec.nodesRecordElections();
        this.leaders = new LeaderWatch(cluster, recorder, recordsGaps);
        this.clients = new Clients(spec, cluster, recorder, plan.episodes());
        this.recoveryWait =
                RecoveryWait.forFailover(
                        () -> workload.own().isPresent() ? clients.ok : clients.answeredChanges);
        this.episodes = new EpisodeRunner(spec, cluster, clients, recorder, loadOver);
        this.demands = new Demands(workload, clients, plan.demands(), !isSimulated());
        this.rounds =
                new Rounds(
                        cluster,
                        recorder,
                        plan.strikesBesideUpgrade(),
                        spec.cluster(),
                        faultsOver,
                        List.of());
    }

    /// Lets the cluster recover before each of these rounds of faults. Call it before [#start].
    public void useLaterRounds(List<Timing.Round> later) {
        rounds =
                new Rounds(
                        cluster,
                        recorder,
                        plan.strikesBesideUpgrade(),
                        spec.cluster(),
                        faultsOver,
                        later);
    }

    /// Keeps the timing of a plan that [has short waits][RunRules#hasShortWaits]. Call it before [#start].
    public void useShortWaits() {
        recoveryWait = RecoveryWait.brief(() -> clients.ok);
    }

    /// Lets the test commands of the load [back off][Backoff]. Call it before [#start].
    public void backOffTestCommands() {
        if (workload.own().map(OwnLoad::pace).isPresent()) {
            backoff = new Backoff();
        }
    }

    /// Lets the user's checks read at the end, and wait for late work. Call it before [#start].
    ///
    /// @param programs runs the check programs; null: they judge only the finished run
    public void readForChecksOf(
            Scenario scenario, @Nullable Function<DraftHistory, List<Finding>> programs) {
        settle = Patience.settle(spec, scenario.rules());
        if (scenario.rules().hasLegacyReads()) {
            recorder.useLegacyFlows();
        }
        recoveryTime = Patience.of(scenario).ofProgress();
        checksProgress = scenario.checks().contains(DescribedWorkload.PROGRESS_CHECK);
        endsWithLoad = scenario.endsWithLoad();
        if (!endsWithLoad && (programs != null || !spec.finalChecks().declared().isEmpty())) {
            finalRounds =
                    new FinalRounds(
                            scenario,
                            cluster,
                            recorder,
                            () -> new CheckReads(clients, scheduler, healingNanos()),
                            programs);
        }
    }

    /// Sends the requests of the [VersionCheck], if the plan has it. Call it before [#start].
    public void compareVersionsOf(Scenario scenario) {
        if (plan.onlyUpgrades() && spec.versionComparison().isPresent()) {
            versions = new VersionProbes(scenario, cluster, clients, recorder);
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
        return orCut(
                cluster.start()
                        .thenRun(leaders::start)
                        .thenCompose(it -> open())
                        .thenCompose(it -> answer())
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

    /// Carries out the load, the healing and the final reads. Call it after [#start]. It does not stop the cluster.
    public CompletableFuture<Void> run() {
        if (cut.isDone()) {
            return cut;
        }
        return orCut(
                (versions == null ? load() : versions.onOldVersion().thenCompose(known -> load()))
                        .thenCompose(loaded -> cluster.restart().exceptionally(this::cutBecauseOf))
                        .thenCompose(restarted ->
                                endsWithLoad
                                        ? skipReads()
                                        : compareVersions()
                                                .thenCompose(compared -> awaitProgress())
                                                .thenCompose(healed -> readBack()))
                        .thenCompose(
                                read -> probes == null ? completedFuture(null) : probes.probeKeys())
                        .thenCompose(read -> agree(scheduler.nanos() + healingNanos()))
                        .thenCompose(agreed -> cluster.lookAtNodes())
                        .thenRun(this::end));
    }

    private void nodeFailed(NemesisEvent.NodeFailed failure) {
        recorder.add(failure::at);
        if (phase == RunPhase.START
                && failure.hasEnded()
                && !failure.isRoutine()
                && endedAtStart == null) {
            endedAtStart = failure.at(scheduler.nanos());
        }
    }

    private CompletableFuture<Void> orCut(CompletableFuture<Void> whole) {
        return CompletableFuture.anyOf(whole, cut).thenAccept(either -> {});
    }

    /// Ends the load, and cuts the run if healing and final reads take longer than [#INTERRUPTED_BOUND]. The record of a cut run
    /// has no end, so that the judge knows what is missing. During the start, it cuts at once.
    public void interrupt() {
        stopEarly(LoadEnded.INTERRUPTED);
        long bound = phase == RunPhase.START ? 0 : INTERRUPTED_BOUND;
        var unused = scheduler.after(bound, () -> cut.complete(null));
    }

    /// Records a rule that the run as a whole broke.
    public void broken(String rule, String sentence) {
        recorder.broken(new Breach(rule, sentence, List.of()));
    }

    /// Ends the clients of a run that was cut. Call it when the scheduler has stopped.
    public void close() {
        if (finalRounds != null) {
            finalRounds.close();
        }
        if (phase != RunPhase.END) {
            leaders.stop();
            clients.close();
        }
    }

    /// Ends the load when the history so far violates one of these checks. Call it before [#start].
    public void stopAtViolationOf(List<String> checks) {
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

    /// Gives the operations of the load another timeout. Call it before [#start].
    public void useLoadTimeout(Duration timeout) {
        loadTimeout = timeout;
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

    public long repeated() {
        return clients.retries.sent;
    }

    public Progress progress() {
        return new Progress(
                phase,
                phase == RunPhase.LOAD ? Math.max(0, loadEndsNanos - scheduler.nanos()) : 0,
                clients.ok,
                clients.failed,
                clients.unknown,
                rounds.current().inForce().or(episodes::inForce),
                leaders.last(),
                Optional.ofNullable(violation));
    }

    /// Carries out the opening operation of each key, if the workload has one.
    private CompletableFuture<Void> open() {
        if (workload.own().filter(OwnLoad::usesTemplates).isPresent()) {
            templates =
                    new TemplateLoad(
                            spec, cluster.testTemplates().orElseThrow(), clients, recorder);
            return until(startPatience(), templates::advanceFirst)
                    .thenAccept(opened -> requireAnswer(opened, "the first command"));
        }
        if (plan.episodes().isEmpty()) {
            return openKeys(1, spec.keys());
        }
        // Episodes need a healthy beginning, and concurrent log-ins are a race of their own.
        CompletableFuture<Void> earlier = completedFuture(null);
        for (int number = 1; number <= spec.keys(); number++) {
            int key = number;
            earlier = earlier.thenCompose(opened -> openKeys(key, key));
        }
        return earlier;
    }

    private CompletableFuture<Void> openKeys(int first, int last) {
        UntilAnswered openings = new UntilAnswered(workload, clients);
        for (int key = first; key <= last; key++) {
            int client = key - 1;
            workload.openings(workload.key(key)).forEach(it -> openings.add(it, client));
        }
        return until(startPatience(), openings::advance)
                .thenAccept(opened -> requireAnswer(opened, "the opening operations"));
    }

    private void requireAnswer(boolean answered, String what) {
        if (answered) {
            return;
        }
        String problem = "the cluster started but did not answer " + what;
        if (endedAtStart != null) {
            throw new RunException(
                    "%s: %s; %s"
                            .formatted(
                                    problem,
                                    endedAtStart.sentence(),
                                    clients.failures() + cluster.explainStart()));
        }
        throw new RunException.Unanswered(
                "%s within %s s (--start-timeout): %s"
                        .formatted(problem, startTimeout.toSeconds(), clients.failures()));
    }

    private CompletableFuture<Void> answer() {
        return until(startPatience(), () -> !cluster.tellsLeaders() || leaders.last().isPresent())
                .thenCompose(led -> demand(startPatience(), 0))
                // A server that sends only GraphQL errors has started, and gets a verdict.
                .thenApply(answered -> answered || clients.answers.hasGraphQlError())
                .thenAccept(answered ->
                        requireAnswer(
                                answered || cluster.breach().isDone(),
                                workload.own().isPresent()
                                        ? "any of its " + workload.name()
                                        : "a change and a read"));
    }

    private CompletableFuture<Void> load() {
        enter(RunPhase.LOAD);
        cluster.beginLoad();
        if (loadTimeout != null) {
            clients.waitLonger(loadTimeout);
        }
        CpuWait cpuBefore = cpuWait();
        long answeredBefore = clients.ok;
        long turnedAwayBefore = cluster.turnedAway();
        long started = scheduler.nanos();
        loadEndsNanos = started + spec.time().toNanos();
        boolean isTimed = plan.episodes().isEmpty();
        if (isTimed) {
            var unused = scheduler.after(spec.time().toNanos(), this::loadTimeOver);
        }
        arrive(plan.arrivals(), started, 0);
        CompletableFuture<Void> healing =
                loadOver.thenRun(() -> {
                    recorder.watchedBy(null);
                    long lasted = scheduler.nanos() - started;
                    long planned = isTimed ? spec.time().toNanos() : lasted;
                    int due = arrived + episodes.sentRequests();
                    recorder.add(
                            now -> new LoadEnded(now, planned, lasted, due, skipped, loadEnded));
                    long answered = clients.ok - answeredBefore;
                    if (answered > 0 && cluster.turnedAway() - turnedAwayBefore >= answered) {
                        recorder.add(now -> LoadAnswers.allTurnedAway(now, answered));
                    }
                    cpuWait()
                            .overloadSince(cpuBefore, lasted, spec.rate())
                            .ifPresent(overload -> recorder.add(overload::toEvent));
                    enter(RunPhase.HEAL);
                    cluster.calm();
                    clients.waitAsUsual();
                });
        CompletableFuture<Void> faults =
                rounds.run(recoveryWait, this::recover).exceptionally(this::cutBecauseOf);
        plan.upgrade().ifPresent(upgrade -> rollOut(upgrade, faults));
        return CompletableFuture.allOf(
                healing,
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
                    episodes.keys().forEach(key -> moreReads.addAll(workload.finalReads(key)));
                    stopEarly(reason.orElse(LoadEnded.ON_TIME));
                });
    }

    /// Waits between two rounds until all nodes are ready, and the cluster has answered a read and a change. If it does not, the load ends,
    /// and the healing shows whether it ever would.
    private CompletableFuture<Void> recover() {
        cluster.calm();
        LongPredicate isOver =
                patience(healingNanos()).or(now -> loadOver.isDone() || !demands.canSpareSome());
        return cluster.restart()
                .thenCompose(restarted -> allReportStatus(isOver))
                .thenCompose(reported ->
                        reported ? demand(isOver, healingNanos() / 2) : completedFuture(false))
                .thenAccept(answered -> {
                    if (!answered) {
                        stopEarly("the cluster did not recover for the next round of faults");
                    }
                });
    }

    private CompletableFuture<Boolean> allReportStatus(LongPredicate isOver) {
        return cluster.status()
                .thenCompose(nodes -> {
                    boolean done =
                            !cluster.tellsLeaders()
                                    || nodes.size()
                                            == cluster.nodes().size() - cluster.lost().size();
                    return done || isOver.test(scheduler.nanos())
                            ? completedFuture(done)
                            : pause().thenCompose(later -> allReportStatus(isOver));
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
    private void loadTimeOver() {
        if (cluster.isExact() || !faultsAreLate()) {
            finishLoad(NemesisEvent.LoadEnded.ON_TIME);
        } else {
            extend(scheduler.nanos() + LATE_BOUND, 1);
        }
    }

    /// The load continues until each kind of fault was effective, and makes up for slow recoveries. Simulated strikes are never late.
    private boolean faultsAreLate() {
        return !isSimulated()
                && (rounds.current().areLate()
                        || !rollout.isDone()
                        || recoveryWait.needsMoreLoad(scheduler.nanos() - loadEndsNanos));
    }

    /// Extends the load by its planned time, again and again until no fault is late or `untilNanos` is reached.
    ///
    /// @param part the number of this extension, from 1
    private void extend(long untilNanos, int part) {
        List<Arrival> more = RunPlan.moreArrivals(spec, part);
        for (Arrival arrival : more) {
            workload.keys(arrival.operation())
                    .forEach(key -> moreReads.addAll(workload.finalReads(key)));
        }
        arrive(more, scheduler.nanos(), 0);
        long bound = Math.min(spec.time().toNanos(), untilNanos - scheduler.nanos());
        var unused =
                until(patience(bound), () -> loadOver.isDone() || !faultsAreLate())
                        .thenAccept(caughtUp -> {
                            if (caughtUp || scheduler.nanos() >= untilNanos) {
                                finishLoad(NemesisEvent.LoadEnded.LATE);
                            } else {
                                extend(untilNanos, part + 1);
                            }
                        });
    }

    /// Begins each operation at its planned time, even if earlier ones are open (an open loop). If no client is free, the
    /// operation is skipped and counted. If it waited instead, a burst would follow each pause of the cluster.
    private void arrive(List<Arrival> arrivals, long startedNanos, int next) {
        for (int i = next; i < arrivals.size() && !loadOver.isDone(); i++) {
            Arrival arrival = arrivals.get(i);
            long wait = startedNanos + arrival.atNanos() - scheduler.nanos();
            if (wait > 0) {
                int rest = i;
                var unused = scheduler.after(wait, () -> arrive(arrivals, startedNanos, rest));
                return;
            }
            if (!recoveryWait.admitsOperation(startedNanos + arrival.atNanos())) {
                continue;
            }
            arrived++;
            if (templates != null) {
                templates.arrive(arrival.operation());
                continue;
            }
            Optional<ClientSlot> free = clients.free(arrival.slot(), arrival.operation());
            if (free.isEmpty() || !begin(free.get(), arrival)) {
                skipped++;
            }
        }
    }

    /// @return false if test commands back off from the client's node
    private boolean begin(ClientSlot client, Arrival arrival) {
        if (backoff != null && !backoff.allows(client.node(), scheduler.nanos())) {
            return false;
        }
        clients.begin(
                client,
                arrival.operation(),
                arrival.retries(),
                completion -> {
                    if (backoff != null) {
                        backoff.note(client.node(), completion, scheduler.nanos());
                    }
                });
        return true;
    }

    /// The time limit for each step after the load: for the first answers, for the final reads, and for the nodes to agree.
    private long healingNanos() {
        return spec.cluster().healing().toNanos() + commandNanos();
    }

    /// What test commands may take beyond the usual limits, if each runs once.
    private long commandNanos() {
        return workload.own()
                        .filter(own -> own.pace() != null)
                        .map(own ->
                                Math.max(
                                        own.load().size(),
                                        Math.max(own.first().size(), own.last().size())))
                        .orElse(0)
                * spec.operationTimeout().toNanos();
    }

    /// Completes with true when the cluster has answered a change and a read, or with false if the time limit is reached first.
    ///
    /// @param readsFirstNanos for how long a key is changed only after it was read
    private CompletableFuture<Boolean> demand(LongPredicate isOver, long readsFirstNanos) {
        if (templates != null) {
            return phase == RunPhase.START
                    ? completedFuture(true)
                    : until(isOver, templates::advanceDrivers);
        }
        long began = scheduler.nanos();
        LongPredicate round =
                workload.own().isPresent()
                        ? demands.ofKinds(began, phase != RunPhase.START)::advance
                        : demands.round(began, began + readsFirstNanos)::advance;
        return until(isOver, () -> round.test(scheduler.nanos()));
    }

    /// It comes before the requests that test the progress, since their rows would be counted too.
    private CompletableFuture<Void> compareVersions() {
        return versions == null
                ? completedFuture(null)
                : versions.onNewVersion().thenAccept(moreReads::addAll);
    }

    private CompletableFuture<Void> awaitProgress() {
        if (checksProgress && workload instanceof DescribedWorkload described) {
            probes =
                    new ProgressProbes(
                            described, cluster, clients, recorder, recoveryTime, healingNanos());
        }
        return demand(patience(healingNanos()), healingNanos() / 2)
                .thenCompose(answered ->
                        answered || probes == null ? completedFuture(null) : probes.awaitKinds());
    }

    private CompletableFuture<Void> skipReads() {
        enter(RunPhase.FINAL);
        return completedFuture(null);
    }

    private CompletableFuture<Void> readBack() {
        return until(patience(spec.operationTimeout().toNanos() + SECOND), clients::idle)
                .thenCompose(idle -> settle())
                .thenRun(clients::giveUp)
                .thenCompose(settled ->
                        finalRounds == null
                                ? finalPhase()
                                : finalRounds.run(settle, this::finalPhase));
    }

    private CompletableFuture<Void> finalPhase() {
        enter(RunPhase.FINAL);
        long began = scheduler.nanos();
        BooleanSupplier reads = templates == null ? finalReads()::advance : templates::advanceLast;
        long attemptNanos = spec.operationTimeout().toNanos() + SECOND;
        return until(patience(healingNanos()), reads)
                .thenCompose(answered ->
                        answered || probes == null
                                ? completedFuture(null)
                                : probes.awaitFinalReads(
                                        began, () -> until(patience(attemptNanos), reads)))
                .thenRun(clients::giveUp);
    }

    /// Gives an application time for its queued work.
    private CompletableFuture<?> settle() {
        // Polling is part of the schedule that stored plans repeat.
        return !cluster.sleepsWhenIdle() && settle.equals(Patience.settle(spec, RunRules.DEFAULT))
                ? until(patience(settle.toNanos()), () -> false)
                : FinalRounds.sleep(cluster, settle);
    }

    /// Every key is read several times, each time through another client, or through every node that has a client.
    private UntilAnswered finalReads() {
        Set<Operation> reads = new LinkedHashSet<>(plan.finalReads());
        reads.addAll(moreReads);
        List<NodeId> nodes =
                new ArrayList<>(workload.readsEveryNode() ? cluster.nodes() : List.of());
        nodes.removeIf(it -> cluster.lost().contains(it) || !clients.hasClientOf(it));
        UntilAnswered all = new UntilAnswered(workload, clients);
        int rounds =
                workload.own().isPresent() ? 1 : FINAL_READS; // The user's may change something.
        for (int round = 0; nodes.isEmpty() && round < rounds; round++) {
            int client = round;
            for (Operation read : reads) {
                all.add(read, client++);
            }
        }
        reads.forEach(read ->
                nodes.stream()
                        .filter(node -> cluster.serves(node, read.f()))
                        .forEach(node -> all.add(read, node)));
        return all;
    }

    /// Waits until all nodes that are not lost have applied the same entries, up to the same commit index, and are members again
    /// if a fault changed the members, or until the time limit.
    private CompletableFuture<Void> agree(long untilNanos) {
        if (!cluster.tellsLeaders()) {
            return completedFuture(null); // These nodes do not report what they have applied.
        }
        return cluster.status()
                .thenCompose(nodes -> {
                    boolean all = nodes.size() == cluster.nodes().size() - cluster.lost().size();
                    long states = nodes.values().stream().map(Runner::applied).distinct().count();
                    boolean done = all && states == 1;
                    Set<NodeId> outside = done ? outside(nodes.values()) : Set.of();
                    if (done && outside.isEmpty()) {
                        return completedFuture(null);
                    }
                    if (scheduler.nanos() < untilNanos) {
                        return pause().thenCompose(later -> agree(untilNanos));
                    }
                    recordOutside(outside);
                    return completedFuture(null);
                });
    }

    private static List<Object> applied(NodeStatus node) {
        return List.of(node.appliedIndex(), node.commitIndex(), node.digest());
    }

    private void recordOutside(Set<NodeId> outside) {
        if (!outside.isEmpty()) {
            String names = outside.stream().map(NodeId::name).collect(Collectors.joining(", "));
            String sentence =
                    "without a vote %s s after healing, though added again: %s"
                            .formatted(healingNanos() / SECOND, names);
            recorder.broken(new Breach("removed servers return", sentence, List.copyOf(outside)));
        }
    }

    /// The nodes that some node does not count as voters, after simulated faults that changed the members. Nobody guarantees how
    /// long real nodes need to catch up.
    private Set<NodeId> outside(Collection<NodeStatus> nodes) {
        if (!isSimulated() || !plan.needs(Control.MEMBERSHIP)) {
            return Set.of();
        }
        Set<NodeId> outside = new TreeSet<>(cluster.nodes());
        outside.removeAll(cluster.lost());
        outside.removeIf(it -> nodes.stream().allMatch(node -> node.voters().contains(it)));
        return outside;
    }

    private void end() {
        leaders.stop();
        enter(RunPhase.END);
        clients.close();
    }

    /// Then the times of strikes are exact.
    private boolean isSimulated() {
        return spec.cluster() == RunSpec.ClusterKind.SIM;
    }

    private void enter(RunPhase next) {
        phase = next;
        recorder.add(now -> new NemesisEvent.PhaseEntered(now, next));
    }

    /// From a time on, whether it was this long ago.
    private LongPredicate patience(long boundNanos) {
        long deadline = scheduler.nanos() + boundNanos;
        return now -> now >= deadline;
    }

    /// The same for the start: real nodes get more time while they make progress.
    private LongPredicate startPatience() {
        if (isSimulated()) {
            return patience(startTimeout.toNanos());
        }
        List<Path> folders = cluster.nodes().stream().map(cluster::nodeDirectory).toList();
        StartPatience patience =
                new StartPatience(
                        startTimeout.plusNanos(commandNanos()), folders, scheduler.nanos());
        return now -> {
            NemesisEvent.NodeFailed ended = endedAtStart;
            return (ended != null && now - ended.timeNanos() > LiveCluster.WITHOUT_A_NODE.toNanos())
                    || patience.isOver(now);
        };
    }

    /// Completes with true as soon as the condition holds, or with false if it does not hold in time.
    ///
    /// @param isOver whether the time is over at a time of the scheduler
    private CompletableFuture<Boolean> until(LongPredicate isOver, BooleanSupplier holds) {
        boolean done = holds.getAsBoolean();
        return done || isOver.test(scheduler.nanos())
                ? completedFuture(done)
                : pause().thenCompose(later -> until(isOver, holds));
    }

    private CompletableFuture<Void> pause() {
        CompletableFuture<Void> over = new CompletableFuture<>();
        var unused = scheduler.after(RETRY_INTERVAL, () -> over.complete(null));
        return over;
    }
}
