package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.checker.history.Incident;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.Workers;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.GracefulStop;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// Takes nodes through the fault `stop`, from the signal to the exit or the SIGKILL. Other changes of the cluster go on during the grace
/// period. Called on the scheduler's thread.
public final class NodeStops {
    private static final long MAX_POLL_NANOS = 1_000_000_000L;

    private final ClusterSpec spec;
    private final NodeHost host;
    private final Workers workers;
    private final NodeLives lives;
    private final Map<Injection.Stopped, CompletableFuture<ProbeResult>> outcomes = new HashMap<>();

    public NodeStops(ClusterSpec spec, NodeHost host, Workers workers, NodeLives lives) {
        this.spec = spec;
        this.host = host;
        this.workers = workers;
        this.lives = lives;
    }

    /// Completes when the signals are sent.
    public CompletableFuture<Void> begin(Injection.Stopped stop) {
        var signalled =
                workers.changeWithResult(
                        () -> stop.nodes().stream().filter(lives::beginStop).toList());
        outcomes.put(stop, signalled.thenCompose(this::finish));
        return signalled.thenRun(() -> {});
    }

    /// Completes when the nodes are down, and says how each has ended.
    public CompletableFuture<ProbeResult> outcome(Injection.Stopped stop) {
        return outcomes.getOrDefault(
                stop,
                CompletableFuture.completedFuture(new ProbeResult(false, "no signal was sent")));
    }

    /// Completes with the [#outcome], but never fails.
    public CompletableFuture<Void> over(Injection.Stopped stop) {
        return outcome(stop).handle((result, failure) -> null);
    }

    private CompletableFuture<ProbeResult> finish(List<NodeId> nodes) {
        if (nodes.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new ProbeResult(false, "its nodes were down or stopping already"));
        }
        List<CompletableFuture<String>> exits = nodes.stream().map(this::finish).toList();
        return CompletableFuture.allOf(exits.toArray(CompletableFuture[]::new))
                .thenApply(down ->
                        new ProbeResult(
                                true,
                                exits.stream()
                                        .map(CompletableFuture::join)
                                        .collect(Collectors.joining("; "))));
    }

    /// The kill also removes the children of a node that has exited, and follows a stop command that has failed.
    private CompletableFuture<String> finish(NodeId node) {
        CompletableFuture<String> exit = workers.ask(() -> awaitExit(node));
        return exit.exceptionally(failure -> "")
                .thenCompose(waited -> workers.change(() -> lives.kill(node)))
                .thenCompose(killed -> exit);
    }

    private String awaitExit(NodeId node) throws IOException, InterruptedException {
        long began = System.nanoTime();
        TestedSystem system = spec.systemOf(node);
        if (system instanceof Attached attached) {
            runStopCommand(attached, node);
            return "%s was stopped in %s: %s"
                    .formatted(node, seconds(System.nanoTime() - began), host.exit(node));
        }
        GracefulStop stop = system.gracefulStop(node);
        long grace = stop.gracePeriod().toNanos();
        while (host.life(node) != Life.DEAD) {
            long waited = System.nanoTime() - began;
            if (waited >= grace) {
                return "%s was killed, because it still ran %s after SIG%s"
                        .formatted(node, seconds(grace), stop.signalName());
            }
            long interval =
                    Math.max(host.readyInterval().toNanos(), Math.min(waited / 10, MAX_POLL_NANOS));
            Thread.sleep(Duration.ofNanos(Math.min(interval, grace - waited)));
        }
        return lives.isStopping(node)
                ? "%s exited within %s of SIG%s: %s"
                        .formatted(
                                node,
                                seconds(System.nanoTime() - began),
                                stop.signalName(),
                                host.exit(node))
                : node + " was killed by another fault while it shut down";
    }

    private void runStopCommand(Attached system, NodeId node) throws IOException {
        long beganNanos = System.nanoTime();
        try {
            system.stop(node);
        } catch (Deadline.Exceeded e) {
            throw host.incidents()
                    .orElseThrow()
                    .fail(Incident.Kind.CONTROL_LOST, beganNanos, String.valueOf(e.getMessage()));
        }
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.2f s", nanos / 1e9);
    }
}
