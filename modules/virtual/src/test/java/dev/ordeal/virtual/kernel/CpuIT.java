package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.kernel.abi.Architecture;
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
    void theCounterFollowsVirtualTimeAndThereAreNoRandomNumbers() throws Exception {
        List<String> lines = run();

        assertThat(lines).startsWith("random numbers 0", "copied counter 0").isEqualTo(run());
        assertThat(lines)
                .endsWith(Architecture.CURRENT == Architecture.ARM64 ? "counter 0" : "501 ms");
    }

    private List<String> run() throws Exception {
        SimulatedMachines machines = new SimulatedMachines(directory, 1);
        machines.run(machines.start("one", List.of(program())));
        return machines.printed;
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
