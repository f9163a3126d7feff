package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.lab.raft.OrdealRaft;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The engine decides whether the image of the nodes is current.
@Tag("docker")
final class NodeImageIT {
    private final DockerJavaLauncher launcher = new DockerJavaLauncher();
    private final DockerClient docker = launcher.connect(note -> {});
    private final String base = "ordeal-test-base:" + UUID.randomUUID();
    @TempDir private Path folder;
    @TempDir private Path baseFolder;

    @AfterEach
    void disconnect() {
        launcher.close();
    }

    private void buildBase(String content) throws IOException {
        Files.writeString(baseFolder.resolve("file"), content);
        Files.writeString(baseFolder.resolve("Dockerfile"), "FROM scratch\nCOPY file /\n");
        var _ = Commands.run(List.of("docker", "build", "--tag", base, "."), baseFolder);
    }

    private String buildImage() {
        NodeImage image =
                NodeImage.of(OrdealRaft.correct().withImageFolder(folder), docker, note -> {});
        return findId(image.name());
    }

    private String findId(String image) {
        return docker.inspectImageCmd(image).exec().getId();
    }

    @Test
    void theImageChangesOnlyWithItsBase() throws IOException {
        Files.writeString(folder.resolve("Dockerfile"), "FROM " + base + "\nCOPY Dockerfile /\n");
        buildBase("first");
        String firstBase = findId(base);
        String first = buildImage();
        String unchanged = buildImage();
        buildBase("second");
        String rebuilt = buildImage();
        var _ = Commands.run(List.of("docker", "rmi", rebuilt, base), folder);
        docker.listImagesCmd().exec().stream()
                .filter(image -> image.getId().equals(firstBase))
                .forEach(image -> docker.removeImageCmd(firstBase).exec());

        assertThat(unchanged).isEqualTo(first);
        assertThat(rebuilt).isNotEqualTo(first);
    }
}
