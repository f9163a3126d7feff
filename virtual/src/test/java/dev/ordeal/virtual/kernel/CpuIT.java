package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("landing")
final class CpuIT {
    @TempDir private Path directory;

    @Test
    void theCounterStandsAndThereAreNoRandomNumbers() throws Exception {
        SimulatedMachines machines = new SimulatedMachines(directory, 1);

        machines.run(machines.start("one", List.of(program())));

        assertThat(machines.printed).containsExactly("counter 0, random numbers 0");
    }

    /// An emulated machine has no compiler, and gets the program by `-Dordeal.cpu`.
    private String program() throws Exception {
        String program = System.getProperty("ordeal.cpu", directory.resolve("cpu").toString());
        if (!Files.exists(Path.of(program))) {
            ProcessBuilder cc =
                    new ProcessBuilder("cc", "-pthread", "-o", program, "src/test/c/cpu.c");
            assertThat(cc.redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor())
                    .isZero();
        }
        return program;
    }
}
