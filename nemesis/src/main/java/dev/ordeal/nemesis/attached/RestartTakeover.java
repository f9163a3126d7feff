package dev.ordeal.nemesis.attached;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.EngineRestarts;
import dev.ordeal.nemesis.system.EngineRestarts.Handover;
import dev.ordeal.nemesis.system.RestartPolicy;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/// Takes the [restarts of containers][EngineRestarts] over from their engine. That applies the policies while Compose starts the project,
/// because a service may be waiting for another to become healthy.
final class RestartTakeover {
    private static final long POLL_NANOS = 100_000_000L;

    private final EngineRestarts engine;
    private final AttachedCommands commands;

    /// The nodes that a command of a fault may end before their next start. A later step of that fault starts them.
    private final Set<NodeId> leftToFault = ConcurrentHashMap.newKeySet();

    RestartTakeover(EngineRestarts engine, AttachedCommands commands) {
        this.engine = engine;
        this.commands = commands;
    }

    /// Runs an action that fails unless the node's container runs, and repeats it for some time if the engine restarts the container.
    void retryWhileRestarting(NodeId node, Duration patience, Runnable action) {
        long beganNanos = System.nanoTime();
        while (true) {
            try {
                action.run();
                return;
            } catch (ClusterException e) {
                if (System.nanoTime() - beganNanos > patience.toNanos() || !isInRestartLoop(node)) {
                    throw e;
                }
            }
            pause(node);
        }
    }

    private boolean isInRestartLoop(NodeId node) {
        return commands.ask(
                "inspect",
                () ->
                        engine.isRestarting(node)
                                || (engine.readExitCode(node).isEmpty()
                                        && !engine.listEarlierExitCodes(node).isEmpty()));
    }

    /// Removes the node's policy from the engine, and waits for a restart that the engine has already scheduled.
    Handover takeOver(NodeId node) {
        RestartPolicy policy = commands.ask("inspect", () -> engine.readPolicy(node));
        if (policy.equals(RestartPolicy.NO)) {
            return Handover.NONE;
        }
        commands.change("update", () -> engine.removePolicy(node), () -> false);
        while (commands.ask("inspect", () -> engine.isRestarting(node))) {
            pause(node);
        }
        return new Handover(
                policy, commands.ask("events", () -> engine.listEarlierExitCodes(node)));
    }

    private static void pause(NodeId node) {
        LockSupport.parkNanos(POLL_NANOS);
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("closed while " + node + " was restarting");
        }
    }

    void expectEndByCommand(NodeId node) {
        leftToFault.add(node);
    }

    void noteStart(NodeId node) {
        leftToFault.remove(node);
    }

    /// See [dev.ordeal.nemesis.cluster.NodeHost#exitCodeForPolicy].
    OptionalInt exitCodeForPolicy(NodeId node) {
        if (leftToFault.contains(node)) {
            return OptionalInt.empty();
        }
        try {
            return commands.ask("exit", () -> engine.readExitCode(node));
        } catch (ClusterException e) {
            // The exit must still be reported. Without its code, it has no excuse.
            return OptionalInt.empty();
        }
    }
}
