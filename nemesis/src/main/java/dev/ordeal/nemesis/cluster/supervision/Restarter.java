package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.Workers;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Starts containers again when their back-off is over. It does so on the thread of changes, so a restart never overlaps a fault.
public final class Restarter implements AutoCloseable {
    private final Scheduler scheduler;
    private final Workers workers;
    private final NodeLives lives;
    private final Consumer<NodeFailed> onFailure;
    private volatile boolean closed;

    /// @param onFailure is told if a container cannot be started
    public Restarter(
            Scheduler scheduler, Workers workers, NodeLives lives, Consumer<NodeFailed> onFailure) {
        this.scheduler = scheduler;
        this.workers = workers;
        this.lives = lives;
        this.onFailure = onFailure;
    }

    /// Does nothing unless the policy has decided on a restart.
    public void schedule(NodeId node, RestartState state) {
        if (state.status() != RestartState.Status.RESTARTING) {
            return;
        }
        long exitedProcess = state.startedNanos();
        Workers.Task restart =
                () -> {
                    // Healing a kill may have started another process meanwhile.
                    if (state.startedNanos() == exitedProcess && !lives.restartByPolicy(node)) {
                        schedule(node, state);
                    }
                };
        scheduler.after(
                state.backOff().toNanos(),
                () -> {
                    if (!closed) {
                        var _ =
                                workers.change(restart)
                                        .exceptionally(failure -> report(node, failure));
                    }
                });
    }

    private @Nullable Void report(NodeId node, Throwable failure) {
        onFailure.accept(
                new NodeFailed(
                        scheduler.nanos(),
                        node.name(),
                        "its restart failed",
                        String.valueOf(failure.getMessage()),
                        List.of(),
                        null));
        return null;
    }

    @Override
    public void close() {
        closed = true;
    }
}
