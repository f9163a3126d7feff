package dev.ordeal.workloads.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the script `ordeal`, which builds before the first command.
@Tag("landing")
final class LauncherIT {
    @TempDir Path folder;

    /// Another program takes the place of Maven: it only says that it runs.
    @Test
    void signalDuringTheBuildEndsMavenToo() throws Exception {
        Path home = Files.createDirectories(folder.resolve("home"));
        Files.copy(Path.of("..", "ordeal"), home.resolve("ordeal"));
        Path maven = Files.createDirectories(folder.resolve("bin")).resolve("mvn");
        Files.writeString(maven, "#!/bin/sh\necho process $$\nexec sleep 600\n");
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwx------"));

        ProcessBuilder builder =
                new ProcessBuilder("sh", home.resolve("ordeal").toString(), "--version")
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("said").toFile());
        builder.environment().merge("PATH", maven.getParent() + ":", (path, first) -> first + path);
        Process tool = builder.start();
        try {
            Path log = home.resolve(".ordeal/build.log");
            while (!Files.exists(log) || !Files.readString(log).endsWith("\n")) {
                assertThat(tool.waitFor(20, TimeUnit.MILLISECONDS)).as("it ended early").isFalse();
            }
            Path built = home.resolve(".ordeal").resolve(remains(home).getFirst());
            assertThat(Files.getPosixFilePermissions(built))
                    .as("other users run it too")
                    .isEqualTo(Files.getPosixFilePermissions(home.resolve(".ordeal")));
            String pid = Files.readString(log).strip().replace("process ", "");
            ProcessHandle building = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
            tool.destroy();
            try {
                assertThat(tool.waitFor(60, TimeUnit.SECONDS)).isTrue();
                assertThat(tool.exitValue()).isEqualTo(143);
                building.onExit().get(60, TimeUnit.SECONDS);
            } finally {
                building.destroyForcibly();
            }
            assertThat(remains(home)).isEmpty();
        } finally {
            tool.destroyForcibly().waitFor();
        }
    }

    /// As in a checkout that another user has built. A folder in the place of the lock refuses even root.
    @Test
    void whoCannotBuildIsToldSo() throws Exception {
        Path home = Files.createDirectories(folder.resolve("home"));
        Files.copy(Path.of("..", "ordeal"), home.resolve("ordeal"));
        Files.createDirectories(home.resolve(".ordeal/lock"));
        Process tool =
                new ProcessBuilder("sh", home.resolve("ordeal").toString(), "--version")
                        .redirectErrorStream(true)
                        .start();
        assertThat(new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(
                        "ordeal: cannot write to %s, which another user has made: build as that user, or in a checkout of your own\n"
                                .formatted(home.toRealPath().resolve(".ordeal")));
        assertThat(tool.waitFor()).as("2 means undecided").isEqualTo(255);
    }

    private static List<String> remains(Path home) throws IOException {
        try (Stream<Path> files = Files.list(home.resolve(".ordeal"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("app."))
                    .toList();
        }
    }
}
