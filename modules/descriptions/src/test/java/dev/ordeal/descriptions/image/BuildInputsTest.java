package dev.ordeal.descriptions.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BuildInputsTest {
    private static final String BASE = "docker.io/library/debian:12 1111";

    @TempDir private Path context;

    private Optional<String> digest(String... images) throws IOException {
        return BuildInputs.digest(
                new ImageSource.Build(context, context.resolve("Dockerfile"), List.of()),
                List.of(images));
    }

    @Test
    void changesWithTheSourcesAndTheBaseImageOnly() throws IOException {
        Files.writeString(context.resolve("Dockerfile"), "FROM debian:12\nCOPY . .");
        Files.writeString(context.resolve(".dockerignore"), "*.log");
        Path source = Files.writeString(context.resolve("app.py"), "a");
        Optional<String> first = digest(BASE);

        Files.writeString(context.resolve("run.log"), "ignored");
        Files.createDirectories(context.resolve("results/searches"));
        assertThat(digest(BASE, "redis:7 2222")).isPresent().isEqualTo(first);
        assertThat(digest(BASE.replace("1111", "3333"))).isNotEqualTo(first);
        Files.writeString(source, "b");
        assertThat(digest(BASE)).isNotEqualTo(first);
    }

    @Test
    void aDownloadIsLeftToTheEngine() throws IOException {
        Files.writeString(
                context.resolve("Dockerfile"),
                "FROM debian:12\nADD https://example.invalid/app /app");

        assertThat(digest(BASE)).isEmpty();
    }
}
