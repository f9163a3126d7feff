package dev.ordeal.nemesis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CommandTest {
    /// The manual puts a clone of Ordeal on the `PATH`, and that has a directory `node`.
    @Test
    void aDirectoryIsNoProgram(@TempDir Path clone, @TempDir Path bin) throws IOException {
        Files.createDirectory(clone.resolve("node"));
        Path program = Files.createFile(bin.resolve("node"));
        assertThat(program.toFile().setExecutable(true)).isTrue();

        assertThat(Command.find("node", clone + File.pathSeparator + bin)).contains(program);
    }
}
