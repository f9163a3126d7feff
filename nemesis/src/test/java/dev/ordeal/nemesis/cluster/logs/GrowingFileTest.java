package dev.ordeal.nemesis.cluster.logs;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GrowingFileTest {
    @TempDir private Path folder;

    private static List<String> read(GrowingFile file, int second) throws IOException {
        List<String> lines = new ArrayList<>();
        file.read(second * 1_000_000_000L, lines::add, () -> lines.add("rewritten"));
        return lines;
    }

    private GrowingFile file(String text) throws IOException {
        return new GrowingFile(Files.writeString(folder.resolve("log"), text), 0);
    }

    @Test
    void aLineIsPassedOnWhenItIsComplete() throws IOException {
        GrowingFile file = file("one\r\n\ntw");
        assertThat(read(file, 0)).containsExactly("one", "");
        Files.writeString(file.path, "o\n", APPEND);
        assertThat(read(file, 0)).containsExactly("two");
    }

    @Test
    void aRewrittenFileIsReadFromItsStart() throws IOException {
        GrowingFile file = file("first\n");
        assertThat(read(file, 0)).containsExactly("first");
        for (String text : List.of("a longer one", "short")) {
            Files.writeString(file.path, text + "\n");
            assertThat(read(file, 0)).containsExactly("rewritten", text);
        }
    }

    @Test
    void burstsAreReadWholeUnlessTheyComeTooFast() throws IOException {
        String burst = (".".repeat(9_999) + "\n").repeat(2_000);
        GrowingFile file = file(burst);
        assertThat(read(file, 0)).hasSize(2_000);
        Files.writeString(file.path, burst, APPEND);
        assertThat(read(file, 10)).hasSize(2_000);
        assertThat(file.isFlooded()).isFalse();

        Files.writeString(file.path, burst, APPEND);
        assertThat(read(file, 11)).hasSizeBetween(1_000, 1_999);
        assertThat(file.isFlooded()).isTrue();
        file.trim();
        assertThat(Files.size(file.path)).isLessThan(3L * burst.length());
    }
}
