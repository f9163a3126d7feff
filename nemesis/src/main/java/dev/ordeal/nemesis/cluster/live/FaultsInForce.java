package dev.ordeal.nemesis.cluster.live;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.events.MemberRequest.Role;
import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.DesiredState;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.Workers;
import dev.ordeal.nemesis.cluster.supervision.Containers;
import dev.ordeal.nemesis.cluster.supervision.NodeLives;
import dev.ordeal.nemesis.cluster.supervision.NodeStops;
import dev.ordeal.nemesis.cluster.supervision.NodeWatch;
import dev.ordeal.nemesis.cluster.supervision.RestartState;
import dev.ordeal.nemesis.fault.Impairment;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.CallsOutside;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.WallClocks;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The injections in force on real nodes. Whenever they change, every node and link is brought into the state that all of them require, so
/// they may overlap in any order. Called on the scheduler's thread.
///
/// A strike waits for nodes that are coming back. Healing waits for nobody, because those nodes may need what it brings back. On an exact
/// cluster nothing waits.
final class FaultsInForce {
    /// An election takes a second at most; the rest is for a loaded machine.
    private static final Administrator.Timeouts TIMEOUTS =
            new Administrator.Timeouts(
                    Duration.ofSeconds(5).toNanos(), Duration.ofMillis(500).toNanos());

    private static final Duration TELL_WAIT = Duration.ofSeconds(10);

    private static final ProbeResult NO_SINGLE_MESSAGES =
            new ProbeResult(false, "this cluster cannot make single messages late");

    private final ClusterSpec spec;
    private final Cluster cluster;
    private final NodeHost host;
    private final Workers workers;
    private final NodeWatch watch;
    private final NodeLives lives;
    private final Containers containers;
    private final DiskFaults diskFaults;
    private final ScheduledExecutorService clockThread =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("clocks").daemon().factory());
    private final Clocks clocks;
    private final Rejoins rejoins;
    private final LiveMembers members;
    private final Administrator administrator;
    private final Repeats repeats;
    private final Chores chores;
    private final Outages outages;
    private final NodeStops stops;
    private final StepTurns stepTurns = new StepTurns();
    private final DefinedFaults defined;
    private final Set<Injection> injections = new LinkedHashSet<>();

    /// Whether the links of each flapping injection are down at the moment.
    private final Map<Injection.Impaired, AtomicBoolean> flapping = new LinkedHashMap<>();

    /// The strikes that are not complete. Healing must not overtake them.
    private final Map<Injection, CompletableFuture<Void>> striking = new LinkedHashMap<>();

    /// The number of healings and starts under way.
    private int recoveries;

    /// What waits for their end, the oldest first.
    private final Queue<CompletableFuture<Void>> turns = new ArrayDeque<>();

    /// Whether files may have been damaged at any time. Then no members are removed, because too few working ones could remain.
    private boolean flips;

    FaultsInForce(
            ClusterSpec spec,
            Cluster cluster,
            NodeHost host,
            Workers workers,
            NodeWatch watch,
            NodeLives lives,
            Containers containers,
            DiskFaults diskFaults,
            SplittableRandom random) {
        this.spec = spec;
        this.cluster = cluster;
        this.host = host;
        this.workers = workers;
        this.watch = watch;
        this.lives = lives;
        this.containers = containers;
        this.diskFaults = diskFaults;
        Scheduler scheduler = cluster.scheduler();
        this.clocks = new Clocks(clockThread, scheduler::nanos, host::setClock);
        this.chores = new Chores(Explorable.of(spec.system()), host, workers);
        this.outages = new Outages(CallsOutside.of(spec.system()));
        this.stops = new NodeStops(spec, host, workers, lives);
        StepRun.Tools tools =
                new StepRun.Tools(
                        spec,
                        host,
                        workers,
                        watch,
                        lives,
                        stops,
                        () -> recovering(change()),
                        this::watchStep);
        this.defined = new DefinedFaults(tools, stepTurns);
        this.rejoins = new Rejoins(tools, defined, scheduler);
        this.members = new LiveMembers(cluster, tools, defined, rejoins, () -> flips);
        this.administrator = new Administrator(scheduler, random.split(), members, TIMEOUTS);
        this.repeats = new Repeats(scheduler, random.split());
    }

    Repeats repeats() {
        return repeats;
    }

    /// See [Cluster#onMemberEvent].
    void onMemberEvent(Consumer<LongFunction<NemesisEvent>> listener) {
        administrator.onEvent(listener);
    }

    /// See [Cluster#listMembers].
    CompletableFuture<Optional<NodeStatus>> listMembers() {
        return administrator.listMembers();
    }

    /// See [Cluster#establishLearners].
    CompletableFuture<Void> establishLearners() {
        return cluster.roles().learners().isEmpty()
                ? CompletableFuture.completedFuture(null)
                : workers.await(members::establishLearners);
    }

    /// See [Cluster#allowJoinsDuringFaults].
    void allowJoinsDuringFaults() {
        administrator.joinsDuringFaults = true;
    }

    /// See [Cluster#noteWrite].
    void noteWrite(NodeId node, long sentNanos) {
        rejoins.noteWrite(node, sentNanos);
    }

    private Consumer<Boolean> watchStep(NodeId node, Role role) {
        return administrator.watchStep(node, role);
    }

    /// See [Cluster#failedStep].
    CompletableFuture<String> failedStep() {
        return defined.failure;
    }

    /// The injections in force, and the nodes and links that the steps of a defined fault or a rejoin hold.
    private List<Injection> withHeld() {
        return Stream.of(injections, defined.held(), rejoins.held())
                .<Injection>flatMap(Collection::stream)
                .toList();
    }

    CompletableFuture<Void> strike(Injection injection) {
        if (injection.hasSteps()) {
            return defined.strike(injection);
        }
        CompletableFuture<Void> struck =
                stepTurns.strike(injection, () -> afterRecovery(() -> inject(injection)));
        striking.put(injection, struck);
        return struck.whenComplete((done, failure) -> striking.remove(injection, struck));
    }

    private <T> CompletableFuture<T> afterRecovery(Supplier<CompletableFuture<T>> next) {
        if (recoveries == 0 || cluster.isExact()) {
            return next.get();
        }
        CompletableFuture<Void> turn = new CompletableFuture<>();
        turns.add(turn);
        return turn.thenCompose(recovered -> next.get());
    }

    /// Lets strikes wait for this.
    private CompletableFuture<Void> recovering(CompletableFuture<Void> recovery) {
        recoveries++;
        return recovery.whenComplete((done, failure) -> {
            recoveries--;
            while (recoveries == 0 && !turns.isEmpty()) {
                turns.remove().complete(null);
            }
        });
    }

    private CompletableFuture<Void> inject(Injection injection) {
        boolean isNew = injections.add(injection);
        if (isNew && hitsSingleMessages(injection)) {
            return workers.change(() -> host.messages().orElseThrow().strike(injection));
        }
        return switch (injection) {
            case Injection.PowerLoss(var victims) when isNew ->
                    diskFaults.losePower(victims, cluster.isExact()).thenCompose(dead -> change());
            case Injection.DiskFailed(var failure, int strength, var victims) when isNew ->
                    switch (failure) {
                        case SLOW -> change();
                        case FULL, FAIL -> diskFaults.strike(failure, victims);
                        case FLIP -> {
                            flips = !administrator.hasAskedToRemove();
                            Set<NodeId> flipped = flips ? victims : Set.of();
                            int all = countVoters();
                            yield change().thenCompose(dead -> diskFaults.flip(flipped, all));
                        }
                    };
            case Injection.FilesDamaged damaged when isNew -> {
                boolean isAllowed = !administrator.hasAskedToRemove();
                flips |= isAllowed;
                yield change().thenCompose(dead -> diskFaults.damageFiles(damaged, isAllowed));
            }
            case Injection.Impaired impaired
                    when isNew && impaired.impairment() == Impairment.FLAPPING ->
                    flap(impaired, new AtomicBoolean());
            case Injection.Reconfigured reconfigured ->
                    change().thenCompose(done -> administrator.strike(reconfigured));
            case Injection.Silenced(var victims) when isNew -> changePower(victims);
            case Injection.AtConnections tcp when isNew ->
                    workers.change(() -> host.tcp().orElseThrow().strike(tcp));
            case Injection.Stopped stop when isNew -> {
                CompletableFuture<Void> signalled = stops.begin(stop);
                RunThreads.supervise(cluster.scheduler(), recovering(stops.over(stop)));
                yield signalled.thenCompose(sent -> change());
            }
            case Injection.ClockSkew skewed when isNew -> onClocks(() -> clocks.strike(skewed));
            case Injection.AtCall call -> workers.change(() -> diskFaults.strike(call));
            case Injection.Preempted preempted ->
                    workers.change(() -> host.supervisor().orElseThrow().strike(preempted));
            case Injection.AtOutside outside -> outages.strike(outside);
            case Injection.Lost(var victims) when mayLose(victims) ->
                    change(() -> victims.forEach(lives::abandon));
            case Injection.Maintained chore -> {
                chores.begin(chore);
                yield CompletableFuture.completedFuture(null);
            }
            default -> change();
        };
    }

    private int countVoters() {
        return cluster.roles().selectVoters(cluster.nodes()).size();
    }

    /// Whether a majority of the voters is certainly left without these nodes.
    private boolean mayLose(Set<NodeId> victims) {
        int left = countVoters() - cluster.lost().size() - victims.size();
        return 2 * left > countVoters()
                && !flips
                && !administrator.hasAskedToRemove()
                && defined.targets().isEmpty();
    }

    boolean hitsSingleMessages(Injection injection) {
        return host.messages().filter(messages -> messages.handles(injection)).isPresent();
    }

    /// Silences the machines that have no power, and ends the nodes that are losing it now.
    private CompletableFuture<Void> changePower(Set<NodeId> losing) {
        SortedSet<NodeId> silent = DesiredState.of(injections).silent();
        return change(() -> {
            host.tcp().orElseThrow().silence(silent);
            losing.forEach(node -> lives.end(node, diskFaults.disks()::losePower));
        });
    }

    /// Lets links fail or recover. Each state is timed from its beginning, so that slow changes do not accumulate.
    private CompletableFuture<Void> flap(Injection.Impaired injection, AtomicBoolean down) {
        flapping.put(injection, down);
        down.set(!down.get());
        Runnable next =
                () -> {
                    if (flapping.containsValue(down)) {
                        RunThreads.supervise(cluster.scheduler(), flap(injection, down));
                    }
                };
        long nanos = LinkTrouble.flapNanos(injection);
        return change().thenRun(() -> cluster.scheduler().after(nanos, next));
    }

    CompletableFuture<Void> heal(Injection injection) {
        if (injection.hasSteps()) {
            return defined.heal(injection);
        }
        CompletableFuture<Void> struck = striking.remove(injection);
        if (struck != null && !injections.contains(injection)) {
            return struck.exceptionally(failure -> null).thenCompose(done -> heal(injection));
        }
        if (injection instanceof Injection.Stopped stop && !stops.outcome(stop).isDone()) {
            return stops.over(stop).thenCompose(down -> heal(stop));
        }
        CompletableFuture<Void> lifted = stepTurns.heal(injection, () -> lift(injection));
        return injection instanceof Injection.Reconfigured
                ? lifted.thenCompose(done -> rejoins.awaitSteps())
                        .thenCompose(done -> membersAreLeftAlone())
                : lifted;
    }

    private CompletableFuture<Void> lift(Injection injection) {
        injections.remove(injection);
        flapping.remove(injection);
        if (hitsSingleMessages(injection)) {
            return workers.change(() -> host.messages().orElseThrow().heal(injection));
        }
        return switch (injection) {
            case Injection.DiskFailed failed ->
                    recovering(diskFaults.heal(failed, injections).thenCompose(works -> change()));
            case Injection.Reconfigured reconfigured -> {
                // A node that counts as killed is started by the same change.
                List<NodeId> exited = members.listExited(reconfigured.nodes());
                yield change(() -> exited.forEach(lives::kill))
                        .thenCompose(done -> administrator.heal(reconfigured))
                        .thenCompose(done -> rejoinIfWiped(reconfigured));
            }
            case Injection.AtOutside outside -> outages.heal(outside);
            case Injection.ClockSkew skewed when spec.clocks() ->
                    change().thenCompose(done -> onClocks(() -> clocks.heal(skewed)));
            case Injection.AtCall call ->
                    workers.change(() -> diskFaults.heal(call)).thenCompose(lifted -> change());
            case Injection.Preempted preempted ->
                    workers.change(() -> host.supervisor().orElseThrow().heal(preempted));
            case Injection.Silenced silenced -> recovering(changePower(Set.of()));
            case Injection.AtConnections tcp ->
                    workers.change(() -> host.tcp().orElseThrow().heal(tcp));
            default -> recovering(change());
        };
    }

    /// Brings back the node of a lifted injection that cannot return with its data.
    private CompletableFuture<Void> rejoinIfWiped(Injection.Reconfigured lifted) {
        if (!lifted.change().takesVotes()) {
            return CompletableFuture.completedFuture(null);
        }
        if (!administrator.joinsDuringFaults) {
            members.queueRejoin(lifted.nodes());
            return CompletableFuture.completedFuture(null);
        }
        // A node that another injection holds out returns at the end of that one.
        Predicate<NodeId> isDue =
                node -> lifted.nodes().contains(node) && !administrator.isHeldOut(node);
        return rejoins.awaitReturn(isDue, injections::isEmpty)
                .thenRun(() -> members.queueRejoin(lifted.nodes().stream().filter(isDue).toList()));
    }

    /// Ends the excuse of removed nodes for exiting, unless another change is in force or a node has yet to rejoin.
    private CompletableFuture<Void> membersAreLeftAlone() {
        if (injections.stream().anyMatch(Injection.Reconfigured.class::isInstance)) {
            return CompletableFuture.completedFuture(null);
        }
        members.noteRestored();
        return workers.onEach(
                cluster.nodes().stream().filter(node -> !rejoins.isOut(node)).toList(),
                node -> watch.of(node).noExcuse(Excuse.MEMBER_REMOVED));
    }

    /// Sets the clocks right before the nodes start for the first time.
    void prepareClocks(List<NodeId> nodes) {
        if (spec.clocks()) {
            clocks.allRight(nodes);
        }
    }

    /// Before anything depends on the clocks.
    CompletableFuture<Void> tryOutClocks(List<NodeId> nodes) {
        // A jump that no plan has asked for could disturb any program whose clock the helper
        // shifts.
        if (!spec.clocks() || host.shiftedClocks().isPresent()) {
            return CompletableFuture.completedFuture(null);
        }
        WallClocks wall = host.wallClocks(spec.system()).orElseThrow();
        return onClocks(() -> clocks.tryOut(nodes, it -> wall.clock(host.outside(it), TELL_WAIT)));
    }

    private CompletableFuture<Void> onClocks(Workers.Task work) {
        if (!spec.clocks()) {
            throw new IllegalStateException("the nodes run without clocks that could be set");
        }
        return workers.run(clockThread, work);
    }

    private CompletableFuture<Void> change() {
        return change(() -> {});
    }

    /// Brings every node and link into the state that the injections require, after this work. Completes when the nodes that it starts
    /// serve.
    CompletableFuture<Void> change(Workers.Task first) {
        rejoins.noteFaults(DesiredState.of(injections));
        List<NodeId> nodes = reachable();
        DesiredState desired = DesiredState.of(withHeld());
        LinkTrouble trouble = LinkTrouble.of(injections);
        Map<NodeId, Long> slowSyncs = DiskFaults.slowSyncs(injections);
        repeats.share(trouble.repeated());
        Set<Link> cut = new TreeSet<>(desired.cut());
        flapping.forEach((injection, down) -> {
            if (down.get()) {
                cut.addAll(injection.links());
            }
        });
        return workers.changeWithResult(
                        () -> {
                            first.run();
                            // Links first, because a node must find its links cut when it starts.
                            host.cut(cut);
                            host.impair(trouble);
                            diskFaults.disks().slowSyncs(slowSyncs);
                            return lives.reach(nodes, desired);
                        })
                .thenCompose(this::finishStarts);
    }

    /// Waits for these nodes, and then gives them what is in force by then, such as a pause.
    private CompletableFuture<Void> finishStarts(List<NodeLives.Start> starts) {
        if (starts.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return recovering(
                workers.await(() -> lives.awaitServing(starts))
                        .thenCompose(serving -> reachLives())
                        .thenCompose(this::finishStarts));
    }

    /// A trigger may come in the first start, while some nodes still wait for others.
    private List<NodeId> reachable() {
        return cluster.nodes().stream()
                .filter(node -> !cluster.isExact() || lives.wasStarted(node))
                .toList();
    }

    private CompletableFuture<List<NodeLives.Start>> reachLives() {
        List<NodeId> nodes = reachable();
        DesiredState desired = DesiredState.of(withHeld());
        return workers.changeWithResult(() -> lives.reach(nodes, desired));
    }

    /// A node that is starting would look like a fault that was not lifted.
    CompletableFuture<ProbeResult> probe(Injection injection, boolean expectEffect) {
        if (injection.hasSteps()) {
            return defined.probe(injection, expectEffect);
        }
        Supplier<CompletableFuture<ProbeResult>> probeOnce =
                expectEffect
                        ? () -> probeNow(injection, true)
                        : () -> afterRecovery(() -> probeNow(injection, false));
        if (!(injection instanceof Injection.Cut)) {
            return probeOnce.get();
        }
        // A ping also depends on other cuts, so it is repeated if one began or ended meanwhile.
        Set<Link> cutBefore = DesiredState.of(withHeld()).cut();
        return probeOnce
                .get()
                .thenCompose(result ->
                        result.asExpected() || DesiredState.of(withHeld()).cut().equals(cutBefore)
                                ? CompletableFuture.completedFuture(result)
                                : probeOnce.get());
    }

    private CompletableFuture<ProbeResult> probeNow(Injection injection, boolean expectEffect) {
        if (expectEffect
                && !injection.nodes().isEmpty()
                && injection.nodes().stream()
                        .allMatch(node -> containers.is(node, RestartState.Status.COMPLETED))) {
            return CompletableFuture.completedFuture(
                    new ProbeResult(false, "the one-shot service had completed before"));
        }
        if (hitsSingleMessages(injection)) {
            return CompletableFuture.completedFuture(
                    host.messages().orElseThrow().probe(injection, expectEffect));
        }
        if (expectEffect && injection instanceof Injection.Stopped stop) {
            return stops.outcome(stop);
        }
        // A container that is between two restarts would look like a fault that was not lifted.
        boolean isCertain =
                cluster.isExact()
                        || (!expectEffect
                                && injection.nodes().stream().anyMatch(containers::mayBeDown));
        if (isCertain && !mayFail(injection)) {
            return CompletableFuture.completedFuture(
                    new ProbeResult(true, state(injection, expectEffect)));
        }
        LinkTrouble trouble = LinkTrouble.of(injections);
        DesiredState desired = DesiredState.expected(withHeld(), injection, expectEffect);
        desired.killed().addAll(cluster.lost());
        if (injection instanceof Injection.Unreachable(var links)) {
            desired.cut().addAll(links); // The cut of the same strike comes right after it.
        }
        Prober prober = new Prober(spec.system(), host, desired);
        return switch (injection) {
            case Injection.Cut(var links) ->
                    workers.ask(() ->
                            expectEffect ? prober.atLinks(links) : prober.atHealedLinks(links));
            case Injection.Killed(var nodes) ->
                    workers.ask(() -> killed(nodes, prober, expectEffect));
            case Injection.AtConnections tcp ->
                    CompletableFuture.completedFuture(
                            host.tcp().orElseThrow().probe(tcp, expectEffect));
            case Injection.Silenced(var nodes) ->
                    workers.ask(() -> killed(nodes, prober, expectEffect));
            case Injection.Stopped(var nodes) ->
                    workers.ask(() -> killed(nodes, prober, expectEffect));
            case Injection.PowerLoss(var nodes) ->
                    workers.ask(() -> killed(nodes, prober, expectEffect));
            case Injection.Paused(var nodes) ->
                    workers.ask(() ->
                            prober.atProcesses(
                                    nodes,
                                    expectEffect ? Optional.of(Life.PAUSED) : Optional.empty()));
            case Injection.Impaired impaired ->
                    impaired.impairment() == Impairment.DUPLICATE
                            ? repeats.probe(expectEffect)
                            : workers.ask(() -> prober.atImpaired(impaired, trouble, expectEffect));
            case Injection.Late late -> CompletableFuture.completedFuture(NO_SINGLE_MESSAGES);
            case Injection.LateMessages late ->
                    CompletableFuture.completedFuture(NO_SINGLE_MESSAGES);
            case Injection.DiskFailed failed -> {
                Set<NodeId> failing = DiskFaults.failing(injections, failed.failure());
                yield workers.ask(() -> diskFaults.probe(failed, prober, expectEffect, failing));
            }
            case Injection.FilesDamaged damaged ->
                    workers.ask(() -> diskFaults.probe(damaged, prober, expectEffect));
            case Injection.ClockSkew skewed ->
                    workers.ask(() -> Prober.atEach(skewed.nodes(), prober::clock));
            case Injection.Reconfigured reconfigured ->
                    administrator.probe(reconfigured, expectEffect);
            case Injection.AtCall call -> {
                boolean isInForce = host.supervisor().orElseThrow().isInForce(call);
                yield CompletableFuture.completedFuture(
                        new ProbeResult(
                                isInForce == expectEffect,
                                (isInForce ? "a" : "no") + " call of " + call.node() + " has it"));
            }
            case Injection.Preempted preempted ->
                    CompletableFuture.completedFuture(
                            host.supervisor().orElseThrow().probe(preempted, expectEffect));
            case Injection.AtOutside outside -> outages.probe(outside, expectEffect);
            case Injection.Maintained chore -> chores.probe(chore, expectEffect);
            case Injection.Steps steps -> defined.probe(steps, expectEffect);
            case Injection.Sized sized ->
                    workers.ask(() -> prober.atSized(sized, trouble, expectEffect));
            case Injection.Unreachable(var links) ->
                    expectEffect
                            ? workers.ask(() -> prober.atLinks(links))
                            : CompletableFuture.completedFuture(
                                    new ProbeResult(true, "the routes are back"));
            case Injection.Lost(var nodes) ->
                    workers.ask(() -> killed(nodes, prober, expectEffect));
            case Injection.Storm(var nodes) ->
                    workers.ask(() -> Prober.atEach(nodes, prober::timeouts));
        };
    }

    private static String state(Injection injection, boolean isInForce) {
        return switch (injection) {
            case Injection.Cut(var links) ->
                    links.stream().map(link -> link.from() + "→" + link.to()).collect(joining(", "))
                            + (isInForce ? " cut" : " open");
            case Injection.Paused(var nodes) ->
                    nodes.stream().map(NodeId::name).collect(joining(", "))
                            + (isInForce ? " paused" : " resumed");
            default -> (isInForce ? "in force" : "lifted") + " in the simulation";
        };
    }

    /// Whether its effect depends on the nodes. The simulation carries out all others itself.
    private static boolean mayFail(Injection injection) {
        return injection instanceof Injection.AtCall
                || injection instanceof Injection.Preempted
                || injection instanceof Injection.AtOutside
                || injection instanceof Injection.Maintained
                || injection instanceof Injection.Reconfigured
                || injection instanceof Injection.AtConnections
                || injection instanceof Injection.FilesDamaged
                || injection instanceof Injection.Storm;
    }

    /// A fault that found all its nodes dead had no effect.
    private ProbeResult killed(SortedSet<NodeId> victims, Prober prober, boolean expectEffect)
            throws InterruptedException {
        List<NodeId> before =
                expectEffect ? victims.stream().filter(lives::isGone).toList() : List.of();
        ProbeResult now = prober.atProcesses(victims, Optional.empty());
        return before.isEmpty()
                ? now
                : new ProbeResult(
                        now.asExpected() && before.size() < victims.size(),
                        "%s had ended before; %s"
                                .formatted(
                                        before.stream().map(NodeId::name).collect(joining(", ")),
                                        now.evidence()));
    }

    void close() {
        flapping.clear();
        clockThread.shutdownNow();
    }
}
