package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.system.HealthCheck;
import dev.ordeal.nemesis.system.Lifecycle;
import dev.ordeal.nemesis.system.Shell;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A container is ready when its health check has passed and it listens. The check alone would not do, because databases pass it while
/// they still initialize.
///
/// Working compose files have ports that nothing opens, and broken health checks that nothing awaits. Such a condition is dropped with a
/// note, unless it has held before.
final class ContainerReadiness {
    private final NodeId node;
    private final Lifecycle lifecycle;
    private final ClusterSpec spec;
    private final NodeHost host;

    private volatile Need health;
    private volatile Need port;
    private volatile @Nullable HealthProbe probe;
    private volatile long portDeadlineNanos;
    private volatile boolean wasHealthy;

    private enum Need {
        REQUIRED,
        EXPECTED,
        NONE
    }

    ContainerReadiness(NodeId node, Lifecycle lifecycle, ClusterSpec spec, NodeHost host) {
        this.node = node;
        this.lifecycle = lifecycle;
        this.spec = spec;
        this.host = host;
        HealthCheck check = lifecycle.healthCheck();
        health = check == null ? Need.NONE : requiredIf(check.isAwaited());
        port =
                lifecycle.ports() == null
                        ? Need.NONE
                        : requiredIf(spec.services().takesClients(node));
    }

    private static Need requiredIf(boolean isRequired) {
        return isRequired ? Need.REQUIRED : Need.EXPECTED;
    }

    void started(long nowNanos) {
        portDeadlineNanos = nowNanos + spec.startTimeout().toNanos();
        HealthCheck check = lifecycle.healthCheck();
        if (check != null && health != Need.NONE) {
            probe =
                    new HealthProbe(
                            check.timing(), () -> run(check), () -> System.nanoTime() - nowNanos);
        }
    }

    private Shell.Exit run(HealthCheck check) {
        Shell.Job job = new Shell.Job(check.command(), Map.of(), spec.nodeDirectory(node));
        try {
            return host.shell(node).run(job, Duration.ofNanos(check.timing().timeoutNanos()));
        } catch (IOException | ClusterException e) {
            return new Shell.Exit(127, "", String.valueOf(e.getMessage()));
        }
    }

    Optional<String> whyNot() {
        return whyNotHealthy().or(this::whyNotListening);
    }

    private Optional<String> whyNotHealthy() {
        HealthProbe current = probe;
        if (current == null) {
            return Optional.empty();
        }
        // The schedule matters only while it decides when another service starts.
        Optional<String> why =
                current.whyNotHealthy((wasHealthy || health == Need.EXPECTED) && listens());
        if (!current.equals(probe)) {
            return Optional.of("it was restarted");
        }
        if (why.isEmpty()) {
            if (current.hasUsedUpRetries() && !wasHealthy) {
                note(
                        node
                                + " became healthy only after the retries of its health check: Compose would have given up");
            }
            wasHealthy = true;
            health = Need.REQUIRED;
            portDeadlineNanos = System.nanoTime() + spec.startTimeout().toNanos();
        } else if (health == Need.EXPECTED && current.hasUsedUpRetries()) {
            note(node + " is unhealthy, but no service requires its health: " + why.get());
            health = Need.NONE;
        } else {
            return why;
        }
        probe = null;
        return Optional.empty();
    }

    private Optional<String> whyNotListening() {
        if (listens()) {
            port = port == Need.NONE ? Need.NONE : Need.REQUIRED;
            return Optional.empty();
        }
        String why =
                "does not listen on "
                        + named(expectedPorts())
                        + (openPorts().isEmpty() ? "" : ", only on " + named(openPorts()));
        if (port == Need.EXPECTED && System.nanoTime() > portDeadlineNanos) {
            note(
                    "%s %s after %s s, and counts as ready"
                            .formatted(node, why, spec.startTimeout().toSeconds()));
            port = Need.NONE;
            return Optional.empty();
        }
        return Optional.of("it " + why);
    }

    private void note(String sentence) {
        host.containers().orElseThrow().note(sentence);
    }

    private static String named(List<Integer> ports) {
        return ports.isEmpty()
                ? "any port"
                : ports.stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(" or ", "port ", ""));
    }

    /// True also if it need not.
    boolean listens() {
        if (port == Need.NONE) {
            return true;
        }
        return expectedPorts().isEmpty()
                ? !openPorts().isEmpty()
                : !Collections.disjoint(
                        expectedPorts(), host.containers().orElseThrow().portsInNamespaceOf(node));
    }

    boolean awaitsHealthCheck() {
        return probe != null;
    }

    private List<Integer> expectedPorts() {
        return Objects.requireNonNullElse(lifecycle.ports(), List.of());
    }

    List<Integer> openPorts() {
        return host.containers().orElseThrow().listeningPorts(node);
    }

    /// Whether it is too early to give up: the health check has retries left, or a condition is going to be dropped.
    boolean hasTimeLeft() {
        HealthProbe current = probe;
        return current == null ? port == Need.EXPECTED : !current.hasUsedUpRetries();
    }
}
