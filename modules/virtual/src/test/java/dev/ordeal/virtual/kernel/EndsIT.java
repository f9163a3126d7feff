package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The real kernel ends threads and processes in its own time. Programs see the same as on a real machine, and always at the same moment.
@Timeout(120)
final class EndsIT {
    @TempDir static Path folder;

    private static String program() {
        return folder.resolve("ends").toString();
    }

    @BeforeAll
    static void build() throws InterruptedException {
        Requirements.whyNot().ifPresent(Assumptions::abort);
        ProcessBuilder compiler =
                new ProcessBuilder("cc", "-pthread", "-o", program(), "src/test/c/ends.c");
        try {
            assertThat(compiler.redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor())
                    .isZero();
        } catch (IOException e) {
            abort("no compiler of C is installed");
        }
    }

    @Test
    void aLoopThatCountsLetsOthersGoOnAndIsNamed() throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        machines.run(machines.start("one", List.of(program(), "awaited_in_a_loop_that_counts")));

        assertThat(machines.printed)
                .anyMatch(line -> line.contains("loops without a system call, so others go on"))
                .endsWith("begun");
    }

    @ParameterizedTest
    @CsvSource({"shared_pages, survived", "copied_pages, more than 4 GiB"})
    void aPageCountsOnceTowardsTheMemoryLimit(String way, String line) throws Exception {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        machines.run(machines.start("one", List.of(program(), way)));

        assertThat(machines.printed).singleElement().asString().contains(line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "core_signal",
                "queued_signal",
                "timer",
                "with_parent",
                "borrowed_memory",
                "first_thread_first",
                "robust_lock",
                "any_thread",
                "awaited_in_a_loop"
            })
    void isAsRealAndRepeats(String way) throws IOException, InterruptedException {
        List<String> command = List.of(program(), way);
        Process real = new ProcessBuilder(command).start();
        assertThat(real.waitFor()).isZero();
        List<String> expected = real.inputReader().lines().toList();

        Set<Long> traces = new HashSet<>();
        for (int runs = 0; runs < 20; runs++) {
            SimulatedMachines machines = new SimulatedMachines(folder, 1);
            machines.run(machines.start("one", command));
            assertThat(machines.printed).isNotEmpty().isEqualTo(expected);
            traces.add(machines.world.trace());
        }

        assertThat(traces).hasSize(1);
    }
}
