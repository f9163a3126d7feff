package dev.ordeal.junit;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Ports;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Incidents;
import dev.ordeal.nemesis.docker.ContainerEngine;
import dev.ordeal.nemesis.docker.ContainerFaults;
import dev.ordeal.nemesis.docker.EngineCalls;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Attached.State;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;

/// A container of Testcontainers. Its image needs nothing for faults, since [ContainerFaults] injects those of links and clocks.
final class ContainerNode implements ChaosNode {
    private static final Duration PROBE_TIME = Duration.ofMillis(300);

    /// What the two ends of a single link are called for their helpers.
    private static final Link LINK = new Link(new NodeId("sender"), new NodeId("receiver"));

    private final GenericContainer<?> container;
    private final int port;

    /// The helpers of the links that a caller has cut with [#cutFrom], by their sender. Ordeal's own faults do not use them.
    private final Map<ChaosNode, ContainerFaults> cuts = new ConcurrentHashMap<>();

    /// Its address since the last start. It is kept, because clients ask for each connection and the engine answers slowly.
    private @Nullable Address known;

    ContainerNode(GenericContainer<?> container, int port) {
        this.container = container;
        this.port = port;
    }

    private static void docker(Runnable command) throws IOException {
        try {
            command.run();
        } catch (DockerException e) {
            throw new IOException("Docker refuses: " + EngineCalls.describe(e), e);
        }
    }

    private DockerClient client() {
        return container.getDockerClient();
    }

    ContainerEngine engine(EngineCalls calls) {
        return ContainerEngine.of(client(), calls);
    }

    String id() {
        return container.getContainerId();
    }

    private InspectContainerResponse inspect() {
        return client().inspectContainerCmd(id()).exec();
    }

    @Override
    public synchronized Address address() {
        if (known == null) {
            known = find();
        }
        return known;
    }

    private Address find() {
        Ports.Binding[] bindings =
                inspect().getNetworkSettings().getPorts().getBindings().get(ExposedPort.tcp(port));
        if (bindings == null || bindings.length == 0) {
            // The container is down, so nothing answers at its address.
            return new Address(container.getHost(), container.getMappedPort(port));
        }
        return new Address(container.getHost(), Integer.parseInt(bindings[0].getHostPortSpec()));
    }

    @Override
    public String exit() {
        InspectContainerResponse.ContainerState state = inspect().getState();
        long code = Objects.requireNonNullElse(state.getExitCodeLong(), -1L);
        if (Boolean.TRUE.equals(state.getOOMKilled())) {
            return "out of memory, exit code " + code;
        }
        return ProcessNode.exit(code);
    }

    @Override
    public String log() {
        return container.getLogs();
    }

    @Override
    public void kill() throws IOException {
        docker(() -> client().killContainerCmd(id()).withSignal("KILL").exec());
    }

    @Override
    public void start() throws IOException {
        docker(() -> client().startContainerCmd(id()).exec());
        synchronized (this) {
            known = null;
        }
    }

    @Override
    public void pause() throws IOException {
        docker(() -> client().pauseContainerCmd(id()).exec());
    }

    @Override
    public void resume() throws IOException {
        docker(() -> client().unpauseContainerCmd(id()).exec());
    }

    @Override
    public State state() throws IOException {
        InspectContainerResponse.ContainerState state;
        try {
            state = inspect().getState();
        } catch (NotFoundException removed) {
            return State.DOWN;
        } catch (DockerException e) {
            throw new IOException("Docker refuses: " + EngineCalls.describe(e), e);
        }
        if (Boolean.TRUE.equals(state.getPaused())) {
            return State.PAUSED;
        }
        return Boolean.TRUE.equals(state.getRunning()) ? State.RUNNING : State.DOWN;
    }

    @Override
    public Optional<String> whyNoCuts() {
        return Optional.empty();
    }

    @Override
    public void cutFrom(ChaosNode other) throws IOException {
        openTo(other);
        ContainerFaults link = helpers(other, this);
        cuts.put(other, link);
        try {
            link.cut(Set.of(LINK));
        } catch (ClusterException e) {
            openTo(other);
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void openTo(ChaosNode other) {
        ContainerFaults link = cuts.remove(other);
        if (link != null) {
            link.close();
        }
    }

    @Override
    public boolean reaches(ChaosNode other) {
        try (ContainerFaults link = helpers(this, other)) {
            return link.reaches(LINK, PROBE_TIME);
        } catch (IOException e) {
            return false;
        }
    }

    private static ContainerFaults helpers(ChaosNode from, ChaosNode to) throws IOException {
        if (!(from instanceof ContainerNode sender && to instanceof ContainerNode receiver)) {
            throw new IOException("links are cut between containers only");
        }
        Incidents unheard = new Incidents();
        ContainerFaults link =
                new ContainerFaults(sender.engine(new EngineCalls(unheard)), Path.of(""), unheard);
        link.started(LINK.from(), sender.id());
        link.started(LINK.to(), receiver.id());
        return link;
    }
}
