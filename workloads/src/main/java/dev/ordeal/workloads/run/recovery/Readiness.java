package dev.ordeal.workloads.run.recovery;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.cluster.supervision.StartPatience;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.clients.UntilAnswered;
import dev.ordeal.workloads.run.control.OpenWaits;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.run.control.RunException;
import dev.ordeal.workloads.run.recording.LeaderWatch;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.templates.TemplateLoad;
import dev.ordeal.workloads.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Waits until the cluster serves clients: at the start, between two rounds of faults, and after the load.
public final class Readiness {
    private final RunSpec spec;
    private final Workload workload;
    private final RunPlan plan;
    private final Duration startTimeout;
    private final int valueBytes;
    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Polling polling;
    private final Clients clients;
    private final Recorder recorder;
    private final LeaderWatch leaders;
    private final Demands demands;
    private final OpenWaits waits;
    private @Nullable TemplateLoad templates;

    /// The first node that ended while the cluster began to answer; null: none.
    private NemesisEvent.@Nullable NodeFailed endedAtStart;

    /// The time limit of the current step of the start; null in the cluster `sim`, which never extends it.
    private @Nullable StartPatience patienceOfStep;

    public Readiness(
            Scenario scenario,
            Cluster cluster,
            Clients clients,
            Recorder recorder,
            LeaderWatch leaders) {
        this.leaders = leaders;
        this.spec = scenario.spec();
        this.workload = spec.workload();
        this.plan = scenario.plan();
        this.startTimeout = scenario.rules().waits().startTimeout();
        this.valueBytes = scenario.rules().settings().valueBytes();
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.polling = new Polling(scheduler);
        this.waits = new OpenWaits(scheduler);
        this.clients = clients;
        this.recorder = recorder;
        this.demands =
                new Demands(
                        workload,
                        cluster,
                        clients,
                        plan.demands(),
                        workload.key(spec.keys()),
                        spec.cluster() != RunSpec.ClusterKind.SIM);
    }

    /// What the run is waiting for, in any of its phases.
    public OpenWaits waits() {
        return waits;
    }

    /// Null unless the load is that of test templates, and the cluster has started.
    public @Nullable TemplateLoad templates() {
        return templates;
    }

    /// Remembers the first node that ended unexpectedly during the start. This shortens the wait, and explains a failed start.
    public void noteFailureAtStart(NemesisEvent.NodeFailed failure) {
        if (failure.hasEnded() && !failure.isRoutine() && endedAtStart == null) {
            endedAtStart = failure.at(scheduler.nanos());
        }
    }

    /// Runs the opening operations of each key, if the workload has any, or the first commands of the test templates. Fails with a
    /// [RunException] if they get no answer.
    public CompletableFuture<Void> runOpeningOperations() {
        if (workload.own().filter(OwnLoad::usesTemplates).isPresent()) {
            templates =
                    new TemplateLoad(
                            spec, cluster.testTemplates().orElseThrow(), clients, recorder);
            return trackStep(
                            "the first command",
                            polling.until(newStartTimeLimit(), templates::advanceFirst))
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
            workload.openings(workload.key(key)).forEach(opening -> openings.add(opening, client));
        }
        return trackStep(
                        "the opening operations",
                        polling.until(newStartTimeLimit(), openings::advance))
                .thenAccept(opened -> requireAnswer(opened, "the opening operations"));
    }

    private void requireAnswer(boolean answered, String what) {
        if (answered) {
            return;
        }
        String padding =
                valueBytes == 0
                        ? ""
                        : " with values of %s bytes (--value-size)".formatted(valueBytes);
        String problem = "the cluster started but did not answer " + what + padding;
        if (endedAtStart != null) {
            throw new RunException(
                    "%s: %s; %s"
                            .formatted(
                                    problem,
                                    endedAtStart.sentence(),
                                    clients.failures() + cluster.explainStart()));
        }
        throw new RunException.Unanswered(
                "%s within %s: %s".formatted(problem, describeStartLimit(), clients.failures()));
    }

    private String describeStartLimit() {
        return Optional.ofNullable(patienceOfStep)
                .flatMap(StartPatience::findExtendedLimit)
                .map(limit ->
                        "%s s (--start-timeout, extended while the nodes wrote files)"
                                .formatted(limit.toSeconds()))
                .orElseGet(() -> "%s s (--start-timeout)".formatted(startTimeout.toSeconds()));
    }

    /// Waits for a leader and for the first answers. Fails with a [RunException] if they do not come.
    public CompletableFuture<Void> awaitFirstAnswers() {
        // A program that buffers its log may lead long before the line appears.
        boolean awaitsLeader = cluster.tellsLeaders() && !spec.findsLeaderInLogs();
        CompletableFuture<Boolean> hasLeader =
                polling.until(
                        newStartTimeLimit(), () -> !awaitsLeader || leaders.last().isPresent());
        noteStatusLater(hasLeader);
        return trackStep("a leader", hasLeader)
                .thenCompose(led -> led ? completedFuture(null) : noteNoLeader())
                .thenCompose(
                        noted -> templates == null ? sendFirstRequests() : completedFuture(true))
                // A server that sends only GraphQL errors has started, and gets a verdict.
                .thenApply(answered -> answered || clients.answers.hasGraphQlError())
                .thenAccept(answered ->
                        requireAnswer(
                                answered || cluster.breach().isDone(),
                                workload.own().isPresent()
                                        ? "any of its " + workload.name()
                                        : "a change and a read"));
    }

    private CompletableFuture<Void> noteNoLeader() {
        return cluster.explainNoLeader()
                .thenAccept(why ->
                        cluster.note(
                                "warning: no node leads, so no fault can aim at the leader: "
                                        + why));
    }

    /// Asks for the status of the nodes if they still have no leader after half of their time. Nodes that tell it have started.
    private void noteStatusLater(CompletableFuture<Boolean> hasLeader) {
        StartPatience patience = patienceOfStep;
        if (patience == null || hasLeader.isDone()) {
            return;
        }
        Runnable noteStatus =
                () -> {
                    if (!hasLeader.isDone()) {
                        var _ =
                                cluster.status()
                                        .thenAccept(nodes -> {
                                            if (!nodes.isEmpty()) {
                                                patience.noteAnswer();
                                            }
                                        });
                    }
                };
        var _ = scheduler.after(startTimeout.toNanos() / 2, noteStatus);
    }

    private CompletableFuture<Boolean> sendFirstRequests() {
        LongPredicate isOver = newStartTimeLimit();
        return trackStep(
                "the first answers",
                sendUntilAnswered(isOver, 0, /* afterFaults= */ false, demands.routeInTurn()));
    }

    /// Shows a step of the start in the progress line, with the [time limit][#newStartTimeLimit] that was started last.
    public <T> CompletableFuture<T> trackStep(String what, CompletableFuture<T> step) {
        StartPatience patience = patienceOfStep;
        return patience == null
                ? waits.track(what, startTimeout.toNanos(), step)
                : waits.track(() -> patience.toWait(what), step);
    }

    /// Starts the time limit for one step of the start, and returns a test of whether it has expired at a given time. Real nodes get
    /// more time while they write files, until they answer.
    public LongPredicate newStartTimeLimit() {
        if (spec.cluster() == RunSpec.ClusterKind.SIM) {
            return polling.patience(startTimeout.toNanos());
        }
        List<Path> folders = cluster.nodes().stream().map(cluster::nodeDirectory).toList();
        StartPatience patience =
                new StartPatience(
                        startTimeout.plusNanos(commandNanos()), folders, scheduler.nanos());
        patienceOfStep = patience;
        return now -> {
            if (clients.ok > 0) {
                patience.noteAnswer();
            }
            recorder.failures.lastError().ifPresent(patience::noteFailure);
            NemesisEvent.NodeFailed ended = endedAtStart;
            return (ended != null && now - ended.timeNanos() > LiveCluster.WITHOUT_A_NODE.toNanos())
                    || clients.hasFailedAssertion
                    || patience.isOver(now);
        };
    }

    /// Restarts the nodes that are down, and waits until the cluster is ready for the next round of faults. Completes with whether
    /// all nodes reported their status and the cluster answered in time.
    public CompletableFuture<Boolean> awaitRecovery(BooleanSupplier isLoadOver) {
        cluster.calm();
        LongPredicate isOver =
                polling.patience(healingNanos())
                        .or(now -> isLoadOver.getAsBoolean() || !demands.canSpareSome());
        return cluster.restart()
                .thenCompose(restarted -> awaitStatusOfAllNodes(isOver))
                .thenCompose(reported ->
                        reported
                                ? awaitAnswers(isOver, demands.routeInTurn())
                                : completedFuture(false));
    }

    /// Polls until every node that is not lost reports its status. Completes with false if the time is over first.
    private CompletableFuture<Boolean> awaitStatusOfAllNodes(LongPredicate isOver) {
        return cluster.status()
                .thenCompose(nodes -> {
                    boolean done =
                            !cluster.tellsLeaders()
                                    || nodes.size()
                                            == cluster.nodes().size() - cluster.lost().size();
                    return done || isOver.test(scheduler.nanos())
                            ? completedFuture(done)
                            : polling.pause().thenCompose(later -> awaitStatusOfAllNodes(isOver));
                });
    }

    /// Completes with whether the cluster answered a read and a change after the load, within the time limit.
    public CompletableFuture<Boolean> awaitAnswers(LongPredicate isOver) {
        // The recorded seeds of the simulator depend on the order of its operations, and it has
        // time to ask every node.
        boolean asksLeaderFirst = spec.cluster() != RunSpec.ClusterKind.SIM;
        return awaitAnswers(
                isOver,
                demands.routeToEveryNode(
                        () -> leaders.last().filter(name -> asksLeaderFirst).map(NodeId::new)));
    }

    private CompletableFuture<Boolean> awaitAnswers(LongPredicate isOver, Demands.Routing routing) {
        return templates == null
                ? sendUntilAnswered(isOver, healingNanos() / 2, /* afterFaults= */ true, routing)
                : polling.until(isOver, templates::advanceDrivers);
    }

    /// Returns the key that [#awaitAnswers] changed successfully. With the user's own operations, it is always the first key.
    public Optional<String> changedKey() {
        return workload.own().isPresent() ? Optional.of(workload.key(1)) : demands.changedKey();
    }

    /// Sends reads and changes until the cluster has answered them. Completes with false if the time is over first.
    ///
    /// @param readsFirstNanos for how long a key is changed only after it was read
    private CompletableFuture<Boolean> sendUntilAnswered(
            LongPredicate isOver,
            long readsFirstNanos,
            boolean afterFaults,
            Demands.Routing routing) {
        long began = scheduler.nanos();
        LongPredicate round =
                workload.own().isPresent()
                        ? demands.ofKinds(began, afterFaults, routing)::advance
                        : demands.round(began, began + readsFirstNanos, afterFaults, routing)
                                ::advance;
        return polling.until(isOver, () -> round.test(scheduler.nanos()));
    }

    /// The time limit for each step after the load: for the first answers, for the final reads, and for the nodes to agree.
    public long healingNanos() {
        return spec.cluster().healing().toNanos() + commandNanos();
    }

    /// Returns the extra time that test commands get: one operation timeout for each command of the phase that has the most.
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
}
