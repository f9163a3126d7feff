package dev.ordeal.virtual.kernel;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.ordeal.virtual.kernel.process.LinuxThread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GoIT {
    @TempDir Path folder;

    private record Run(List<String> printed, long trace, long callsThatCameAlone) {}

    @Test
    void aRunWithBatchesIsTheSameAsIfEachCallHadComeAlone() throws Exception {
        Path program = built("echo");
        List<Run> batched = List.of(run(program, 1), run(program, 2));
        hideThePlacesOfItsCalls(program);
        List<Run> alone = List.of(run(program, 1), run(program, 2));

        for (int i = 0; i < batched.size(); i++) {
            assertThat(batched.get(i).printed).hasSize(7).isEqualTo(alone.get(i).printed);
            assertThat(batched.get(i).trace).isEqualTo(alone.get(i).trace);
            assertThat(batched.get(i).callsThatCameAlone)
                    .isLessThan(alone.get(i).callsThatCameAlone * 2 / 3);
        }
    }

    @Test
    void otherWorkGoesOnBesideAThreadThatIsStuck() throws Exception {
        List<String> longestMillis = run(built("stuck"), 1).printed;

        assertThat(longestMillis).containsAnyOf("1", "2");
    }

    @Test
    void aGoroutineThatSpinsLetsOthersGoOn() throws Exception {
        Path program = built("spinning");
        Run run = run(program, 1);

        assertThat(run.printed).containsExactly("done");
        assertThat(run(program, 1)).isEqualTo(run);
    }

    private Path built(String name) throws InterruptedException {
        Path program = folder.resolve(name);
        String source = "src/test/go/" + name + ".go";
        ProcessBuilder go = new ProcessBuilder("go", "build", "-o", program.toString(), source);
        go.environment().put("CGO_ENABLED", "0");
        go.environment().put("GOCACHE", Path.of("target/go").toAbsolutePath().toString());
        try {
            Process building = go.redirectError(ProcessBuilder.Redirect.INHERIT).start();
            assertThat(building.waitFor(5, TimeUnit.MINUTES)).isTrue();
            assertThat(building.exitValue()).isZero();
        } catch (IOException e) {
            abort("Go is not installed");
        }
        return program;
    }

    /// Two instructions that do not depend on each other change places.
    private static void hideThePlacesOfItsCalls(Path program) throws IOException {
        String code = Files.readString(program, ISO_8859_1);
        code = swapped(code, "4989f2", "4889fa", "4889ce4889df0f05");
        code = swapped(code, "49c7c000000000", "b819010000", "0f05");
        Files.writeString(program, code, ISO_8859_1);
    }

    private static String swapped(String code, String first, String second, String rest) {
        return code.replace(bytes(first + second + rest), bytes(second + first + rest));
    }

    private static String bytes(String hex) {
        return new String(HexFormat.of().parseHex(hex), ISO_8859_1);
    }

    private Run run(Path file, long seed) throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, seed);
        LinuxProgram program = machines.start("one", List.of(file.toString()));
        machines.world.scheduler.run(Duration.ofSeconds(10).toNanos());
        long calls =
                program.processes().alive().stream()
                        .flatMap(each -> each.threads.values().stream())
                        .mapToLong(LinuxThread::callsMade)
                        .sum();
        long trace = machines.world.trace();
        machines.world.crash(program);
        return new Run(machines.printed, trace, calls);
    }
}
