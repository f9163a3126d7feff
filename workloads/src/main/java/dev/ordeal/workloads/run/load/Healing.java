package dev.ordeal.workloads.run.load;

import static dev.ordeal.checker.history.Nanos.SECOND;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.events.RefusedFinalReads;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Breach;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.Wait;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.workloads.plan.LoadPlan;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.clients.UntilAnswered;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.run.keys.RunKeys;
import dev.ordeal.workloads.run.recording.DraftHistory;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.recovery.CatchUp;
import dev.ordeal.workloads.run.recovery.CheckReads;
import dev.ordeal.workloads.run.recovery.FinalRounds;
import dev.ordeal.workloads.run.recovery.ProgressProbes;
import dev.ordeal.workloads.run.recovery.Readiness;
import dev.ordeal.workloads.run.recovery.SettlingReads;
import dev.ordeal.workloads.run.templates.TemplateLoad;
import dev.ordeal.workloads.workload.DescribedWorkload;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The part of a run after its faults: waits until the cluster answers again, makes the final reads, and waits until
/// the nodes agree. Each step has a time limit, after which the run goes on and the record shows what is missing.
public final class Healing {
    /// The number of final reads of each key, if not every node must be read.
    private static final int FINAL_READS = 3;

    private static final long SLOW_AGREEMENT_NANOS = 3 * SECOND;

    /// The time in which a node writes out its buffered records, also if its threads wake late.
    private static final long FLUSH_NANOS = SECOND / 4;

    private final Scenario scenario;
    private final RunSpec spec;
    private final Workload workload;
    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Polling polling;
    private final Clients clients;
    private final Recorder recorder;
    private final Readiness readiness;
    private final RunKeys keys;
    private final long healingNanos;

    /// The pause before the final reads.
    private final Duration settle;

    /// Null: no check of the user reads or waits within the run.
    private final @Nullable FinalRounds finalRounds;

    /// Null unless the final reads [wait for each key to settle][Scenario#settlesFinalReads].
    private final @Nullable SettlingReads settlingReads;

    /// Null until the faults are healed, and for workloads without the check `progress of operations`.
    private @Nullable ProgressProbes probes;

    /// Final reads of the keys that only episodes or extensions of the load use.
    private final Set<Operation> moreReads = new LinkedHashSet<>();

    /// The number of values that the waits for followers have written.
    private int usedValues;

    public Healing(
            Scenario scenario,
            Cluster cluster,
            Clients clients,
            Recorder recorder,
            Readiness readiness,
            RunKeys keys,
            @Nullable Function<DraftHistory, List<Finding>> checkPrograms) {
        this.scenario = scenario;
        this.spec = scenario.spec();
        this.workload = spec.workload();
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.polling = new Polling(scheduler);
        this.clients = clients;
        this.recorder = recorder;
        this.readiness = readiness;
        this.keys = keys;
        this.healingNanos = readiness.healingNanos();
        this.settle = Patience.settle(spec, scenario.rules());
        this.settlingReads =
                scenario.settlesFinalReads()
                        ? new SettlingReads(
                                scenario,
                                cluster,
                                clients,
                                recorder,
                                healingNanos,
                                () -> isBeyondRecovery(scenario.spec(), cluster))
                        : null;
        boolean checksRead = checkPrograms != null || !spec.finalChecks().declared().isEmpty();
        this.finalRounds =
                checksRead && !scenario.endsWithLoad()
                        ? new FinalRounds(
                                scenario,
                                cluster,
                                recorder,
                                () -> new CheckReads(clients, scheduler, healingNanos),
                                checkPrograms)
                        : null;
    }

    /// Whether more than half of the nodes that serve clients have ended by themselves, so that a wait for answers is in vain. A simulation
    /// waits nevertheless, because that costs little, and its verdict can then say that the cluster made no progress.
    static boolean isBeyondRecovery(RunSpec spec, Cluster cluster) {
        if (!spec.cluster().isRealTime()) {
            return false;
        }
        List<NodeId> nodes = cluster.clientNodes();
        return 2 * nodes.stream().filter(cluster.failed()::contains).count() > nodes.size();
    }

    /// Starts the time limit of a step that needs answers.
    private LongPredicate newAnswerLimit() {
        return polling.patience(healingNanos).or(now -> isBeyondRecovery(spec, cluster));
    }

    /// Whether a real node has ended again after its restart.
    private boolean hasFailedForGood(NodeId node) {
        return spec.cluster().isRealTime() && cluster.failed().contains(node);
    }

    private boolean isGone(NodeId node) {
        return cluster.lost().contains(node) || hasFailedForGood(node);
    }

    /// Shows a step in the progress line, with the time limit that each of them has.
    private <T> CompletableFuture<T> track(String what, CompletableFuture<T> step) {
        return readiness.waits().track(what, healingNanos, step);
    }

    /// Adds a key that the plan's final reads may not cover.
    void addFinalReadsOf(String key) {
        addFinalReads(workload.finalReads(key));
    }

    void addFinalReads(Collection<Operation> reads) {
        moreReads.addAll(reads);
    }

    /// Waits for the cluster to answer, makes the final reads, and waits for the nodes to agree. Call it when all faults are lifted
    /// and all nodes have been restarted.
    ///
    /// @param exam gets a key that has been changed after healing, and completes with whether it has injected further faults
    public CompletableFuture<Void> run(Function<String, CompletableFuture<Boolean>> exam) {
        CompletableFuture<Void> reads =
                scenario.endsWithLoad()
                        ? skipReads()
                        : awaitRecovery()
                                .thenCompose(hasRecovered -> examineIf(hasRecovered, exam))
                                .thenCompose(examined -> settleAndRead());
        return reads.thenCompose(read -> awaitStuckOperations(ProgressProbes::probeKeys))
                .thenCompose(read ->
                        track(
                                "the nodes to agree",
                                awaitAgreement(scheduler.nanos() + healingNanos)))
                .thenCompose(agreed -> awaitNodeRecords());
    }

    /// Completes with whether the cluster has answered, and its followers have caught up.
    private CompletableFuture<Boolean> awaitRecovery() {
        return awaitProgress()
                .thenCompose(
                        answered -> awaitFollowers().thenApply(caughtUp -> answered && caughtUp));
    }

    /// Only a cluster that has recovered gets its exam, because a new leader might repair what has kept it from that.
    private CompletableFuture<Boolean> examineIf(
            boolean hasRecovered, Function<String, CompletableFuture<Boolean>> exam) {
        String key = readiness.changedKey().orElse(null);
        if (!hasRecovered || key == null || scenario.exam().isEmpty()) {
            return completedFuture(false);
        }
        addFinalReadsOf(key);
        return readiness
                .waits()
                .track("the exam", Wait.NO_LIMIT, exam.apply(key))
                .thenCompose(hasStruck -> hasStruck ? awaitRecovery() : completedFuture(false));
    }

    /// Gives nodes that record their applied entries the time to write them out. A node that has only just caught up reports that in its
    /// status first, and its record would end behind the others.
    private CompletableFuture<Void> awaitNodeRecords() {
        return spec.cluster() != RunSpec.ClusterKind.SIM && spec.nodesRecordElections()
                ? idle(FLUSH_NANOS)
                : completedFuture(null);
    }

    public void close() {
        if (finalRounds != null) {
            finalRounds.close();
        }
    }

    private CompletableFuture<Boolean> awaitProgress() {
        if (scenario.checks().contains(DescribedWorkload.PROGRESS_CHECK)
                && workload instanceof DescribedWorkload described) {
            probes =
                    new ProgressProbes(
                            described,
                            cluster,
                            clients,
                            recorder,
                            Patience.of(scenario).ofProgress(),
                            healingNanos);
        }
        return track("the healed cluster to answer", readiness.awaitAnswers(newAnswerLimit()))
                .thenCompose(answered ->
                        answered
                                ? completedFuture(true)
                                : awaitStuckOperations(ProgressProbes::awaitKinds)
                                        .thenApply(over -> false));
    }

    /// Gives the operations of an application more time to work again, if the run checks their progress.
    private CompletableFuture<Void> awaitStuckOperations(
            Function<ProgressProbes, CompletableFuture<Void>> wait) {
        if (probes == null || isBeyondRecovery(spec, cluster)) {
            return completedFuture(null);
        }
        long limitNanos = Math.max(healingNanos, Patience.of(scenario).ofProgress().toNanos());
        return readiness
                .waits()
                .track("failing operations to work again", limitNanos, wait.apply(probes));
    }

    /// Waits until the followers have caught up with the change made after the load, if the run needs that. Completes with false if the time is over first.
    private CompletableFuture<Boolean> awaitFollowers() {
        String key = readiness.changedKey().orElse(null);
        if (key == null || !CatchUp.isNeeded(scenario, cluster)) {
            return completedFuture(true);
        }
        addFinalReadsOf(key);
        return track(
                "the followers to catch up",
                new CatchUp(
                                workload,
                                cluster,
                                clients,
                                key,
                                () -> LoadPlan.valueAfterHealing(usedValues++),
                                this::hasFailedForGood)
                        .run(healingNanos));
    }

    private CompletableFuture<Void> skipReads() {
        recorder.enter(RunPhase.FINAL);
        return completedFuture(null);
    }

    /// Waits for open operations and for the pause before the final reads, and then makes those reads, in rounds if checks of the
    /// user take part.
    private CompletableFuture<Void> settleAndRead() {
        return polling.until(
                        polling.patience(spec.operationTimeout().toNanos() + SECOND), clients::idle)
                .thenCompose(idle ->
                        readiness
                                .waits()
                                .track("queued work to finish", settle.toNanos(), waitToSettle()))
                .thenRun(clients::giveUp)
                .thenCompose(settled ->
                        finalRounds == null ? runFinalReads() : runFinalRounds(finalRounds));
    }

    private CompletableFuture<Void> runFinalRounds(FinalRounds rounds) {
        long limitNanos = Patience.of(scenario).longest().toNanos() + healingNanos;
        return readiness
                .waits()
                .track(
                        "the data that the checks expect",
                        limitNanos,
                        rounds.run(settle, this::runFinalReads));
    }

    /// Enters the final phase, and makes one round of final reads.
    private CompletableFuture<Void> runFinalReads() {
        recorder.enter(RunPhase.FINAL);
        if (settlingReads != null) {
            return track("the final reads", keys.readAll(readsOfKeysInUse(), settlingReads));
        }
        clients.refusingNodes.beginFinalReads();
        long began = scheduler.nanos();
        TemplateLoad templates = readiness.templates();
        BooleanSupplier reads =
                templates == null ? buildFinalReads()::advance : templates::advanceLast;
        long attemptNanos = spec.operationTimeout().toNanos() + SECOND;
        Supplier<CompletableFuture<Boolean>> readAgain =
                () -> polling.until(polling.patience(attemptNanos), reads);
        return track("the final reads", polling.until(newAnswerLimit(), reads))
                .thenCompose(answered ->
                        answered
                                ? completedFuture(null)
                                : awaitStuckOperations(
                                        stuck -> stuck.awaitFinalReads(began, readAgain)))
                .thenRun(clients::giveUp)
                .thenCompose(read -> keys.readRetired(nodesToRead()))
                .thenRun(this::recordSkippedNodes);
    }

    private void recordSkippedNodes() {
        Map<String, String> errors = clients.refusingNodes.skipped();
        if (!errors.isEmpty()) {
            recorder.add(now -> RefusedFinalReads.event(now, errors));
        }
    }

    /// Gives an application time for its queued work.
    private CompletableFuture<?> waitToSettle() {
        // Polling is part of the schedule that stored plans repeat.
        return !cluster.sleepsWhenIdle() && settle.equals(Patience.settle(spec, RunRules.DEFAULT))
                ? idle(settle.toNanos())
                : FinalRounds.sleep(cluster, settle);
    }

    /// Lets some time pass, in the steps in which the run polls.
    private CompletableFuture<Void> idle(long nanos) {
        return polling.until(polling.patience(nanos), () -> false).thenAccept(over -> {});
    }

    /// Returns the nodes through which every key must be read; empty if any node may answer a final read.
    private List<NodeId> nodesToRead() {
        List<NodeId> nodes =
                new ArrayList<>(workload.readsEveryNode() ? cluster.nodes() : List.of());
        nodes.removeIf(it -> isGone(it) || !clients.pool.hasClientOf(it));
        return nodes;
    }

    private Collection<Operation> readsOfKeysInUse() {
        Set<Operation> planned = new LinkedHashSet<>(scenario.plan().finalReads());
        planned.addAll(moreReads);
        return keys.finalReads(planned);
    }

    /// Builds the final reads without sending them. Every key is read several times, each time through another client, or through
    /// every node that has a client.
    private UntilAnswered buildFinalReads() {
        Collection<Operation> reads = readsOfKeysInUse();
        List<NodeId> nodes = nodesToRead();
        UntilAnswered batch = new UntilAnswered(workload, clients).backingOff();
        int rounds =
                workload.own().isPresent() ? 1 : FINAL_READS; // The user's may change something.
        for (int round = 0; nodes.isEmpty() && round < rounds; round++) {
            int client = round;
            for (Operation read : reads) {
                batch.add(read, client++);
            }
        }
        reads.forEach(read ->
                nodes.stream()
                        .filter(node -> cluster.serves(node, read.f()))
                        .forEach(node -> batch.add(read, node)));
        return batch;
    }

    /// Waits until all nodes that are not lost have applied the same entries, up to the same commit index, and are members again
    /// if a fault changed the members, or until the time limit.
    private CompletableFuture<Void> awaitAgreement(long untilNanos) {
        if (!cluster.tellsLeaders()) {
            return completedFuture(null); // These nodes do not report what they have applied.
        }
        return cluster.status()
                .thenCompose(nodes -> {
                    boolean allReported =
                            nodes.size()
                                    == cluster.nodes().stream()
                                            .filter(node -> !isGone(node))
                                            .count();
                    long states =
                            nodes.values().stream().map(Healing::appliedState).distinct().count();
                    boolean done = (allReported && states == 1) || isBeyondRecovery(spec, cluster);
                    Set<NodeId> nonVoters = done ? findNonVoters(nodes.values()) : Set.of();
                    if (done && nonVoters.isEmpty()) {
                        return completedFuture(null);
                    }
                    if (scheduler.nanos() < untilNanos) {
                        return pauseBeforeAskingAgain(untilNanos)
                                .thenCompose(later -> awaitAgreement(untilNanos));
                    }
                    recordNonVoters(nonVoters);
                    return completedFuture(null);
                });
    }

    /// A search pays for each question, so it asks seldom once the nodes have disagreed for some time.
    private CompletableFuture<Void> pauseBeforeAskingAgain(long untilNanos) {
        long waitedNanos = healingNanos - (untilNanos - scheduler.nanos());
        return cluster.isExact() && waitedNanos > SLOW_AGREEMENT_NANOS
                ? new LoadTime(scheduler, new CompletableFuture<>()).waitFor(2 * SECOND)
                : polling.pause();
    }

    private static List<Object> appliedState(NodeStatus node) {
        return List.of(node.appliedIndex(), node.commitIndex(), node.digest());
    }

    private void recordNonVoters(Set<NodeId> nonVoters) {
        if (!nonVoters.isEmpty()) {
            String names = nonVoters.stream().map(NodeId::name).collect(Collectors.joining(", "));
            String sentence =
                    "without a vote %s s after healing, though added again: %s"
                            .formatted(healingNanos / SECOND, names);
            recorder.recordBreach(
                    new Breach("removed servers return", sentence, List.copyOf(nonVoters)));
        }
    }

    /// Returns the nodes that some node does not count as voters, after simulated faults that changed the members. It is empty for
    /// real nodes, because nobody guarantees how long they need to catch up.
    private Set<NodeId> findNonVoters(Collection<NodeStatus> nodes) {
        if (spec.cluster() != RunSpec.ClusterKind.SIM
                || !scenario.plan().needs(Control.MEMBERSHIP)) {
            return Set.of();
        }
        Set<NodeId> nonVoters = new TreeSet<>(cluster.roles().selectVoters(cluster.nodes()));
        nonVoters.removeAll(cluster.lost());
        nonVoters.removeIf(it -> nodes.stream().allMatch(node -> node.voters().contains(it)));
        return Collections.unmodifiableSet(nonVoters);
    }
}
