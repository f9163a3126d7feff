package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BuildKitTest {
    private static final String WITHOUT_BUILDX =
            "echo 'ERROR: BuildKit is enabled but the buildx component is missing or broken.' >&2; exit 1";

    @TempDir Path directory;

    /// `~` stands for a line break.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "COPY --chmod=755 a /a                 | COPY --chmod",
                "copy --from=build --link /a /a        | copy --link",
                "RUN --mount=type=cache,target=/c make | RUN --mount",
                "RUN \\~  --mount=type=cache,target=/c make | RUN --mount",
                "RUN <<EOF~make~EOF                    | RUN <<",
                "RUN cat <<-'END' > /a~text~END        | RUN <<",
                "FROM --platform=$BUILDPLATFORM golang | FROM --platform=$",
                "FROM --platform=linux/amd64 golang    |",
                "COPY --chown=app --from=build /a /a   |",
                "RUN rsync --chmod=644 a b             |",
                "RUN echo $((1 << 3)) 'a <<b'          |",
                "ENV A=1~# COPY --chmod=755 a /a       |"
            })
    void findsWhatTheLegacyBuilderLacks(String lines, @Nullable String feature) throws IOException {
        Path dockerfile =
                Files.writeString(
                        directory.resolve("Dockerfile"),
                        "FROM scratch\n" + lines.replace('~', '\n') + "\n");

        assertThat(BuildKit.findFeature(dockerfile)).isEqualTo(Optional.ofNullable(feature));
    }

    /// Returns the directory of a program `docker` that runs this script.
    private String installClient(String name, String script) throws IOException {
        Path docker = Files.createDirectory(directory.resolve(name)).resolve("docker");
        Files.writeString(docker, "#!/bin/sh\n" + script + "\n");
        assertThat(docker.toFile().setExecutable(true)).isTrue();
        return directory.resolve(name).toString();
    }

    @Test
    void aClientWithoutBuildxIsPassedOver() throws IOException {
        Path mark = directory.resolve("built");
        String path =
                installClient("new", WITHOUT_BUILDX)
                        + ":"
                        + installClient("old", "echo $DOCKER_BUILDKIT $1 > \"$2\"");

        BuildKit.build("COPY --chmod", List.of(mark.toString()), path);

        assertThat(mark).hasContent("1 build");
    }

    @Test
    void theMessageSaysWhatIsMissing() throws IOException {
        for (String path : List.of(directory.toString(), installClient("new", WITHOUT_BUILDX))) {
            assertThatThrownBy(() -> BuildKit.build("COPY --chmod", List.of("."), path))
                    .hasMessageContainingAll("COPY --chmod", "buildx");
        }
    }

    @Test
    void aFailedBuildIsNotRepeatedWithAnotherClient() throws IOException {
        String path =
                installClient("first", "echo 'make: no rule' >&2; exit 1")
                        + ":"
                        + installClient("second", "true");

        assertThatThrownBy(() -> BuildKit.build("RUN --mount", List.of("."), path))
                .hasMessage("make: no rule");
    }
}
