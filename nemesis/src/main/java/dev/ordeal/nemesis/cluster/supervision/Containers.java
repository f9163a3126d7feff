package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.supervision.RestartState.Status;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.EngineRestarts.Handover;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Lifecycle;
import dev.ordeal.nemesis.system.RestartPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/// The state of the nodes whose restart policy Ordeal applies, and the faults that may explain their exits. These are the services of a
/// compose file in virtual time, which have a [Lifecycle], and the nodes with a policy in a compose project on the engine. For other
/// nodes, nothing here has an effect. Any thread may call its methods.
public final class Containers {
    public record Tracked(
            Lifecycle lifecycle, RestartState restart, ContainerReadiness readiness) {}

    private final ClusterSpec spec;
    private final NodeHost host;
    private final Map<NodeId, RestartState> restarts = new ConcurrentSkipListMap<>();

    /// Those among them that are simulated.
    private final Map<NodeId, Tracked> simulated = new ConcurrentSkipListMap<>();

    /// For those on the engine, the codes of the exits before Ordeal took their restarts over.
    private final Map<NodeId, List<Integer>> earlierExitCodes = new ConcurrentSkipListMap<>();

    private final List<Injection> inForce = new CopyOnWriteArrayList<>();

    /// The nodes whose exit was a finding, so that nobody needs to wait for their recovery.
    private final Set<NodeId> failed = new ConcurrentSkipListSet<>();

    /// The nodes that faults have hit during the first start, in the order of time. A node appears once for each fault.
    private final List<NodeId> struckInStart = new CopyOnWriteArrayList<>();

    private volatile boolean isStarting = true;
    private volatile OptionalLong healedNanos = OptionalLong.empty();

    public Containers(ClusterSpec spec, NodeHost host) {
        this.spec = spec;
        this.host = host;
    }

    /// Needs the images, which may be missing until the cluster starts.
    public void prepare(NodeId node) {
        if (spec.systemOf(node) instanceof FromImages system && host.containers().isPresent()) {
            system.lifecycle(node)
                    .ifPresent(lifecycle ->
                            simulated.put(
                                    node,
                                    new Tracked(
                                            lifecycle,
                                            track(node, lifecycle.restart()),
                                            new ContainerReadiness(node, lifecycle, spec, host))));
            return;
        }
        Handover handover = host.takeOverRestarts(node);
        if (!handover.equals(Handover.NONE)) {
            track(node, handover.policy()).started(System.nanoTime(), /* byPolicy= */ false);
            earlierExitCodes.put(node, handover.earlierExitCodes());
        }
    }

    private RestartState track(NodeId node, RestartPolicy policy) {
        RestartState restart = new RestartState(policy);
        if (spec.services().takesClients(node)) {
            restart.markAsServer();
        }
        restarts.put(node, restart);
        return restart;
    }

    public boolean isEmpty() {
        return restarts.isEmpty();
    }

    /// Empty unless the node is a simulated container.
    public Optional<Tracked> of(NodeId node) {
        return Optional.ofNullable(simulated.get(node));
    }

    public Optional<RestartState> restartOf(NodeId node) {
        return Optional.ofNullable(restarts.get(node));
    }

    /// Whether the node is a container of a real engine, whose restarts Ordeal has taken over.
    public boolean isOnEngine(NodeId node) {
        return earlierExitCodes.containsKey(node);
    }

    public boolean hasAnyOnEngine() {
        return !earlierExitCodes.isEmpty();
    }

    public boolean is(NodeId node, Status status) {
        return restartOf(node).filter(restart -> restart.status() == status).isPresent();
    }

    /// Whether it may be down although no fault is in force on it.
    public boolean mayBeDown(NodeId node) {
        return is(node, Status.COMPLETED)
                || (!is(node, Status.EXITED)
                        && restartOf(node).filter(RestartState::hasPolicy).isPresent());
    }

    /// Whether the node is on the engine, and its policy has excused each of its exits so far.
    boolean isRecoveringOnEngine(NodeId node) {
        return isOnEngine(node) && !failed.contains(node) && !is(node, Status.EXITED);
    }

    /// Whether its own settings allow it more time to become ready.
    boolean hasTimeLeft(NodeId node) {
        return of(node).filter(container -> container.readiness.hasTimeLeft()).isPresent();
    }

    void started(NodeId node, boolean byPolicy) {
        of(node).ifPresent(container -> container.readiness.started(System.nanoTime()));
        restartOf(node).ifPresent(restart -> restart.started(System.nanoTime(), byPolicy));
    }

    public void applicationStarted() {
        isStarting = false;
        findServers();
    }

    public void struck(Injection injection) {
        if (!isEmpty()) {
            inForce.add(injection);
            if (isStarting) {
                struckInStart.addAll(injection.nodes());
            }
            findServers();
        }
    }

    List<NodeId> struckInStart() {
        return List.copyOf(struckInStart);
    }

    public void healed(Injection injection) {
        if (inForce.removeIf(injection::equals)) {
            healedNanos = OptionalLong.of(System.nanoTime());
        }
    }

    private void findServers() {
        simulated.values().stream()
                .filter(container -> !container.readiness.openPorts().isEmpty())
                .forEach(container -> container.restart.markAsServer());
    }

    /// Returns the exits of a node before its restarts were taken over, as the history shall have them. Call it once.
    ///
    /// @param loggedFailure tells whether its log so far has a failure, such as a panic
    public List<NodeFailed> judgeEarlierExits(NodeId node, BooleanSupplier loggedFailure) {
        List<NodeFailed> exits = new ArrayList<>();
        for (int code : earlierExitCodes.getOrDefault(node, List.of())) {
            NodeFailed exit =
                    new NodeFailed(
                            System.nanoTime(),
                            node.name(),
                            ExitWords.of(code),
                            "",
                            List.of(),
                            null);
            exits.add(judge(node, exit, code, loggedFailure.getAsBoolean()));
            started(node, /* byPolicy= */ true);
        }
        return exits;
    }

    /// Takes the exit of a node, and returns it as the history shall have it.
    ///
    /// @param loggedFailure whether the log of the process has a failure, such as a panic
    public NodeFailed exited(NodeId node, NodeFailed exit, boolean loggedFailure) {
        OptionalInt code = host.exitCodeForPolicy(node);
        return code.isPresent() ? judge(node, exit, code.getAsInt(), loggedFailure) : exit;
    }

    private NodeFailed judge(NodeId node, NodeFailed exit, int code, boolean loggedFailure) {
        RestartState restart = restartOf(node).orElseThrow();
        long now = System.nanoTime();
        RestartState.Outcome outcome =
                restart.exited(
                        code,
                        loggedFailure,
                        now,
                        isStarting || !inForce.isEmpty() ? OptionalLong.of(now) : healedNanos);
        NodeFailed judged =
                switch (outcome) {
                    case RESTARTED -> exit.excusedBy(Excuse.RESTART_POLICY);
                    case COMPLETED -> exit.excusedBy(Excuse.ONE_SHOT);
                    case KEEPS_EXITING ->
                            exit.withReason(
                                    "it keeps exiting after healing, with %s restarts so far%s"
                                            .formatted(
                                                    restart.restarts(),
                                                    exit.reason().isEmpty()
                                                            ? ""
                                                            : ": " + exit.reason()));
                    case FAILED -> exit;
                };
        if (judged.isFinding()) {
            failed.add(node);
        }
        return judged;
    }

    /// After the last fault: waits until each restarted node stays up, or keeps exiting. Otherwise the end of the run would hide a crash loop.
    public void awaitRecovery() throws InterruptedException {
        inForce.forEach(this::healed);
        // The time to recover, the longest back-off, and two probations. Only a loop that the user
        // has allowed lasts so long.
        awaitEndOfProbations(4 * RestartState.RECOVERY_NANOS);
    }

    /// At the start on the engine: waits until each restarted node has stayed up, and returns one that still keeps exiting.
    public Optional<NodeId> awaitStableStart() throws InterruptedException {
        awaitEndOfProbations(spec.startTimeout().plus(RestartPolicy.STABLE).toNanos());
        return findOnProbation();
    }

    private void awaitEndOfProbations(long limitNanos) throws InterruptedException {
        long deadline = System.nanoTime() + limitNanos;
        while (System.nanoTime() < deadline && findOnProbation().isPresent()) {
            Thread.sleep(200);
        }
    }

    private Optional<NodeId> findOnProbation() {
        return restarts.entrySet().stream()
                .filter(node ->
                        !failed.contains(node.getKey())
                                && node.getValue().isOnProbation(System.nanoTime()))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
