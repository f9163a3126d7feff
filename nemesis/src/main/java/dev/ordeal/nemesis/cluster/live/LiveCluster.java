package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.Incident;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Connection;
import dev.ordeal.nemesis.cluster.Cancellable;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSetup;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Deployer;
import dev.ordeal.nemesis.cluster.DesiredState;
import dev.ordeal.nemesis.cluster.NodeDisks;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.OldVersionException;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.Supervisor;
import dev.ordeal.nemesis.cluster.TestTemplates;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.cluster.Wait;
import dev.ordeal.nemesis.cluster.Workers;
import dev.ordeal.nemesis.cluster.disks.Damage;
import dev.ordeal.nemesis.cluster.supervision.ContainerStart;
import dev.ordeal.nemesis.cluster.supervision.Containers;
import dev.ordeal.nemesis.cluster.supervision.NodeLives;
import dev.ordeal.nemesis.cluster.supervision.NodeWatch;
import dev.ordeal.nemesis.cluster.supervision.RestartState;
import dev.ordeal.nemesis.cluster.supervision.Restarter;
import dev.ordeal.nemesis.cluster.supervision.StartPatience;
import dev.ordeal.nemesis.cluster.supervision.StartedNodes;
import dev.ordeal.nemesis.cluster.supervision.StatusReader;
import dev.ordeal.nemesis.cluster.upgrades.LiveDeployer;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Moment;
import dev.ordeal.nemesis.fault.OutsideFault;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.outside.OutsideServices;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.CallsOutside;
import dev.ordeal.nemesis.system.ClientSessions;
import dev.ordeal.nemesis.system.Download;
import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.FormsCluster;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.HttpStatuses;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.NodeEvidence;
import dev.ordeal.nemesis.system.NodeRoles;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.RunsCommands;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A cluster of real nodes in real time, which a [NodeHost] runs. Changes happen one after the other on one thread; each question to a
/// node has its own virtual thread.
public final class LiveCluster implements Cluster {

    /// A system that lost a node while it started answers within this time, or not at all.
    public static final Duration WITHOUT_A_NODE = Duration.ofSeconds(10);

    /// No client of a run has this process number.
    private static final long PREPARING_PROCESS = 1_000_000_000_000L;

    /// The interval between two questions about the leader while a strike waits for an election.
    private static final long ELECTION_POLL_NANOS = 20_000_000;

    private final ClusterSpec spec;
    private final Scheduler scheduler;
    private final NodeHost host;
    private final NodeDisks disks;
    private final SortedSet<NodeId> nodes;
    private final Workers workers;
    private final NodeLives lives;
    private final Containers containers;
    private final Restarter restarter;
    private final Damage damage;
    private final FaultsInForce faults;
    private final NodeWatch watch;
    private final StatusReader statuses;
    private final CompletableFuture<String> flood = new CompletableFuture<>();
    private volatile Optional<String> setupFailure = Optional.empty();

    /// The time limit of the setup; null unless that is under way.
    private volatile @Nullable StartPatience setupLimit;

    /// Called on the scheduler's thread.
    private Consumer<NodeFailed> onFailure = failure -> {};

    private volatile @Nullable ContainerStart containerStart;
    private volatile @Nullable TestTemplates testTemplates;
    private boolean hasTiming;
    private boolean isExact;

    /// The speeds that apply when the load begins; null: they do not change then.
    private @Nullable Timing ofLoad;

    public LiveCluster(ClusterSpec spec, Scheduler scheduler, NodeHost host) {
        this.spec = spec;
        this.scheduler = scheduler;
        this.host = host;
        this.workers = new Workers(scheduler);
        this.disks = host.disks(spec.directory());
        this.nodes = new TreeSet<>(spec.ids());
        // Each concern has its own random numbers.
        SplittableRandom random = new SplittableRandom(spec.seed());
        this.damage = new Damage(spec, host, random.split());
        this.watch =
                new NodeWatch(
                        spec,
                        host,
                        this::failed,
                        why -> scheduler.after(0, () -> flood.complete(why)));
        this.containers = new Containers(spec, host);
        this.lives = new NodeLives(spec, host, watch, damage, disks, containers);
        this.statuses = new StatusReader(spec, host, lives, watch);
        this.restarter = new Restarter(scheduler, workers, lives, this::report);
        DiskFaults diskFaults = new DiskFaults(workers, host, disks, damage, watch, lives);
        this.faults =
                new FaultsInForce(
                        spec, this, host, workers, watch, lives, containers, diskFaults, random);
    }

    public NodeHost host() {
        return host;
    }

    @Override
    public Scheduler scheduler() {
        return scheduler;
    }

    @Override
    public List<NodeId> nodes() {
        return List.copyOf(nodes);
    }

    @Override
    public List<NodeId> targets() {
        return nodes.stream()
                .filter(node -> !containers.is(node, RestartState.Status.COMPLETED))
                .filter(node -> spec.versions() == null || spec.versions().isInBoth(node))
                .toList();
    }

    @Override
    public Optional<TestTemplates> testTemplates() {
        return Optional.ofNullable(testTemplates);
    }

    @Override
    public boolean serves(NodeId node, String operation) {
        return spec.system().serves(node, operation);
    }

    @Override
    public List<NodeId> clientNodes() {
        return nodes.stream().filter(spec.services()::takesClients).toList();
    }

    @Override
    public CompletableFuture<Void> prepareImages() {
        if (!host.hasContainers()) {
            return CompletableFuture.completedFuture(null);
        }
        return workers.change(host::prepareImages);
    }

    @Override
    public CompletableFuture<Void> start() {
        List<NodeId> all = nodes();
        List<NodeId> first = all.stream().filter(node -> !spec.isAbsent(node)).toList();
        // A trigger or a restart policy in the first start needs the thread of changes.
        Function<Workers.Task, CompletableFuture<Void>> thread =
                isExact || spec.system() instanceof FromImages ? workers::await : workers::change;
        return thread.apply(
                        () -> {
                            if (host.supervisor().isEmpty()
                                    && !CallsOutside.of(spec.system()).isEmpty()) {
                                throw new ClusterException(OutsideServices.NEEDS_VIRTUAL);
                            }
                            if (host.runsLocalPrograms()) {
                                Optional<String> why = spec.system().whyNotInstalled();
                                if (why.isPresent()) {
                                    throw new ClusterException(why.get());
                                }
                            }
                            if (!host.hasContainers()) {
                                spec.systems().forEach(LiveCluster::download);
                            }
                            disks.removeOrphans();
                            if (hasDisks()) {
                                disks.open();
                            }
                            host.prepare();
                            for (TestedSystem version : spec.systems()) {
                                if (version instanceof RunsCommands system) {
                                    system.runCommandsIn(host);
                                }
                            }
                            prepare(all);
                            first.stream()
                                    .filter(node ->
                                            containers.isOnEngine(node)
                                                    || host.life(node) == Life.RUNNING)
                                    .forEach(node -> watch.of(node).started());
                            first.forEach(this::reportEarlierExits);
                            watch.open();
                            startNodes(first);
                            host.afterFirstStart();
                        })
                .thenCompose(reached -> awaitStableStart())
                .thenCompose(stable -> faults.tryOutClocks(first))
                .thenCompose(clocks -> workers.ask(this::prepareSystem))
                .exceptionally(this::failWithExplanation);
    }

    private void reportEarlierExits(NodeId node) {
        BooleanSupplier loggedFailure =
                () -> {
                    watch.lookAtAll(/* wholeLog= */ true);
                    return watch.of(node).hasCrashed();
                };
        containers.judgeEarlierExits(node, loggedFailure).forEach(this::report);
    }

    @Override
    public CompletableFuture<Void> awaitStableStart() {
        if (!containers.hasAnyOnEngine()) {
            return CompletableFuture.completedFuture(null);
        }
        return workers.await(() -> {
            watch.lookAtAll(/* wholeLog= */ true);
            NodeId node = containers.awaitStableStart().orElse(null);
            if (node != null) {
                throw new ClusterException.ProgramFailed(
                        node,
                        node + " keeps exiting while it starts: " + watch.of(node).lastWords());
            }
        });
    }

    private void startNodes(List<NodeId> first) throws InterruptedException {
        if (spec.atStart().system() instanceof FromImages system && !containers.isEmpty()) {
            ContainerStart start =
                    new ContainerStart(spec.atStart(), system, host, lives, containers);
            containerStart = start;
            start.run();
            if (system.testTemplates().isPresent()) {
                ContainerTemplates templates = new ContainerTemplates(first, host, watch);
                templates.awaitSetup(lives.patience(first));
                templates.discover(system.testTemplates().get());
                testTemplates = templates;
            }
            containers.applicationStarted();
        } else {
            reachInOrder(first);
        }
    }

    private @Nullable Void failWithExplanation(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        throw new CompletionException(
                cause instanceof ClusterException
                                && !(cause instanceof ClusterException.EnvironmentFailed)
                                && !(cause instanceof OldVersionException)
                                && !explainStart().isEmpty()
                        ? new ClusterException(cause.getMessage() + explainStart(), cause)
                        : cause);
    }

    @Override
    public String explainStart() {
        ContainerStart start = containerStart;
        return (start == null ? "" : start.explanation())
                + (spec.versions() == null
                        ? ""
                        : ClusterException.DETAIL + "The nodes had the old version.");
    }

    /// Downloads the program of a system, if it is missing.
    public static void download(TestedSystem system) {
        if (system instanceof Downloaded downloaded) {
            fetch(downloaded.download());
        }
        system.clientLibraries().forEach(LiveCluster::fetch);
    }

    private static void fetch(Download download) {
        try {
            download.folder();
        } catch (IOException e) {
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Starts each node when the nodes that its first launch needs are ready.
    private void reachInOrder(List<NodeId> first) throws InterruptedException {
        List<NodeId> left = new ArrayList<>(first);
        Set<NodeId> ready = new TreeSet<>();
        while (!left.isEmpty()) {
            List<NodeId> next = left.stream().filter(it -> ready.containsAll(after(it))).toList();
            if (next.isEmpty()) {
                throw new ClusterException(
                        spec.system().name() + ": each of " + left + " waits for another to start");
            }
            lives.awaitServing(lives.reach(next, DesiredState.of(List.of())));
            lives.awaitInterrupted();
            ready.addAll(next);
            left.removeAll(next);
            if (spec.systemOf(next.getFirst()) instanceof FormsCluster system) {
                system.afterFirstStart(
                        new StartedNodes(List.copyOf(ready), host, lives, watch, statuses));
            }
        }
    }

    private Set<NodeId> after(NodeId node) {
        return spec.system() instanceof Attached
                ? Set.of()
                : spec.systemOf(node).launch(host.inside(node)).after();
    }

    /// Lets the system prepare itself, repeatedly, because there may be no leader yet.
    private @Nullable Void prepareSystem() throws InterruptedException {
        StartPatience patience = lives.patience(nodes());
        setupLimit = patience;
        try {
            return prepareSystem(patience);
        } finally {
            setupLimit = null;
        }
    }

    private @Nullable Void prepareSystem(StartPatience patience) throws InterruptedException {
        List<NodeId> serving =
                spec.services().clientNodes().stream()
                        .filter(node -> serves(node, TestedSystem.SETUP))
                        .toList();
        if (serving.isEmpty()) {
            return null;
        }
        long untilNanos = Long.MAX_VALUE;
        for (int attempt = 0; ; attempt++) {
            if (untilNanos == Long.MAX_VALUE && nodes().stream().anyMatch(lives::isGone)) {
                untilNanos = System.nanoTime() + WITHOUT_A_NODE.toNanos();
            }
            NodeId node = serving.get(attempt % serving.size());
            try (Client client = spec.system().open(host.outside(node), PREPARING_PROCESS)) {
                spec.system().prepare(client);
                setupFailure = Optional.empty();
                return null;
            } catch (InterruptedException | ClusterException e) {
                throw e;
            } catch (Exception e) {
                String error = String.valueOf(e instanceof IOException ? e.getMessage() : e);
                patience.noteFailure(error);
                setupFailure = Optional.of("the setup, which fails with " + Printable.line(error));
                if (System.nanoTime() > untilNanos || patience.isOver(System.nanoTime())) {
                    throw new ClusterException(
                            "%s cannot be prepared through %s: %s"
                                    .formatted(spec.system().name(), node, error),
                            e);
                }
            }
            Thread.sleep(setupPause(attempt));
        }
    }

    /// A quick system is asked often. A heavy one may need minutes, and each attempt takes some of its processor.
    private static Duration setupPause(int attempt) {
        return Duration.ofMillis(Math.clamp(25L * (attempt - 40), 50, 2_000));
    }

    @Override
    public Optional<Wait> findWait() {
        return lives.findWait().or(() -> Optional.ofNullable(setupLimit).map(this::toSetupWait));
    }

    private Wait toSetupWait(StartPatience limit) {
        return limit.toWait(spec.system().waitsFor().or(() -> setupFailure).orElse("the setup"));
    }

    @Override
    public Set<NodeId> failed() {
        return nodes().stream().filter(lives::isGone).collect(Collectors.toSet());
    }

    /// Starts one more node, or one that was there before, with its data. It must then be added to the members by the system's own means.
    /// If the start fails, the node still belongs to the cluster until it [leaves][#leave(NodeId)].
    public CompletableFuture<Void> join(NodeId node) {
        if (nodes.size() == ClusterSpec.MOST) {
            throw new IllegalArgumentException(
                    "a cluster has at most " + ClusterSpec.MOST + " nodes, and this one is full");
        }
        if (!nodes.add(node)) {
            throw new IllegalArgumentException("there is a node " + node + " already");
        }
        return faults.change(() -> prepare(List.of(node)));
    }

    /// Ends a node and removes it from this cluster; completes when its process is dead. Its files remain.
    public CompletableFuture<Void> leave(NodeId node) {
        if (!nodes.remove(node)) {
            throw new IllegalArgumentException("there is no node " + node + ", only " + nodes);
        }
        return workers.change(() -> lives.kill(node));
    }

    @Override
    public Connection connect(NodeId node, long process) {
        return new ClientConnection(
                scheduler,
                () -> spec.system().open(host.outside(node), process),
                process,
                spec.system() instanceof NodeEvidence evidence ? evidence : null,
                faults.repeats(),
                lives::hasAnyEndedSince,
                sessions().map(ClientSessions::maxTimeouts).orElse(1));
    }

    @Override
    public Optional<ClientSessions> sessions() {
        return spec.system() instanceof ClientSessions sessions
                ? Optional.of(sessions)
                : Optional.empty();
    }

    /// The node's address for other nodes. It does not change while the cluster exists.
    public Address peerAddress(NodeId node) {
        return host.inside(node).address(TestedSystem.PEER);
    }

    public Address clientAddress(NodeId node) {
        return host.outside(node).address(TestedSystem.CLIENT);
    }

    public Placement placement(NodeId node) {
        return host.outside(node);
    }

    @Override
    public CompletableFuture<Map<NodeId, NodeStatus>> status() {
        if (!tellsLeaders()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        List<NodeId> asked = nodes();
        return workers.ask(() -> statuses.read(asked));
    }

    private boolean hasDisks() {
        return spec.disks() && host.whyNoDisks().isEmpty();
    }

    private void prepare(List<NodeId> some) {
        some.forEach(host::prepare);
        some.forEach(containers::prepare);
        if (hasDisks()) {
            some.forEach(disks::add);
        }
        faults.prepareClocks(some);
    }

    private void failed(NodeFailed failure) {
        if (spec.versions() != null && spec.versions().isNewJobAtOldNode(failure)) {
            report(failure.excusedBy(Excuse.OLD_VERSION));
            return;
        }
        if (!failure.hasEnded() || containers.isEmpty()) {
            report(failure);
            return;
        }
        NodeId node = new NodeId(failure.node());
        RestartState restart = containers.restartOf(node).orElse(null);
        if (restart == null) {
            report(failure);
            return;
        }
        report(containers.exited(node, failure, watch.of(node).hasCrashed()));
        restarter.schedule(node, restart);
    }

    private void report(NodeFailed failure) {
        if (failure.isFinding()) {
            spec.notes().accept(failure.sentence());
        }
        scheduler.after(0, () -> onFailure.accept(failure));
    }

    @Override
    public CompletableFuture<Optional<NodeStatus>> listMembers() {
        return faults.listMembers();
    }

    @Override
    public NodeRoles roles() {
        return NodeRoles.of(spec.system(), spec.ids());
    }

    @Override
    public CompletableFuture<Void> establishLearners() {
        return faults.establishLearners();
    }

    @Override
    public void allowJoinsDuringFaults() {
        faults.allowJoinsDuringFaults();
    }

    @Override
    public void noteWrite(NodeId node, long sentNanos) {
        faults.noteWrite(node, sentNanos);
    }

    @Override
    public void onMemberEvent(Consumer<LongFunction<NemesisEvent>> listener) {
        faults.onMemberEvent(listener);
    }

    @Override
    public void onNodeFailure(Consumer<NodeFailed> listener) {
        onFailure = listener;
    }

    @Override
    public CompletableFuture<String> flood() {
        return flood;
    }

    @Override
    public CompletableFuture<String> failedStep() {
        return faults.failedStep();
    }

    @Override
    public CompletableFuture<Void> lookAtNodes() {
        List<NodeId> running = nodes().stream().filter(lives::isRunning).toList();
        return workers.await(() -> {
            try {
                running.forEach(host::requireUndisturbed);
                watch.settle();
            } catch (ClusterException e) {
                String why = "the nodes could not be checked at the end: " + e.getMessage();
                host.incidents()
                        .ifPresent(incidents ->
                                incidents.report(
                                        Incident.Kind.CONTROL_LOST, System.nanoTime(), why));
                throw e;
            }
            if (!containers.isEmpty()) {
                containers.awaitRecovery();
                watch.settle();
            }
        });
    }

    @Override
    public Map<String, String> findDoubts() {
        return host.findDoubts();
    }

    @Override
    public void onIncident(Consumer<Incident> listener) {
        Consumer<Incident> onScheduler =
                incident -> scheduler.after(0, () -> listener.accept(incident));
        host.incidents().ifPresent(incidents -> incidents.onIncident(onScheduler));
    }

    @Override
    public void hurry() {
        host.hurry();
    }

    @Override
    public ClusterSetup describeSetup() {
        return host.describeSetup();
    }

    @Override
    public void limitKeptData() {
        host.limitKeptData();
    }

    @Override
    public Map<NodeId, Long> loggedIndexes() {
        Set<NodeId> lost = lost();
        return nodes().stream()
                .filter(node -> !lost.contains(node) && !watch.hasEnded(node))
                .collect(Collectors.toMap(node -> node, watch::lastLoggedIndex));
    }

    @Override
    public CompletableFuture<Void> restart() {
        if (host.whyNot(Control.KILL).isPresent()) {
            return CompletableFuture.completedFuture(null);
        }
        List<NodeId> now = nodes();
        return faults.change(() -> now.stream().filter(lives::isGone).forEach(lives::kill))
                .thenCompose(restarted ->
                        containers.isEmpty()
                                ? workers.change(lives::awaitOverdue)
                                : workers.await(() -> {
                                    containers.awaitRecovery();
                                    lives.awaitOverdue();
                                }));
    }

    @Override
    public long turnedAway() {
        return spec.system() instanceof HttpStatuses statuses ? statuses.turnedAway() : 0;
    }

    @Override
    public boolean tellsLeaders() {
        return spec.system() instanceof Leadership;
    }

    @Override
    public CompletableFuture<String> explainNoLeader() {
        List<NodeId> asked = nodes();
        return workers.ask(() -> statuses.explainNoLeader(asked));
    }

    @Override
    public void note(String sentence) {
        spec.notes().accept(sentence);
    }

    @Override
    public Optional<String> whyMissing(Control control) {
        return new LiveControls(spec.system(), host).whyMissing(control);
    }

    @Override
    public Optional<String> whyUnsupported(Fault fault) {
        if (fault instanceof OutsideFault outside) {
            return whyMissing(Control.OUTSIDE)
                    .or(() -> outside.whyNoTarget(CallsOutside.of(spec.system())));
        }
        return Cluster.super.whyUnsupported(fault);
    }

    /// Only elections: the nodes report nothing else soon enough.
    @Override
    public CompletableFuture<NodeId> next(Moment moment) {
        CompletableFuture<NodeId> next = new CompletableFuture<>();
        if (moment == Moment.ELECTED && tellsLeaders()) {
            awaitElection(OptionalLong.empty(), next);
        }
        return next;
    }

    /// Gives this cluster a timing and makes it exact, if it runs on simulated Linux machines. Call it before [#start].
    public void use(Timing timing) {
        useSpeeds(timing);
        isExact = hasTiming;
    }

    /// Gives this cluster a timing, but lets its strikes wait as they do on real nodes, which probes need.
    public void useSpeeds(Timing timing) {
        host.supervisor()
                .ifPresent(supervisor -> {
                    hasTiming = true;
                    lives.pauseStarts();
                    Optional.ofNullable(timing.idleSlack())
                            .filter(slack -> slack.during() != Timing.IdleSlack.Period.SLOW_HEALING)
                            .ifPresent(slack -> supervisor.setIdleSlack(slack.nanos()));
                    supervisor.apply(
                            timing.startsFast() ? timing.withCalmSpeeds() : timing, nodes());
                });
        if (timing.startsFast()) {
            ofLoad =
                    new Timing(
                            timing.latencyNanos(),
                            timing.syncNanos(),
                            timing.cutsReset(),
                            List.of());
        }
        if (timing.sleepsWhenIdle()) {
            sleepWhenIdle();
        }
    }

    @Override
    public long systemCalls() {
        return host.supervisor().map(Supervisor::systemCalls).orElse(0L);
    }

    @Override
    public long abortedTransactions() {
        return hasTiming ? host.supervisor().orElseThrow().abortedTransactions() : 0;
    }

    @Override
    public void beginLoad() {
        // The engine accepts connections for a container that does not listen yet, so only answers
        // show that its start is over.
        if (containers.hasAnyOnEngine()) {
            containers.applicationStarted();
        }
        if (hasTiming) {
            host.supervisor().orElseThrow().endStart();
        }
        if (ofLoad != null) {
            useSpeeds(ofLoad);
        }
    }

    @Override
    public void beginRound(Timing.Round round) {
        useSpeeds(Timing.CALM.withSpeedsOf(round));
    }

    @Override
    public void setIdleSlack(long nanos) {
        host.supervisor().ifPresent(supervisor -> supervisor.setIdleSlack(nanos));
    }

    @Override
    public void sleepWhenIdle() {
        if (host.supervisor().isPresent()) {
            watch.sleepWhenIdle();
        }
    }

    @Override
    public boolean sleepsWhenIdle() {
        return watch.sleepsWhenIdle();
    }

    @Override
    public boolean isExact() {
        return isExact;
    }

    @Override
    public void loseAllUnsyncedData(boolean losesAll) {
        disks.loseAllUnsyncedData(losesAll);
    }

    @Override
    public void connectThroughOneWayCuts(boolean connects) {
        host.tcp().ifPresent(tcp -> tcp.connectThroughOneWayCuts(connects));
    }

    @Override
    public void calm() {
        if (hasTiming) {
            host.supervisor().orElseThrow().endLoad();
            useSpeeds(Timing.CALM);
        }
    }

    @Override
    public void watchWrites() {
        host.supervisor().ifPresent(Supervisor::watchWrites);
    }

    @Override
    public List<Link> writesBetween(long fromNanos, long toNanos) {
        return host.supervisor()
                .map(supervisor -> supervisor.writesBetween(fromNanos, toNanos))
                .orElse(List.of());
    }

    @Override
    public Cancellable arm(Trigger trigger, long fromNanos, Consumer<NodeId> onReached) {
        Supervisor supervisor = host.supervisor().orElseThrow();
        return supervisor.arm(
                trigger,
                fromNanos,
                node ->
                        scheduler.after(
                                0,
                                () -> {
                                    onReached.accept(node);
                                    // Changes happen in order, so the strike comes first.
                                    RunThreads.supervise(
                                            scheduler,
                                            workers.change(() -> supervisor.release(node)));
                                }));
    }

    /// @param before the term of the newest leader at the beginning; empty: it is to be asked
    private void awaitElection(OptionalLong before, CompletableFuture<NodeId> next) {
        var _ =
                leaders()
                        .thenAccept(leaders -> {
                            Optional<NodeStatus> leader = NodeStatus.newestLeader(leaders);
                            long term = leader.map(NodeStatus::term).orElse(0L);
                            long known = before.orElse(term);
                            if (term > known) {
                                next.complete(leader.orElseThrow().node());
                            } else if (!next.isDone()) {
                                scheduler.after(
                                        ELECTION_POLL_NANOS,
                                        () -> awaitElection(OptionalLong.of(known), next));
                            }
                        });
    }

    @Override
    public CompletableFuture<Void> strike(Injection injection) {
        containers.struck(injection);
        return faults.strike(injection);
    }

    @Override
    public CompletableFuture<Void> heal(Injection injection) {
        return faults.heal(injection).whenComplete((done, failure) -> containers.healed(injection));
    }

    @Override
    public CompletableFuture<ProbeResult> probe(Injection injection, boolean expectEffect) {
        return faults.probe(injection, expectEffect);
    }

    @Override
    public boolean countsHits(Injection injection) {
        return faults.hitsSingleMessages(injection) || Cluster.super.countsHits(injection);
    }

    @Override
    public CompletableFuture<Map<Link, Long>> traffic() {
        // In a simulated network, another thread would change the schedule that stored plans
        // repeat.
        return host.tcp().isPresent()
                ? CompletableFuture.completedFuture(host.traffic().orElse(Map.of()))
                : workers.ask(() -> host.traffic().orElse(Map.of()))
                        .exceptionally(unreadable -> Map.of());
    }

    @Override
    public Set<NodeId> lost() {
        Set<NodeId> lost = new TreeSet<>(damage.lost());
        nodes.stream().filter(spec::isAbsent).forEach(lost::add);
        return lost;
    }

    @Override
    public Optional<Deployer> deployer() {
        return Optional.ofNullable(spec.versions())
                .map(both -> new LiveDeployer(spec, host, workers, lives, containers));
    }

    @Override
    public Path nodeDirectory(NodeId node) {
        return spec.nodeDirectory(node);
    }

    @Override
    public void close() {
        restarter.close();
        watch.close();
        faults.close();
        // The host closes before the disks.
        try (disks;
                host) {
            try {
                workers.close();
            } finally {
                closeSystem();
            }
        } finally {
            watch.trimLogs();
        }
    }

    private void closeSystem() {
        if (spec.system() instanceof AutoCloseable system) {
            try {
                system.close();
            } catch (Exception e) {
                throw new ClusterException(
                        spec.system().name() + " cannot be closed: " + e.getMessage(), e);
            }
        }
    }
}
