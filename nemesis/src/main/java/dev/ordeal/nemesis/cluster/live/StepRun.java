package dev.ordeal.nemesis.cluster.live;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.io.SecretSink;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.OneLine;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.Workers;
import dev.ordeal.nemesis.cluster.supervision.NodeLives;
import dev.ordeal.nemesis.cluster.supervision.NodeStops;
import dev.ordeal.nemesis.cluster.supervision.NodeWatch;
import dev.ordeal.nemesis.cluster.supervision.StatusReader;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.FaultStep.Role;
import dev.ordeal.nemesis.system.FaultStep.Verb;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.StepScope;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the steps of one strike of a defined fault, and remembers which nodes and links they hold. Called on the scheduler's thread.
final class StepRun {

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);

    /// How long a strike at the leader or a follower waits for an election, before it checks that its target still has that role.
    private static final Duration ELECTION_WAIT = Duration.ofSeconds(10);

    /// The parts of the cluster that steps work with.
    ///
    /// @param applyHeld brings all nodes and links into the state that the faults in force require, with [StepRun#held]
    /// @param watchChange see [Administrator#watchStep]
    record Tools(
            ClusterSpec spec,
            NodeHost host,
            Workers workers,
            NodeWatch watch,
            NodeLives lives,
            NodeStops stops,
            Supplier<CompletableFuture<Void>> applyHeld,
            BiFunction<NodeId, MemberRequest.Role, Consumer<Boolean>> watchChange) {
        /// Deletes the data of a dead node, and completes with the number of its files.
        CompletableFuture<Integer> wipe(NodeId node) {
            return workers.changeWithResult(() -> {
                watch.forgetState(node);
                int files = host.wipe(node);
                host.noteWiped(node);
                return files;
            });
        }

        /// Lets the next starts of a node be those of a new member.
        void launchToJoin(NodeId node, NodeId leader) {
            if (!(spec.system() instanceof Attached)) {
                host.overrideLaunch(
                        node,
                        place -> ((Membership) spec.systemOf(node)).launchToJoin(place, leader));
            }
        }
    }

    private final FaultDefinition fault;
    private final NodeHost host;
    private final Workers workers;
    private final Tools tools;
    private final StepRoles roles;

    private final Map<String, String> kept = new ConcurrentSkipListMap<>();

    private final SortedSet<NodeId> killed = new TreeSet<>();
    private final SortedSet<NodeId> stopped = new TreeSet<>();
    private final SortedSet<NodeId> paused = new TreeSet<>();
    private final SortedSet<Link> cut = new TreeSet<>();

    /// What the steps have done since the last [#takeReport].
    private final List<String> report = new ArrayList<>();

    private boolean hasEffect = true;

    StepRun(FaultDefinition fault, Collection<NodeId> targets, Tools tools) {
        this.fault = fault;
        this.tools = tools;
        this.host = tools.host;
        this.workers = tools.workers;
        this.roles =
                new StepRoles(
                        tools.spec,
                        targets,
                        new StatusReader(tools.spec, host, tools.lives, tools.watch));
    }

    List<NodeId> targets() {
        return roles.targets();
    }

    /// The nodes and links that the steps keep down, paused or cut at the moment.
    List<Injection> held() {
        List<Injection> held = new ArrayList<>();
        if (!killed.isEmpty()) {
            held.add(new Injection.Killed(killed));
        }
        if (!stopped.isEmpty()) {
            held.add(new Injection.Stopped(stopped));
        }
        if (!paused.isEmpty()) {
            held.add(new Injection.Paused(paused));
        }
        if (!cut.isEmpty()) {
            held.add(new Injection.Cut(cut));
        }
        return held;
    }

    /// Completes with the reason why the strike must be left out, if its target has changed its role since it was chosen.
    CompletableFuture<Optional<String>> checkTargetRole() {
        boolean mustLead = fault.at() == FaultDefinition.At.LEADER;
        if (!mustLead && fault.at() != FaultDefinition.At.FOLLOWER) {
            return completedFuture(Optional.empty());
        }
        return workers.ask(() -> {
            try {
                NodeId leader = roles.awaitLeader(ELECTION_WAIT).node();
                return targets().contains(leader) == mustLead
                        ? Optional.empty()
                        : Optional.of("no step was run, because " + leader + " leads now");
            } catch (IOException e) {
                return Optional.of("no step was run, because " + e.getMessage());
            }
        });
    }

    /// Runs the steps that inject the fault, and its probe. Fails with a [ClusterException] that quotes the step if one fails.
    CompletableFuture<ProbeResult> inject() {
        // A command may make a node exit, as the removal of a member does. That is expected
        // only if a later step kills or starts the node.
        List<FaultStep> steps = fault.allSteps();
        if (steps.stream().anyMatch(StepRun::endsTarget)
                && steps.stream()
                        .takeWhile(step -> !endsTarget(step))
                        .anyMatch(step -> step.action() instanceof FaultStep.Run)) {
            targets()
                    .forEach(node -> tools.watch.of(node).excuse(Excuse.FAULT_STEPS, fault.name()));
            targets().forEach(host::expectEndByCommand);
        }
        return runAll("do", fault.steps())
                .thenCompose(done -> runProbe())
                .thenApply(probed -> takeReport());
    }

    private static boolean endsTarget(FaultStep step) {
        FaultStep.Action action = step.action();
        return (step.role() == Role.TARGET || step.role() == Role.ALL)
                && (action instanceof FaultStep.Start
                        || List.<FaultStep.Action>of(Verb.KILL, Verb.STOP, Verb.WIPE, Verb.LEAVE)
                                .contains(action));
    }

    private CompletableFuture<Void> runProbe() {
        return runAll("probe", fault.probe())
                .exceptionally(failure -> {
                    if (!(causeOf(failure) instanceof ClusterException failed)
                            || failed instanceof ClusterException.EnvironmentFailed) {
                        throw new CompletionException(causeOf(failure));
                    }
                    hasEffect = false;
                    report.addFirst(String.valueOf(failed.getMessage()));
                    return null;
                });
    }

    /// Runs the steps that undo the fault, and then releases what they still hold.
    CompletableFuture<ProbeResult> undo() {
        hasEffect = true;
        return runAll("undo", fault.undo())
                .thenCompose(done -> release())
                .thenApply(released -> takeReport());
    }

    /// Starts and resumes the nodes that the steps hold, and opens their links.
    CompletableFuture<Void> release() {
        SortedSet<NodeId> down = new TreeSet<>(killed);
        down.addAll(stopped);
        note("started", down);
        note("resumed", paused);
        if (!cut.isEmpty()) {
            report.add("opened the links");
        }
        List.of(killed, stopped, paused, cut).forEach(Collection::clear);
        return endExcuse(targets()).thenCompose(ended -> tools.applyHeld.get());
    }

    private ProbeResult takeReport() {
        String evidence =
                report.isEmpty() ? "there was nothing to undo" : String.join("; ", report);
        report.clear();
        return new ProbeResult(hasEffect, evidence);
    }

    private CompletableFuture<Void> runAll(String list, List<FaultStep> steps) {
        CompletableFuture<Void> done = completedFuture(null);
        for (int i = 0; i < steps.size(); i++) {
            FaultStep step = steps.get(i);
            String place = "step %s of %s.%s".formatted(i + 1, fault.name(), list);
            done = done.thenCompose(previous -> runQuoted(step, place));
        }
        return done;
    }

    private CompletableFuture<Void> runQuoted(FaultStep step, String place) {
        return workers.ask(() -> roles.find(step.role()))
                .thenCompose(nodes -> run(step, nodes))
                .exceptionally(failure -> {
                    Throwable cause = causeOf(failure);
                    throw cause instanceof ClusterException.EnvironmentFailed environment
                            ? environment
                            : new ClusterException(
                                    "%s (%s) failed: %s"
                                            .formatted(place, describe(step), explain(cause)),
                                    cause);
                });
    }

    static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null
                ? failure.getCause()
                : failure;
    }

    static String explain(Throwable failure) {
        boolean isSentence = failure instanceof IOException || failure instanceof ClusterException;
        return OneLine.quote(
                isSentence && failure.getMessage() != null
                        ? failure.getMessage()
                        : failure.toString());
    }

    private static String describe(FaultStep step) {
        return switch (step.action()) {
            case FaultStep.Run run -> OneLine.quote(run.text());
            case FaultStep.Start start -> "start";
            case FaultStep.Cut links -> "cut";
            case FaultStep.Wait wait -> "wait";
            case Verb verb -> verb.name().toLowerCase(Locale.ROOT);
        };
    }

    private CompletableFuture<Void> run(FaultStep step, List<NodeId> nodes) {
        return switch (step.action()) {
            case FaultStep.Run run -> atEach(nodes, node -> runWork(step, run, node));
            case FaultStep.Start start -> start(step, start, nodes);
            case FaultStep.Cut(Role from) ->
                    workers.ask(() -> from == Role.ALL ? tools.spec.ids() : roles.find(from))
                            .thenCompose(others -> cutBetween(nodes, others));
            case FaultStep.Wait(Duration time) -> workers.await(() -> Thread.sleep(time));
            case Verb verb ->
                    switch (verb) {
                        case KILL -> kill(nodes).thenRun(() -> note("killed", nodes));
                        case STOP -> stop(nodes);
                        case PAUSE -> hold("paused", nodes, () -> paused.addAll(nodes));
                        case RESUME -> hold("resumed", nodes, () -> paused.removeAll(nodes));
                        case WIPE -> kill(nodes).thenCompose(dead -> atEach(nodes, this::wipe));
                        case RECONNECT -> hold("reconnected", nodes, () -> reconnect(nodes));
                        case LEAVE -> atEach(nodes, node -> leave(node, step.timeout()));
                        case JOIN -> atEach(nodes, node -> join(node, step.timeout()));
                    };
        };
    }

    private static CompletableFuture<Void> atEach(
            List<NodeId> nodes, Function<NodeId, CompletableFuture<Void>> action) {
        CompletableFuture<Void> done = completedFuture(null);
        for (NodeId node : nodes) {
            done = done.thenCompose(previous -> action.apply(node));
        }
        return done;
    }

    private void note(String verb, Collection<NodeId> nodes) {
        if (!nodes.isEmpty()) {
            report.add(verb + " " + nodes.stream().map(NodeId::name).collect(joining(", ")));
        }
    }

    private CompletableFuture<Void> hold(String verb, List<NodeId> nodes, Runnable changeHeld) {
        changeHeld.run();
        return tools.applyHeld.get().thenRun(() -> note(verb, nodes));
    }

    private CompletableFuture<Void> runWork(FaultStep step, FaultStep.Run run, NodeId node) {
        return workers.ask(() -> runWithRetries(step, run, new NodeScope(node, step.timeout())))
                .thenAccept(output ->
                        report.add(
                                "ran %s at %s%s"
                                        .formatted(
                                                describe(step),
                                                node,
                                                output.isBlank()
                                                        ? ""
                                                        : ": " + OneLine.quote(output))));
    }

    private String runWithRetries(FaultStep step, FaultStep.Run run, StepScope scope)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + step.retry().toNanos();
        // The first attempt alone may take all that time.
        for (boolean mustRepeat = step.retry().isPositive(); ; mustRepeat = false) {
            try {
                return runOnce(run, scope);
            } catch (InterruptedException | ClusterException e) {
                throw e;
            } catch (Exception | AssertionError e) {
                if (!mustRepeat && System.nanoTime() >= deadline) {
                    throw new IOException("at " + scope.node() + ", " + explain(e), e);
                }
            }
            Thread.sleep(RETRY_INTERVAL);
        }
    }

    /// Registers the secrets that an attempt prints or keeps, before anything can quote them.
    private String runOnce(FaultStep.Run run, StepScope scope) throws Exception {
        SecretSink secrets = tools.spec.secrets();
        try {
            String output = run.work().run(scope);
            secrets.addText(output);
            return output;
        } finally {
            kept.forEach(secrets::addKept);
        }
    }

    private CompletableFuture<Void> kill(List<NodeId> nodes) {
        killed.addAll(nodes);
        paused.removeAll(nodes);
        return tools.applyHeld.get().thenCompose(dead -> endExcuse(nodes));
    }

    private CompletableFuture<Void> endExcuse(List<NodeId> nodes) {
        return workers.onEach(
                nodes, node -> tools.watch.of(node).noExcuse(Excuse.FAULT_STEPS, fault.name()));
    }

    private CompletableFuture<Void> stop(List<NodeId> nodes) {
        Injection.Stopped stop = new Injection.Stopped(new TreeSet<>(nodes));
        stopped.addAll(nodes);
        paused.removeAll(nodes);
        return tools.stops
                .begin(stop)
                .thenCompose(signalled -> tools.stops.outcome(stop))
                .thenAccept(outcome -> report.add(outcome.evidence()))
                .thenCompose(down -> endExcuse(nodes));
    }

    private CompletableFuture<Void> wipe(NodeId node) {
        return tools.wipe(node)
                .thenAccept(files -> {
                    hasEffect &= files > 0;
                    report.add(
                            files == 0
                                    ? node + " had no files in {data} to wipe"
                                    : "wiped %s (%s %s)"
                                            .formatted(node, files, files == 1 ? "file" : "files"));
                });
    }

    private CompletableFuture<Void> cutBetween(List<NodeId> nodes, List<NodeId> others) {
        List<NodeId> peers = others.stream().filter(other -> !nodes.contains(other)).toList();
        for (NodeId node : nodes) {
            // If all nodes are on both sides, each is cut off from the rest.
            for (NodeId peer : peers.isEmpty() ? others : peers) {
                if (!peer.equals(node)) {
                    cut.addAll(List.of(new Link(node, peer), new Link(peer, node)));
                }
            }
        }
        hasEffect &= !cut.isEmpty();
        return hold("cut links of", nodes, () -> {});
    }

    private void reconnect(List<NodeId> nodes) {
        cut.removeIf(link -> nodes.stream().anyMatch(link::touches));
    }

    private CompletableFuture<Void> start(
            FaultStep step, FaultStep.Start start, List<NodeId> nodes) {
        List<NodeId> changed = new ArrayList<>();
        Function<NodeId, CompletableFuture<Void>> setCommand =
                node ->
                        workers.ask(() ->
                                        start.arguments()
                                                .compute(new NodeScope(node, step.timeout())))
                                .thenAccept(arguments -> {
                                    if (!arguments.isEmpty()) {
                                        changed.add(node);
                                    }
                                    setLaunch(node, launchWith(node, arguments));
                                    report.add(
                                            OneLine.quote(
                                                    "started %s %s"
                                                            .formatted(
                                                                    node,
                                                                    String.join(" ", arguments))));
                                });
        return kill(nodes)
                .thenCompose(dead -> atEach(nodes, setCommand))
                .thenCompose(set -> startAndAwait(nodes, changed));
    }

    private @Nullable Function<Placement, Launch> launchWith(NodeId node, List<String> arguments) {
        return arguments.isEmpty()
                ? null
                : place -> tools.spec.systemOf(node).launchWithArguments(place, arguments);
    }

    /// @param launch null: the system's usual one
    private void setLaunch(NodeId node, @Nullable Function<Placement, Launch> launch) {
        if (launch != null && tools.spec.system() instanceof Attached) {
            throw new ClusterException("Ordeal cannot change the command of an attached node");
        }
        host.overrideLaunch(node, launch);
    }

    /// @param withOtherCommand if one of these ends before it is ready, its command may be wrong. So the step fails, and the
    ///     system is not accused
    private CompletableFuture<Void> startAndAwait(
            List<NodeId> nodes, List<NodeId> withOtherCommand) {
        withOtherCommand.forEach(
                node -> tools.watch.of(node).excuse(Excuse.FAULT_STEPS, fault.name()));
        killed.removeAll(nodes);
        stopped.removeAll(nodes);
        return tools.applyHeld
                .get()
                .thenCompose(started -> endExcuse(withOtherCommand))
                .thenCompose(looked -> workers.onEach(withOtherCommand, this::requireRunning));
    }

    private void requireRunning(NodeId node) {
        if (tools.watch.hasEnded(node)) {
            throw new ClusterException(
                    node + " ended while starting: " + tools.watch.of(node).lastWords());
        }
    }

    private MemberSteps members() {
        return new MemberSteps((Membership) tools.spec.system(), host, roles);
    }

    /// Runs the requests that give a node a role, and has the leaders' lists recorded from then on.
    private CompletableFuture<Void> changeMembers(
            NodeId node, MemberRequest.Role role, Workers.Task requests) {
        Consumer<Boolean> onEnd = tools.watchChange.apply(node, role);
        return workers.await(requests)
                .whenComplete((done, failure) -> onEnd.accept(failure == null));
    }

    private CompletableFuture<Void> leave(NodeId node, Duration limit) {
        tools.watch.of(node).excuse(Excuse.FAULT_STEPS, fault.name());
        return changeMembers(node, MemberRequest.Role.REMOVED, () -> members().remove(node, limit))
                .thenRun(() -> report.add("removed " + node + " from the members"));
    }

    private CompletableFuture<Void> join(NodeId node, Duration limit) {
        List<NodeId> nodes = List.of(node);
        return kill(nodes)
                .thenCompose(dead ->
                        changeMembers(
                                node, MemberRequest.Role.VOTER, () -> members().announce(node)))
                .thenCompose(announced -> workers.ask(() -> roles.awaitLeader(limit)))
                .thenApply(NodeStatus::node)
                .thenCompose(leader -> {
                    tools.launchToJoin(node, leader);
                    return startAndAwait(nodes, nodes);
                })
                .thenCompose(started ->
                        changeMembers(
                                node, MemberRequest.Role.VOTER, () -> members().add(node, limit)))
                .thenRun(() -> report.add("started " + node + " and added it to the members"));
    }

    private final class NodeScope implements StepScope {

        private final NodeId node;
        private final Duration timeout;

        NodeScope(NodeId node, Duration timeout) {
            this.node = node;
            this.timeout = timeout;
        }

        @Override
        public NodeId node() {
            return node;
        }

        @Override
        public NodeId find(Role role) throws IOException {
            List<NodeId> found = roles.find(role);
            return found.contains(node) ? node : found.getFirst();
        }

        @Override
        public Placement outside(NodeId other) {
            return host.outside(other);
        }

        @Override
        public Placement inside(NodeId other) {
            return host.inside(other);
        }

        @Override
        public Placement seenByCommands(NodeId other) {
            return host.seenByCommands(other);
        }

        @Override
        public Shell shell() {
            return host.life(node) == NodeHost.Life.RUNNING
                    ? host.shell(node)
                    : host.shellWhileDown(node);
        }

        @Override
        public Duration timeout() {
            return timeout;
        }

        @Override
        public Map<String, String> kept() {
            return kept;
        }
    }
}
