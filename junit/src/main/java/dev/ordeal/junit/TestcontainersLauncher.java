package dev.ordeal.junit;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.docker.ContainerLauncher;
import dev.ordeal.nemesis.docker.EngineAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.WaitAllStrategy;
import org.testcontainers.images.RemoteDockerImage;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/// Starts each node as a [GenericContainer], on the engine that Testcontainers is configured for.
final class TestcontainersLauncher implements ContainerLauncher {
    private final Map<NodeId, GenericContainer<?>> containers = new ConcurrentSkipListMap<>();
    private final Consumer<GenericContainer<?>> customizer;

    TestcontainersLauncher(Consumer<GenericContainer<?>> customizer) {
        this.customizer = customizer;
    }

    /// Creates a launcher that changes nothing in its containers.
    static ContainerLauncher create() {
        return new TestcontainersLauncher(container -> {});
    }

    @Override
    public DockerClient connect(Consumer<String> notes) {
        DockerClientFactory factory = DockerClientFactory.instance();
        String address;
        try {
            address = factory.getTransportConfig().getDockerHost().toString();
        } catch (IllegalStateException e) {
            throw new ClusterException(
                    "Testcontainers finds no Docker engine: " + e.getMessage(), e);
        }
        Optional<String> whyNot = EngineAddress.whyNot(address);
        if (whyNot.isPresent()) {
            throw new ClusterException(whyNot.get());
        }
        return factory.client();
    }

    @Override
    public void launch(
            NodeId node,
            String image,
            Consumer<CreateContainerCmd> settings,
            Consumer<String> beforeStart) {
        GenericContainer<?> container =
                new NodeContainer(image, beforeStart)
                        .withCreateContainerCmdModifier(settings)
                        // An empty strategy: the cluster itself asks each node whether it is ready.
                        .waitingFor(new WaitAllStrategy());
        customizer.accept(container);
        containers.put(node, container);
        container.start();
    }

    /// In the order of the nodes.
    List<GenericContainer<?>> containers() {
        return List.copyOf(containers.values());
    }

    /// The client stays open, because all containers of the JVM share it.
    @Override
    public void close() {
        containers.values().forEach(GenericContainer::stop);
    }

    private static final class NodeContainer extends GenericContainer<NodeContainer> {
        private final Consumer<String> beforeStart;

        /// The image was built on this machine, so neither a mirror's prefix nor a pull policy applies to it.
        NodeContainer(String image, Consumer<String> beforeStart) {
            super(
                    new RemoteDockerImage(DockerImageName.parse(image))
                            .withImageNameSubstitutor(ImageNameSubstitutor.noop())
                            .withImagePullPolicy(name -> false));
            this.beforeStart = beforeStart;
        }

        @Override
        protected void containerIsCreated(String id) {
            beforeStart.accept(id);
        }
    }
}
