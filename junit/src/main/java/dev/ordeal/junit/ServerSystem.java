package dev.ordeal.junit;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.Availability;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.workload.JavaTest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A [TestServer] as a system. The test supplies its client.
class ServerSystem implements TestedSystem, ContainerImage {
    private static final int DEFAULT_NODES = 3;

    private final TestServer server;

    private ServerSystem(TestServer server) {
        this.server = server;
    }

    static TestedSystem of(TestServer server) {
        return server.leader == null
                ? new ServerSystem(server)
                : new WithLeader(server, server.leader);
    }

    private static final class WithLeader extends ServerSystem implements Leadership {
        private final TestServer.Question isLeader;

        WithLeader(TestServer server, TestServer.Question isLeader) {
            super(server);
            this.isLeader = isLeader;
        }

        @Override
        public NodeStatus status(Placement node, Duration timeout) throws IOException {
            return NodeStatus.of(node.id(), ask(isLeader, node, timeout), 0, 0);
        }
    }

    private static boolean ask(TestServer.Question question, Placement node, Duration timeout)
            throws IOException {
        try {
            return question.ask(node, timeout);
        } catch (IOException e) {
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } catch (Exception e) {
            throw new IOException(Recorder.error(e), e);
        }
    }

    @Override
    public String name() {
        return server.name;
    }

    @Override
    public List<Port> ports() {
        return server.ports;
    }

    @Override
    public int usualNodes() {
        return DEFAULT_NODES;
    }

    @Override
    public Launch launch(Placement node) {
        return server.launch.apply(node);
    }

    @Override
    public Client open(Placement node, long process) {
        return Programs.NO_CLIENT;
    }

    @Override
    public boolean ready(Placement node, Duration timeout) throws IOException {
        return server.ready == null
                ? node.accepts(CLIENT, timeout)
                : ask(server.ready, node, timeout);
    }

    @Override
    public boolean readyIsAnAnswer() {
        return server.ready != null;
    }

    @Override
    public Optional<Availability> availability(int nodes) {
        return Optional.ofNullable(server.availability);
    }

    @Override
    public LinkRouting linkRouting() {
        return server.linkRouting;
    }

    @Override
    public boolean hasImage() {
        return server.imageName != null || server.imageFolder != null;
    }

    @Override
    public Optional<String> imageName() {
        return Optional.ofNullable(server.imageName);
    }

    /// Commands may name the files of the project.
    @Override
    public Optional<Path> userDirectory() {
        return Optional.of(JavaTest.projectDirectory());
    }

    @Override
    public Path imageFolder() {
        if (server.imageFolder == null) {
            throw new ClusterException(
                    name()
                            + " has no container image: add image(…) to its TestServer, or use another cluster");
        }
        return Ordeal.projectFile(server.imageFolder.toString());
    }
}
