package dev.ordeal.nemesis.jvm;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.virtual.agent.VirtualNode;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/// Runs Java programs as nodes in the JVM of the simulation.
final class JvmHost extends VirtualHost {
    private static final int FIRST_PORT = 20_000;

    JvmHost(ClusterSpec spec) {
        super(spec);
    }

    @Override
    void place(NodeId node) {
        SortedMap<String, Address> own = new TreeMap<>();
        for (TestedSystem.Port port : spec.system().ports()) {
            int number = FIRST_PORT + 10 * published.size() + own.size();
            own.put(port.name(), new Address("127.0.0.1", number));
        }
        published.put(node, own);
    }

    @Override
    Program start(NodeId node, Launch launch, Path log) {
        JavaCommand command = command(node, launch);
        VirtualNode machine = simulation().node(node.name());
        machine.keepsFilesIn(directory(node), directory(node));
        return JavaProgram.start(machine, command, launch.environment(), log);
    }

    JavaCommand command(NodeId node) {
        return command(node, spec.system().launch(inside(node)));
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
