package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Volume;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ToolLog;
import dev.ordeal.nemesis.transfer.DirectoryCopy;
import dev.ordeal.nemesis.transfer.FileServer;
import dev.ordeal.nemesis.transfer.MountedDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The directories that the containers of a run mount. They are bind mounts if the engine can use our files. An engine in
/// a virtual machine may not see them, and SELinux may keep containers out; the containers then get copies in volumes.
final class RunMounts implements AutoCloseable {
    private static final ToolLog LOG = new ToolLog(RunMounts.class);
    private static final int SAMPLED_FILES = 20;

    private final DockerClient docker;
    private final Path nodes;
    private final Map<String, String> labels;
    private final Map<Path, MountedDirectory> mounted = new HashMap<>();
    private final List<FileServer> servers = new CopyOnWriteArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final boolean areShared;
    private volatile long monotonicAheadNanos;

    /// @param nodes the directory of all nodes
    RunMounts(DockerClient docker, Path nodes, Map<String, String> labels) {
        this.docker = docker;
        this.nodes = nodes.toAbsolutePath();
        this.labels = labels;
        this.areShared = ClusterException.attempt("write to " + nodes, this::canEngineChangeFiles);
    }

    /// Tests whether a container can delete a file of ours.
    private boolean canEngineChangeFiles() throws IOException {
        Path probe = Files.createTempFile(Files.createDirectories(nodes), ".probe-", "");
        try (FileServer server = FileContainers.ofDirectory(docker, nodes, labels)) {
            monotonicAheadNanos = server.monotonicAheadNanos();
            server.remove(probe.getFileName().toString());
        } catch (IOException e) {
            LOG.debug("the engine cannot use {}", nodes, e);
        }
        return !Files.deleteIfExists(probe);
    }

    /// Whether containers work on the nodes' directories themselves, and not on copies.
    boolean areShared() {
        return areShared;
    }

    /// How far the monotonic clock of containers is ahead of ours. It is known once a directory is mounted.
    long monotonicAheadNanos() {
        return monotonicAheadNanos;
    }

    /// The directory of a node, or that of all nodes. A copy begins empty.
    MountedDirectory ofRun(Path directory) {
        return once(directory, () -> areShared ? directory::toString : newVolume(directory));
    }

    /// A directory with the user's programs, which containers only read.
    Bind ofUser(Path directory) {
        MountedDirectory source =
                once(
                        directory,
                        () -> {
                            if (canEngineSee(directory)) {
                                return directory::toString;
                            }
                            MountedDirectory copy = newVolume(directory);
                            copy.upload(List.of(""));
                            return copy;
                        });
        // In a copy, the engine must be able to make the mount point of the nodes' directory.
        return new Bind(
                source.source(),
                new Volume(directory.toString()),
                source instanceof DirectoryCopy ? AccessMode.rw : AccessMode.ro);
    }

    private boolean canEngineSee(Path directory) {
        try (FileServer server = FileContainers.ofDirectory(docker, directory, labels);
                Stream<Path> files = Files.list(directory)) {
            for (Path file : files.limit(SAMPLED_FILES).toList()) {
                if (!server.exists(file.getFileName().toString())) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            LOG.debug("the engine cannot use {}", directory, e);
            return false;
        }
    }

    private MountedDirectory once(Path directory, Supplier<MountedDirectory> mounting) {
        lock.lock();
        try {
            return mounted.computeIfAbsent(directory, first -> mounting.get());
        } finally {
            lock.unlock();
        }
    }

    private MountedDirectory newVolume(Path directory) {
        String volume = "ordeal-" + UUID.randomUUID();
        var _ =
                DockerHost.unlessClosing(
                        docker.createVolumeCmd().withName(volume).withLabels(labels)::exec);
        try {
            FileServer server = FileContainers.ofVolume(docker, volume, labels);
            servers.add(server);
            server.openToAllUsers();
            // All nodes share one clock, so they must get the same estimate.
            if (!areShared && servers.size() == 1) {
                monotonicAheadNanos = server.monotonicAheadNanos();
            }
            return new DirectoryCopy(directory, volume, server, "the Docker engine");
        } catch (IOException e) {
            throw new ClusterException(
                    "the Docker engine cannot start Ordeal's helper: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        servers.parallelStream().forEach(FileServer::close);
    }
}
