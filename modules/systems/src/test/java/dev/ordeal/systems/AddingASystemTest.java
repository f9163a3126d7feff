package dev.ordeal.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Keeps the code in `docs/reference/adding-a-system.md` equal to the code that runs.
final class AddingASystemTest {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home", "../.."));
    private static final Path SYSTEMS =
            HOME.resolve("modules/systems/src/main/java/dev/ordeal/systems");

    /// A file of etcd's adapter, or of another one with its package: `ratis/Ratis.java`.
    private static final Pattern BLOCK =
            Pattern.compile("(?s)```java\n// ((?:\\w+/)?)(\\w+\\.java)\n(.*?)```");

    @Test
    void theCodeOnThePageIsTheCodeThatRuns() throws IOException {
        String page = Files.readString(HOME.resolve("docs/reference/adding-a-system.md"));
        Matcher block = BLOCK.matcher(page);
        int blocks = 0;
        while (block.find()) {
            String adapter = block.group(1).isEmpty() ? "etcd" : block.group(1);
            assertThat(Files.readString(SYSTEMS.resolve(adapter).resolve(block.group(2))))
                    .contains(block.group(3));
            blocks++;
        }
        assertThat(blocks).isGreaterThanOrEqualTo(3);
        assertThat(page.split("```java\n", -1))
                .as("every block that is not a file of its own names its file")
                .hasSize(blocks + 1);
    }

    /// Not only the page is short.
    @Test
    void aSystemWithItsClientIsSmall() throws IOException {
        long lines = 0;
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(SYSTEMS.resolve("etcd"), "*.java")) {
            for (Path file : files) {
                lines += Files.readAllLines(file).size();
            }
        }
        assertThat(lines).isBetween(50L, 150L);
    }
}
