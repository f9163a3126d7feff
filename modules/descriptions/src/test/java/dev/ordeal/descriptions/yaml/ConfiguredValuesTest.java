package dev.ordeal.descriptions.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConfiguredValuesTest {
    @Test
    void everyServiceOfAComposeFileContributesItsOwnValues(@TempDir Path folder)
            throws IOException {
        Files.writeString(folder.resolve(".env"), "CACHE_PASSWORD=one\n");
        Files.writeString(folder.resolve("key.txt"), "three\n");
        Files.writeString(
                folder.resolve("compose.yaml"),
                """
                services:
                  web: {image: web, environment: {CACHE_PASSWORD: two}, secrets: [key]}
                  cache: {image: redis, command: "redis-server --requirepass ${CACHE_PASSWORD}"}
                secrets: {key: {file: key.txt}}
                """);
        Path description =
                Files.writeString(
                        folder.resolve("ordeal.yaml"),
                        "compose: {file: compose.yaml, nodes: [web]}\ndatabase: {password: four}\n");
        assertThat(ConfiguredValues.of(description))
                .map(Object::toString)
                .contains(
                        "CACHE_PASSWORD=one",
                        "CACHE_PASSWORD=two",
                        "secret=three",
                        "password=four",
                        "service=cache",
                        "command=redis-server --requirepass one");
    }
}
