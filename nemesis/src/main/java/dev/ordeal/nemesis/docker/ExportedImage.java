package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.ContainerConfig;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Incidents;
import dev.ordeal.nemesis.system.ContainerImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The files and variables of a system's image, for nodes that run without a Docker engine.
///
/// @param archive a tar file
/// @param architecture as Docker names it: `amd64`
/// @param variables each as `NAME=VALUE`
public record ExportedImage(Path archive, String architecture, List<String> variables) {

    /// Builds or pulls the image on this machine's engine, and writes its files into a new archive.
    ///
    /// @param archive a file in the directory of all nodes
    public static ExportedImage export(
            ContainerImage system, Path archive, Consumer<String> notes) {
        EngineCalls calls = new EngineCalls(new Incidents());
        try (DockerJavaLauncher launcher = new DockerJavaLauncher()) {
            DockerClient docker = GuardedClient.of(launcher.connect(notes), calls);
            String image =
                    calls.lengthy("build the image", () -> NodeImage.of(system, docker, notes))
                            .name();
            copyFiles(docker, image, archive);
            InspectImageResponse details = docker.inspectImageCmd(image).exec();
            return new ExportedImage(
                    archive,
                    String.valueOf(details.getArch()),
                    Stream.ofNullable(details.getConfig())
                            .map(ContainerConfig::getEnv)
                            .flatMap(Stream::ofNullable)
                            .flatMap(Stream::of)
                            .toList());
        } catch (IOException | DockerException e) {
            throw new ClusterException(
                    "the nodes' image cannot be exported: " + EngineCalls.describe(e), e);
        }
    }

    /// The engine copies only from a container, but that need never start.
    private static void copyFiles(DockerClient docker, String image, Path archive)
            throws IOException {
        String container =
                docker.createContainerCmd(image)
                        .withEntrypoint("never-started")
                        .withLabels(
                                OwnerLabels.ofRun(
                                        UUID.randomUUID().toString(), archive.resolveSibling("")))
                        .exec()
                        .getId();
        try (InputStream files = docker.copyArchiveFromContainerCmd(container, "/.").exec()) {
            Files.copy(files, archive);
        } finally {
            docker.removeContainerCmd(container).withRemoveVolumes(true).exec();
        }
    }
}
