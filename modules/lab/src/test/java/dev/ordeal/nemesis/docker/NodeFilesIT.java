package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.nemesis.transfer.DirectoryCopy;
import dev.ordeal.nemesis.transfer.FileServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The files of nodes on an engine that sees our directories, and on one that gets copies.
@Tag("docker")
final class NodeFilesIT {
    private static final String IMAGE =
            System.getenv().getOrDefault("ORDEAL_BASE_IMAGE", "debian:bookworm-slim");

    private final DockerJavaLauncher launcher = new DockerJavaLauncher();
    private final DockerClient docker = launcher.connect(note -> {});
    private final Path directory;
    private final LabelledResources resources;
    private final String volume = "ordeal-" + UUID.randomUUID();

    NodeFilesIT(@TempDir Path directory) {
        this.directory = directory;
        this.resources = new LabelledResources(volume, directory);
    }

    @AfterEach
    void removeAll() {
        try (launcher) {
            LabelledResources.remove(docker, resources.run());
            assertThat(LabelledResources.volumes(docker, OwnerLabels.RUN + "=" + resources.run()))
                    .isEmpty();
        }
    }

    private String inContainer(String source, String script) throws IOException {
        return Commands.run(
                List.of(
                        "docker",
                        "run",
                        "--rm",
                        "--network=none",
                        "-v",
                        source + ":/node",
                        "-w",
                        "/node",
                        IMAGE,
                        "sh",
                        "-ec",
                        script),
                directory);
    }

    private FileServer serveVolume() throws IOException {
        docker.createVolumeCmd().withName(volume).withLabels(resources.labels()).exec();
        return FileContainers.ofVolume(docker, volume, resources.labels());
    }

    @Test
    void aCopyFollowsLogsThatGrowOrAreRewrittenAndSmallDataFiles() throws IOException {
        Files.createDirectory(directory.resolve("data"));
        try (FileServer server = serveVolume()) {
            DirectoryCopy copy = new DirectoryCopy(directory, volume, server, "the Docker engine");
            copy.upload(List.of("data"));
            for (String change : List.of("seq 100000 >", "seq 7 >>", "seq 2 200000 >", "seq 3 >")) {
                String checksum =
                        inContainer(
                                volume,
                                change + " 'a node.log'; cksum < 'a node.log' | tee data/token");
                copy.follow();
                assertThat(Commands.run(List.of("sh", "-c", "cksum < 'a node.log'"), directory))
                        .as(change)
                        .isEqualTo(checksum);
                assertThat(directory.resolve("data/token")).hasContent(checksum);
            }
        }
    }

    @Test
    void aCopyGetsProgramsAndReturnsDataWithoutLinks() throws IOException {
        Path program = Files.writeString(directory.resolve("program"), "#!/bin/sh\necho started");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        Path gate = Files.createFile(directory.resolve("gate"));
        Files.createDirectories(directory.resolve("results/runs"));
        try (FileServer server = serveVolume()) {
            DirectoryCopy copy = new DirectoryCopy(directory, volume, server, "the Docker engine");
            copy.upload(List.of(""));
            Files.delete(gate);
            copy.follow();
            copy.upload(List.of("gate"));

            assertThat(
                            inContainer(
                                    volume,
                                    "ls; mkdir -p data/wal; ./program > data/wal/1; ln -s .. data/link"))
                    .isEqualTo("program");
            copy.download("");
        }
        assertThat(directory.resolve("data/wal/1")).hasContent("started");
        assertThat(directory.resolve("data/link")).doesNotExist();
    }

    @Test
    void theUserGetsWhatOtherUsersOfAContainerHaveWritten() throws IOException {
        try (RunMounts mounts = new RunMounts(docker, directory, resources.labels())) {
            assertThat(mounts.areShared()).isTrue();
            assertThat(mounts.monotonicAheadNanos()).isZero();
            assertThat(directory).isEmptyDirectory();
        }
        inContainer(
                directory.toString(),
                "mkdir -p data/wal; echo row > data/wal/1; chown -R 999:999 data; chmod -R 500 data");

        resources.giveFilesBack(docker);

        for (String file : List.of("data", "data/wal", "data/wal/1")) {
            assertThat(Files.getOwner(directory.resolve(file)))
                    .isEqualTo(Files.getOwner(directory));
        }
        assertThat(Files.getPosixFilePermissions(directory.resolve("data/wal")))
                .contains(PosixFilePermission.OWNER_WRITE);
    }
}
