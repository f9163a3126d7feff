package dev.ordeal.results.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PrivateFoldersTest {
    private static final LocalDateTime NOON = LocalDateTime.of(2027, 1, 1, 12, 0);

    @TempDir Path folder;

    private static String permissionsOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void aNewResultsDirectoryIsPrivateAndIgnored() throws IOException {
        Path results = folder.resolve("results");
        RunDirectory.create(results, NOON, "run");

        assertThat(permissionsOf(results)).isEqualTo("rwx------");
        assertThat(Files.readAllLines(results.resolve(".gitignore")))
                .contains("/.gitignore", "/runs", "/signatures.json");
    }

    @Test
    void amongTheUsersFilesOnlyTheRunIsPrivateAndIgnored() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(folder.resolve("notes.txt"), "mine");
        Path run = RunDirectory.create(folder, NOON, "run").path();

        assertThat(permissionsOf(folder)).isEqualTo("rwxr-xr-x");
        assertThat(folder.resolve(".gitignore")).doesNotExist();
        assertThat(permissionsOf(run)).isEqualTo("rwx------");
        assertThat(run.resolve(".gitignore")).hasContent("*");
    }
}
