package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.system.GracefulStop;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.virtual.agent.VirtualNode;
import java.nio.file.Path;
import java.util.Optional;

/// Runs Java programs as nodes in the JVM of the simulation.
final class JvmHost extends VirtualHost {
    JvmHost(ClusterSpec spec) {
        super(spec, LinuxCluster.Addresses.LOOPBACK);
    }

    @Override
    Program start(NodeId node, Launch launch, Path log) {
        JavaCommand command = command(node, launch);
        VirtualNode machine = simulation().node(node.name());
        machine.keepsFilesIn(directory(node), directory(node));
        return JavaProgram.start(machine, command, launch.environment(), log);
    }

    @Override
    public Optional<String> whyNot(Control control) {
        return control == Control.STOP
                        && spec.ids().stream()
                                .anyMatch(node ->
                                        spec.system().gracefulStop(node).signal()
                                                != GracefulStop.SIGTERM)
                ? Optional.of(
                        "programs in one JVM can only receive SIGTERM, so use --cluster virtual")
                : Optional.empty();
    }

    JavaCommand command(NodeId node) {
        return command(node, spec.systemOf(node).launch(inside(node)));
    }

    private JavaCommand command(NodeId node, Launch launch) {
        if (!launch.companions().isEmpty()) {
            throw new ClusterException(
                    "one JVM runs one program for each node, and %s needs another one beside it: use --cluster virtual"
                            .formatted(spec.system().name()));
        }
        return JavaCommand.read(launch.command(), directory(node), launch.environment());
    }
}
