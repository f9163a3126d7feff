package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.supervision.RestartState.Status;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Lifecycle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;

/// The state of the nodes that have a [Lifecycle], and the faults that may explain their exits. Only the services of a compose file in
/// virtual time have one; for other nodes, nothing here has an effect. Any thread may call its methods.
public final class Containers {
    public record Tracked(
            Lifecycle lifecycle, RestartState restart, ContainerReadiness readiness) {}

    private final ClusterSpec spec;
    private final NodeHost host;
    private final Map<NodeId, Tracked> nodes = new ConcurrentSkipListMap<>();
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
                    .ifPresent(lifecycle -> {
                        RestartState restart = new RestartState(lifecycle.restart());
                        if (spec.services().takesClients(node)) {
                            restart.markAsServer();
                        }
                        nodes.put(
                                node,
                                new Tracked(
                                        lifecycle,
                                        restart,
                                        new ContainerReadiness(node, lifecycle, spec, host)));
                    });
        }
    }

    public boolean isEmpty() {
        return nodes.isEmpty();
    }

    public Optional<Tracked> of(NodeId node) {
        return Optional.ofNullable(nodes.get(node));
    }

    public boolean is(NodeId node, Status status) {
        return of(node).filter(container -> container.restart.status() == status).isPresent();
    }

    /// Whether it may be down although no fault is in force on it.
    public boolean mayBeDown(NodeId node) {
        return is(node, Status.COMPLETED)
                || (!is(node, Status.EXITED)
                        && of(node).filter(container ->
                                        container.lifecycle.restart().maxRestarts() > 0)
                                .isPresent());
    }

    /// Whether its own settings allow it more time to become ready.
    boolean hasTimeLeft(NodeId node) {
        return of(node).filter(container -> container.readiness.hasTimeLeft()).isPresent();
    }

    void started(NodeId node, boolean byPolicy) {
        of(node).ifPresent(container -> {
            container.readiness.started(System.nanoTime());
            container.restart.started(System.nanoTime(), byPolicy);
        });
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
        nodes.values().stream()
                .filter(container -> !container.readiness.openPorts().isEmpty())
                .forEach(container -> container.restart.markAsServer());
    }

    /// Takes the exit of a node, and returns it as the history shall have it.
    ///
    /// @param loggedFailure whether the log of the process has a failure, such as a panic
    public NodeFailed exited(NodeId node, NodeFailed exit, boolean loggedFailure) {
        RestartState restart = of(node).orElseThrow().restart;
        long now = System.nanoTime();
        int code = host.containers().orElseThrow().exitCode(node);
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
        long deadline = System.nanoTime() + 4 * RestartState.RECOVERY_NANOS;
        while (System.nanoTime() < deadline
                && nodes.entrySet().stream()
                        .anyMatch(node ->
                                !failed.contains(node.getKey())
                                        && node.getValue()
                                                .restart
                                                .isOnProbation(System.nanoTime()))) {
            Thread.sleep(200);
        }
    }
}
