package dev.ordeal.results.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class FoldersTest {
    private static final int ROOM = 1_000_000;

    @TempDir Path folder;

    @Test
    void aMovedFolderHasTheSameBytesAndReplacesOnlyWhatHasTheSameName() throws Exception {
        Path from = Files.createDirectories(folder.resolve("from/data"));
        try (RandomAccessFile log = new RandomAccessFile(from.resolve("log").toFile(), "rw")) {
            log.write('a');
            log.seek(ROOM / 2);
            log.write('b');
            log.setLength(ROOM);
        }
        byte[] expected = Files.readAllBytes(from.resolve("log"));
        Path to = Files.createDirectories(folder.resolve("to/data"));
        Files.writeString(to.resolve("log"), "x".repeat(2 * ROOM));
        Files.writeString(to.resolve("other"), "stays");

        Folders.move(folder.resolve("from"), folder.resolve("to"));

        assertThat(to.resolve("log")).hasBinaryContent(expected);
        assertThat(to.resolve("other")).hasContent("stays");
        assertThat(folder.resolve("from")).doesNotExist();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aHoleOfTerabytesIsNotRead() throws Exception {
        long offset = 8L << 40;
        try (RandomAccessFile sparse =
                new RandomAccessFile(folder.resolve("from").toFile(), "rw")) {
            sparse.seek(offset);
            sparse.write('x');
        }

        Folders.move(folder.resolve("from"), folder.resolve("to"));

        try (RandomAccessFile copy = new RandomAccessFile(folder.resolve("to").toFile(), "r")) {
            copy.seek(offset);
            assertThat(copy.readLine()).isEqualTo("x");
        }
    }
}
