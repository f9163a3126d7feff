package dev.ordeal.junit;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.Availability;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.DataFiles;
import dev.ordeal.nemesis.system.DescribedInJava;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.InstalledOnHosts;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.workload.JavaTest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/// A [TestServer] as a system. The test supplies its client.
class ServerSystem
        implements TestedSystem,
                ContainerImage,
                InstalledOnHosts,
                Explorable,
                DataFiles,
                DescribedInJava {
    private static final int DEFAULT_NODES = 3;

    final TestServer server;

    ServerSystem(TestServer server) {
        this.server = server;
    }

    /// @throws IllegalArgumentException if a method of the server needs another that was not called
    static TestedSystem of(TestServer server) {
        if (server.learners != null && server.voters == null) {
            throw new IllegalArgumentException("learners(…) needs members(…)");
        }
        if (server.leader != null) {
            return new LedServerSystem(server, server.leader);
        }
        if (server.voters != null || server.transfer != null) {
            throw new IllegalArgumentException(
                    "members(…) and transferLeadership(…) need leader(…)");
        }
        return new ServerSystem(server);
    }

    /// Calls the test's code, and turns whatever that throws into an [IOException].
    static <T> T call(Callable<T> code) throws IOException {
        try {
            return code.call();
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
        Launch launch = server.launch.apply(node);
        for (Map.Entry<String, List<String>> setting : server.settings.entrySet()) {
            String value = setting.getValue().getFirst();
            launch =
                    launch.replace("{setting:" + setting.getKey() + "}", value)
                            .env(setting.getKey(), value);
        }
        return launch;
    }

    @Override
    public SortedMap<String, List<String>> settings() {
        return new TreeMap<>(server.settings);
    }

    @Override
    public TestedSystem withSettings(Map<String, String> values) {
        return of(server.choose(values));
    }

    @Override
    public List<String> chores() {
        return List.copyOf(server.chores.keySet());
    }

    @Override
    public void doChore(String chore, Placement node, Duration timeout) throws IOException {
        TestServer.Task task = server.chores.get(chore);
        if (task == null) {
            throw new IOException("there is no chore " + chore);
        }
        call(() -> {
            task.run(node, timeout);
            return true;
        });
    }

    @Override
    public Map<String, Boolean> tolerates() {
        return server.tolerated;
    }

    @Override
    public List<String> transferLines() {
        return server.transferLines;
    }

    @Override
    public List<String> dataFiles(NodeId node) {
        return server.dataFiles;
    }

    @Override
    public Failover failover() {
        return server.failover;
    }

    @Override
    public Client open(Placement node, long process) {
        return Programs.NO_CLIENT;
    }

    @Override
    public boolean ready(Placement node, Duration timeout) throws IOException {
        TestServer.Question isReady = server.ready;
        return isReady == null
                ? node.accepts(CLIENT, timeout)
                : call(() -> isReady.ask(node, timeout));
    }

    @Override
    public boolean readyIsAnAnswer() {
        return server.ready != null;
    }

    @Override
    public Optional<Availability> availability(int nodes) {
        return Optional.ofNullable(server.availability)
                .or(() -> TestedSystem.super.availability(nodes));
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

    @Override
    public List<String> installCommand() {
        return server.installCommand;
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
