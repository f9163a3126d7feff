package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.lab.raft.OrdealRaft;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.LendsJava;
import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The image of our service on a base that has no Java and no packages.
@Tag("docker")
final class BaseWithoutJavaIT {
    private static final String DEBIAN =
            System.getenv().getOrDefault("ORDEAL_BASE_IMAGE", "debian:trixie-slim");

    private final DockerJavaLauncher launcher = new DockerJavaLauncher();
    private final DockerClient docker = launcher.connect(note -> {});
    private final List<String> notes = new ArrayList<>();
    private final Path folder;

    private record WithForeignJava(Path imageFolder) implements ContainerImage, LendsJava {
        @Override
        public Path imageFolderWithJava() {
            return imageFolder;
        }
    }

    BaseWithoutJavaIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        for (String name : List.of("Dockerfile", "install", "start", "lib")) {
            Folders.copyAll(OrdealRaft.correct().imageFolder().resolve(name), folder.resolve(name));
        }
        Path file = folder.resolve("Dockerfile");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace(
                                "FROM $BASE_IMAGE",
                                "FROM " + DEBIAN + "\nRUN rm -rf /opt/java /usr/bin/apt-get"));
    }

    @AfterEach
    void disconnect() {
        launcher.close();
    }

    @Test
    void getsTheJavaOfThisMachineOnce() throws IOException {
        OrdealRaft system = OrdealRaft.correct().withImageFolder(folder);
        NodeImage image = NodeImage.of(system, docker, notes::add);
        try {
            assertThat(NodeImage.of(system, docker, notes::add)).isEqualTo(image);
            assertThat(notes).hasSize(2).last().asString().contains("the Java of this machine");
            assertThat(
                            Commands.run(
                                    List.of(
                                            "docker",
                                            "run",
                                            "--rm",
                                            "--network=none",
                                            image.name(),
                                            "--help"),
                                    folder))
                    .contains("--listen-peer");
        } finally {
            docker.removeImageCmd(image.name()).exec();
        }
    }

    @Test
    void saysWhyIfThatJavaDoesNotRunThere() throws IOException {
        Path java = Files.createDirectories(folder.resolve("runtime/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho GLIBC_9.99 not found; exit 1");
        assertThat(java.toFile().setExecutable(true)).isTrue();

        assertThatThrownBy(() -> NodeImage.of(new WithForeignJava(folder), docker, notes::add))
                .isInstanceOf(ClusterException.class)
                .hasMessageContainingAll(
                        "offers no Java 25",
                        "does not run in it (GLIBC_9.99 not found)",
                        "debian:trixie-slim");
    }
}
