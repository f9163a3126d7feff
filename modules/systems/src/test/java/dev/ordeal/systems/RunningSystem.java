package dev.ordeal.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.Result;
import dev.ordeal.descriptions.fetch.Needed;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.TestedSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// A cluster of the real program, for tests of its client.
public final class RunningSystem implements AutoCloseable {
    private static final Duration WAIT = Duration.ofSeconds(10);
    private static final Duration ASK_AGAIN = Duration.ofMillis(50);
    private static final Duration ELECTED = Duration.ofSeconds(60);

    private final TestedSystem system;
    private final EventLoop loop = new EventLoop();
    private final LiveCluster cluster;

    /// @param on makes the cluster: `ProcessCluster::create`
    public RunningSystem(
            TestedSystem system,
            int nodes,
            Path folder,
            BiFunction<ClusterSpec, EventLoop, LiveCluster> on) {
        this.system = system;
        if (system instanceof Downloaded downloaded) {
            Needed.require(downloaded.download());
        }
        cluster = on.apply(new ClusterSpec(nodes, folder, system), loop);
        try {
            loop.runUntil(cluster.start());
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    public Completion invoke(String node, Operation operation) throws Exception {
        return invoke(node, operation, WAIT);
    }

    public Completion invoke(String node, Operation operation, Duration timeout) throws Exception {
        try (Client client = system.open(cluster.placement(new NodeId(node)), 1)) {
            return client.invoke(operation, timeout);
        }
    }

    /// Carries out an operation that must succeed, and returns its result. Repeats what was not done, and a read without an answer: a
    /// node that has just started, or a busy one, may know no leader for a while.
    public @Nullable Object seen(String node, Operation operation) throws Exception {
        long end = System.nanoTime() + ELECTED.toNanos();
        Completion completion = invoke(node, operation);
        while (!(completion instanceof Completion.Ok)
                && (operation.f().equals(Operation.READ) || completion instanceof Completion.Failed)
                && System.nanoTime() < end) {
            completion = invoke(node, operation);
        }
        assertThat(completion).isInstanceOf(Completion.Ok.class);
        return value(completion);
    }

    private static @Nullable Object value(Completion completion) {
        return completion instanceof Completion.Ok ok
                        && ok.seen() instanceof Result.Value(var value)
                ? value
                : null;
    }

    /// Waits until an operation that only reads returns this value. Until then it may also fail: a node that joins may refuse to answer.
    public void becomes(String node, Operation read, Object value) throws Exception {
        long end = System.nanoTime() + ELECTED.toNanos();
        Completion last = invoke(node, read);
        while (!value.equals(value(last)) && System.nanoTime() < end) {
            CompletableFuture<@Nullable Void> later = new CompletableFuture<>();
            loop.after(ASK_AGAIN.toNanos(), () -> later.complete(null));
            loop.runUntil(later);
            last = invoke(node, read);
        }
        assertThat(value(last)).as("%s", last).isEqualTo(value);
    }

    /// Carries out operations that must succeed.
    public void done(String node, Operation... operations) throws Exception {
        for (Operation operation : List.of(operations)) {
            var _ = seen(node, operation);
        }
    }

    public Address clientAddress(String node) {
        return cluster.placement(new NodeId(node)).address(TestedSystem.CLIENT);
    }

    public void strike(Injection injection) {
        loop.runUntil(cluster.strike(injection));
    }

    public void heal(Injection injection) {
        loop.runUntil(cluster.heal(injection));
    }

    @Override
    public void close() {
        cluster.close();
    }
}
