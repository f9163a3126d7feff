package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BuildKitTest {
    private static final String WITHOUT_BUILDX =
            "echo 'ERROR: BuildKit is enabled but the buildx component is missing or broken.' >&2; exit 1";

    @TempDir Path directory;

    /// Returns the directory of a program `docker` that talks to this engine, and runs this script for a build.
    private String installClient(String name, String engineId, String script) throws IOException {
        Path docker = Files.createDirectory(directory.resolve(name)).resolve("docker");
        Files.writeString(
                docker,
                "#!/bin/sh\n[ $1 != info ] || exec echo %s\n%s\n".formatted(engineId, script));
        assertThat(docker.toFile().setExecutable(true)).isTrue();
        return directory.resolve(name).toString();
    }

    @Test
    void aClientWithoutBuildxIsPassedOver() throws IOException {
        Path mark = directory.resolve("built");
        String path =
                installClient("new", "ours", WITHOUT_BUILDX)
                        + ":"
                        + installClient("old", "ours", "echo $DOCKER_BUILDKIT $1 > \"$2\"");

        assertThat(BuildKit.build("ours", List.of(mark.toString()), path)).isTrue();

        assertThat(mark).hasContent("1 build");
    }

    @Test
    void itIsUnavailableWithoutAClientThatHasBuildxAndReachesTheEngine() throws IOException {
        for (String path :
                List.of(
                        directory.toString(),
                        installClient("new", "ours", WITHOUT_BUILDX),
                        installClient("elsewhere", "another", "true"))) {
            assertThat(BuildKit.build("ours", List.of("."), path)).isFalse();
        }
    }

    @Test
    void aFailedBuildIsNotRepeatedWithAnotherClient() throws IOException {
        String path =
                installClient("first", "ours", "echo 'make: no rule' >&2; exit 1")
                        + ":"
                        + installClient("second", "ours", "true");

        assertThatThrownBy(() -> BuildKit.build("ours", List.of("."), path))
                .hasMessage("make: no rule");
    }
}
