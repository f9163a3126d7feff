package dev.ordeal.virtual.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Simulated processes see the user's files, and change copies.
final class FileViewTest {
    @TempDir private static Path folder;

    private static Map<String, List<String>> said = Map.of();
    private static Map<String, String> before = Map.of();
    private static Map<String, String> after = Map.of();

    @BeforeAll
    static void run() throws Exception {
        Path home = Files.createDirectories(folder.toRealPath().resolve("home"));
        Path own = Files.createDirectories(folder.toRealPath().resolve("own"));
        Path logs = Files.createDirectories(home.resolve("logs"));
        Files.writeString(home.resolve("settings"), "the user's");
        Files.writeString(logs.resolve("old.log"), "old");
        Files.writeString(logs.resolve("today.log"), "today");
        Files.createSymbolicLink(home.resolve("latest"), Path.of("logs/today.log"));
        before = files(home);
        said =
                InSimulation.said(
                        InSimulation.output(
                                FilePrograms.class,
                                1,
                                "-Dhome=" + home,
                                "-Down=" + own,
                                "-Djava.io.tmpdir=" + home,
                                "-Dvictim=" + ProcessHandle.current().pid()));
        after = files(home);
    }

    private static Map<String, String> files(Path root) throws IOException {
        Map<String, String> all = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                String content = Files.isRegularFile(file) ? Files.readString(file) : "";
                all.put(file.toString(), content + " " + Files.getLastModifiedTime(file));
            }
        }
        return all;
    }

    @Test
    void theUsersFilesStayAsTheyAre() {
        assertThat(before).hasSize(6);
        assertThat(after).isEqualTo(before);
    }

    @Test
    void aProgramSeesWhatItHasWritten() {
        assertThat(said.get("changes"))
                .containsExactly("the user's", "the user's and mine", "5 1000", "x", "true true");
    }

    @Test
    void aProgramDoesNotSeeWhatItHasDeleted() {
        assertThat(said.get("deletes"))
                .containsExactly(
                        "DirectoryNotEmptyException: " + folder.resolve("home/logs"),
                        "false",
                        "[today.log]",
                        "true",
                        "false",
                        "[latest, settings]",
                        "[]",
                        "[today.log]");
    }

    @Test
    void filesAndFoldersGetOtherNames() {
        assertThat(said.get("renames"))
                .containsExactly(
                        "[latest, logs, settings.old]",
                        "next",
                        "true",
                        "[archive, latest, settings, settings.old] [old.log, today.log]");
    }

    @Test
    void linksLeadToCopies() {
        assertThat(said.get("links")).containsExactly("by a link, by a link", "by the user's link");
    }

    @Test
    void temporaryFilesAndRelativePathsWork() {
        assertThat(said.get("temporary"))
                .containsExactly(
                        "true",
                        "true true [new]",
                        "FileAlreadyExistsException: " + folder.resolve("home/logs"),
                        "NoSuchFileException: " + folder.resolve("home/none/file"));
    }

    @Test
    void theFilesOfRealProcessesAreNotThere() {
        assertThat(said.get("processes")).containsExactly("true true", "false");
    }
}
