package dev.ordeal.virtual.kernel;

import static dev.ordeal.testing.Installed.assumePrograms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Programs that were built with a sanitizer run in the simulation as they do on Linux.
@Tag("nightly")
@Timeout(300)
final class SanitizersIT {
    @TempDir static Path folder;

    private record Run(int exitCode, List<String> lines, long trace) {}

    private static String build(String sanitizer) throws IOException, InterruptedException {
        assumePrograms("cc");
        Path program = folder.resolve(sanitizer);
        if (!Files.exists(program)) {
            ProcessBuilder compiler =
                    new ProcessBuilder(
                            "cc",
                            "-O1",
                            "-g",
                            "-pthread",
                            "-fsanitize=" + sanitizer,
                            "-o",
                            program.toString(),
                            "src/test/c/sanitized.c");
            compiler.redirectError(ProcessBuilder.Redirect.INHERIT);
            assumeTrue(compiler.start().waitFor() == 0, "the compiler lacks this sanitizer");
        }
        return program.toString();
    }

    private static Run run(String sanitizer, String way) throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        LinuxProgram program = machines.start("one", List.of(build(sanitizer), way));
        machines.run(program);
        return new Run(program.exitCode(), machines.printed, machines.world.trace());
    }

    @ParameterizedTest
    @CsvSource({
        "address, nothing, done",
        "leak, nothing, done",
        "thread, nothing, done",
        "address, exit_while_others_wait, done",
        "address, check_while_others_wait, leaks: 0|slept 2 s|done",
        "leak, check_while_others_wait, leaks: 0|slept 2 s|done",
        "undefined, untraced_child, child|done"
    })
    void aCorrectProgramExitsWithoutAReportAndRepeats(String sanitizer, String way, String lines)
            throws Exception {
        Run run = run(sanitizer, way);

        assertThat(String.join("|", run.lines)).isEqualTo(lines);
        assertThat(run.exitCode).isZero();
        assertThat(run(sanitizer, way)).isEqualTo(run);
    }

    @Test
    void aLeakIsReportedAtTheExit() throws Exception {
        Run run = run("address", "leak");

        assertThat(String.join("\n", run.lines))
                .contains("ERROR: LeakSanitizer: detected memory leaks", " in lose ");
        assertThat(run.exitCode).isOne();
    }

    @Test
    void aDataRaceIsReported() throws Exception {
        Run run = run("thread", "race");

        assertThat(String.join("\n", run.lines))
                .contains("WARNING: ThreadSanitizer: data race", "#0 increment ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yield_for_ever", "await_file_for_ever"})
    void aThreadThatSpinsWithSystemCallsLetsAMinutePassCheaply(String way) throws Exception {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        LinuxProgram program = machines.start("one", List.of(build("undefined"), way));

        machines.world.scheduler.run(Duration.ofMinutes(1).toNanos());
        machines.world.crash(program);

        assertThat(machines.world.events.syscalls.counts().total()).isBetween(50_000L, 200_000L);
    }
}
