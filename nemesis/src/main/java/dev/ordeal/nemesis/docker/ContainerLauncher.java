package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import dev.ordeal.nemesis.NodeId;
import java.util.function.Consumer;

/// Finds the Docker engine for one cluster, and starts its containers for the first time. The command line does that with docker-java,
/// and JUnit tests with Testcontainers. Faults and restarts are the same code for both.
public interface ContainerLauncher extends AutoCloseable {
    /// Connects to an engine on this machine. The client belongs to the launcher.
    ///
    /// @param notes receives sentences for the user
    /// @throws dev.ordeal.nemesis.cluster.ClusterException if there is no such engine
    DockerClient connect(Consumer<String> notes);

    /// Creates the container of a node and starts it, without waiting for its program. Several threads may call it at once.
    ///
    /// @param beforeStart receives the id of the new container
    void launch(
            NodeId node,
            String image,
            Consumer<CreateContainerCmd> settings,
            Consumer<String> beforeStart);

    /// Called after the cluster has removed its containers and networks.
    @Override
    void close();
}
