package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Programs with musl, the C library of Alpine, print the same as on real Linux, and their runs repeat.
@Timeout(120)
final class MuslIT {
    @TempDir private static Path programs;
    @TempDir private Path folder;

    @BeforeAll
    static void build() throws InterruptedException {
        compile("libc.c", "-static", "libc-static");
        compile("libc.c", "-pie", "libc-dynamic");
        compile("ends.c", "-pie", "ends");
    }

    private static void compile(String source, String linking, String name)
            throws InterruptedException {
        ProcessBuilder compiler =
                new ProcessBuilder(
                        "musl-gcc",
                        linking,
                        "-o",
                        programs.resolve(name).toString(),
                        "src/test/c/" + source);
        try {
            assertThat(compiler.redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor())
                    .isZero();
        } catch (IOException e) {
            abort("musl-gcc is not installed");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "broadcast_after_signals",
                "setuid_with_threads",
                "cancellation",
                "detached_threads",
                "timers",
                "children",
                "files",
                "sockets"
            })
    void libraryFunctions(String group) throws Exception {
        isAsRealAndRepeats("libc-static", group);
        isAsRealAndRepeats("libc-dynamic", group);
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
                "any_thread"
            })
    void threadsAndProcessesEnd(String way) throws Exception {
        isAsRealAndRepeats("ends", way);
    }

    private void isAsRealAndRepeats(String program, String argument) throws Exception {
        Process real =
                new ProcessBuilder(programs.resolve(program).toString(), argument)
                        .directory(folder.toFile())
                        .start();
        assertThat(real.waitFor()).isZero();
        List<String> expected = real.inputReader().lines().toList();

        Set<Long> traces = new HashSet<>();
        for (int run = 0; run < 3; run++) {
            SimulatedMachines machines = new SimulatedMachines(folder.resolve(program + run), 1);
            machines.neighbours.put(Path.of("/tmp/programs"), programs);
            machines.run(machines.start("one", List.of("/tmp/programs/" + program, argument)));
            assertThat(machines.printed).isNotEmpty().isEqualTo(expected);
            traces.add(machines.world.trace());
        }
        assertThat(traces).hasSize(1);
    }
}
