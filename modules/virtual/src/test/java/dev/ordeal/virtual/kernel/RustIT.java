package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A program in Rust with tokio: threads that steal work, edge-triggered epoll, timers, and files on a blocking pool.
final class RustIT {
    @TempDir private Path directory;

    private record Run(List<String> printed, long trace) {}

    @Test
    void answersAsOnLinuxAndRepeats() throws Exception {
        String program = build();
        Process real = new ProcessBuilder(program).directory(directory.toFile()).start();
        List<String> expected = real.inputReader().lines().toList();

        Run first = run(program, "first", 1);

        assertThat(first.printed).hasSize(2).startsWith(expected.getFirst());
        assertThat(run(program, "again", 1)).isEqualTo(first);
        assertThat(run(program, "other", 2).printed)
                .startsWith(expected.getFirst())
                .isNotEqualTo(first.printed);
    }

    private Run run(String program, String name, long seed) throws Exception {
        SimulatedMachines machines = new SimulatedMachines(directory.resolve(name), seed);
        machines.run(machines.start("one", List.of(program)));
        return new Run(machines.printed, machines.world.trace());
    }

    /// In a copy, because Cargo writes its lock file beside the sources.
    private static String build() throws Exception {
        assumeTrue(
                Files.isDirectory(Path.of("/usr/share/cargo/registry")),
                "Debian's librust-tokio-dev is not installed");
        Path crate = Files.createDirectories(Path.of("target/rust").toAbsolutePath());
        for (String name : List.of("Cargo.toml", "debian.toml", "main.rs")) {
            Files.write(crate.resolve(name), Files.readAllBytes(Path.of("src/test/rust", name)));
        }
        Process cargo =
                new ProcessBuilder("cargo", "build", "--offline", "--config", "debian.toml")
                        .directory(crate.toFile())
                        .redirectErrorStream(true)
                        .start();
        List<String> output = cargo.inputReader().lines().toList();
        assertThat(cargo.waitFor()).as(String.join("\n", output)).isZero();
        return crate.resolve("target/debug/log").toString();
    }
}
