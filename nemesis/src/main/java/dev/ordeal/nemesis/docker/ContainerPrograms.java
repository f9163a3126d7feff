package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.UserCache;
import dev.ordeal.nemesis.helper.HelperProgram;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.transfer.JavaRuntime;
import dev.ordeal.nemesis.transfer.LaunchFiles;
import dev.ordeal.nemesis.transfer.Relocation;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/// Gives the containers of one image the files and the Java that their launches name. Thread-safe.
final class ContainerPrograms {
    private static final Path ROOT = Path.of("/");

    private final List<Path> mounted;
    private final Path nodes;
    private final Supplier<Shell> trialShell;
    private final LaunchFiles files = new LaunchFiles();
    private boolean hasChosenJava;

    /// @param mounted the directories that containers see at the same path, whose files need no copies
    /// @param nodes the directory of all nodes
    /// @param trialShell starts a container of the image, in which to look for a Java
    ContainerPrograms(List<Path> mounted, Path nodes, Supplier<Shell> trialShell) {
        this.mounted = mounted;
        this.nodes = nodes;
        this.trialShell = trialShell;
    }

    /// The image for a Java program whose system names none.
    record JavaImage() implements ContainerImage {
        @Override
        public Path imageFolder() {
            Path folder = UserCache.directory().resolve("java.image");
            String dockerfile =
                    "ARG BASE_IMAGE=eclipse-temurin:%s\nFROM $BASE_IMAGE\n"
                            .formatted(Runtime.version().feature());
            ClusterException.attempt(
                    "write to " + folder,
                    () ->
                            Files.writeString(
                                    Files.createDirectories(folder).resolve("Dockerfile"),
                                    dockerfile));
            return folder;
        }
    }

    /// Notes what a launch needs, for containers that are created from now on, and returns it with the paths of the copies.
    synchronized Launch adapt(Launch launch) {
        var unused =
                files.add(
                        LaunchFiles.findIn(launch).stream()
                                .filter(path -> mounted.stream().noneMatch(path::startsWith))
                                .toList());
        if (!hasChosenJava && JavaRuntime.isNeededBy(launch)) {
            unused =
                    files.add(
                            ClusterException.attempt(
                                    "look for Java in the image", this::chooseJava));
            hasChosenJava = true;
        }
        return relocation().apply(launch);
    }

    private JavaRuntime chooseJava() throws IOException {
        return JavaRuntime.choose(trialShell.get(), HelperProgram.IN_CONTAINER, "the nodes' image");
    }

    /// Returns a shell whose commands use the same copies and the same Java as the nodes.
    Shell adapt(Shell shell) {
        return (job, limit) -> shell.run(relocation().apply(job), limit);
    }

    private synchronized Relocation relocation() {
        return new Relocation(files.mapToCopies(ROOT));
    }

    private synchronized List<Path> paths() {
        return files.paths();
    }

    /// Copies the files into a new container. A mount would not work with an engine that cannot see this machine's files.
    void copyInto(DockerClient docker, String container) {
        List<Path> paths = paths();
        if (paths.isEmpty()) {
            return;
        }
        try {
            Path archive = Files.createTempFile(nodes, ".files-", ".tar");
            try (InputStream packed = new FileInputStream(archive.toFile())) {
                LaunchFiles.pack(paths, nodes, new FileOutputStream(archive.toFile()));
                docker.copyArchiveToContainerCmd(container)
                        .withTarInputStream(packed)
                        .withRemotePath(ROOT.toString())
                        .exec();
            } finally {
                Files.delete(archive);
            }
        } catch (IOException e) {
            throw new ClusterException(
                    "the files of a launch cannot be copied: " + e.getMessage(), e);
        }
    }
}
