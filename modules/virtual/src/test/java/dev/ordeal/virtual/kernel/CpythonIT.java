package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What passes of CPython's own test suite on the real kernel passes on a simulated machine, except for the known differences.
@Tag("nightly")
final class CpythonIT {
    private static final Path DIFFERENCES = Path.of("src/test/python/cpython-differences.txt");
    private static final String PASSED = "ok";

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "epoll",
                "fcntl",
                "fileio",
                "mmap",
                "os",
                "poll",
                "posix",
                "resource",
                "select",
                "selectors",
                "shutil",
                "signal",
                "socket",
                "subprocess",
                "tempfile",
                "time",
                "wait4"
            })
    void onlyTheKnownTestsDiffer(String module) throws Exception {
        assumeTrue(
                Files.exists(Path.of("/usr/lib/python3.11/test/test_os.py")),
                "Debian's libpython3.11-testsuite is not installed");
        String script = Path.of("src/test/python/cpython.py").toAbsolutePath().toString();
        List<String> command = List.of("/usr/bin/python3", "-B", script, "test_" + module);
        List<String> known =
                Files.readAllLines(DIFFERENCES).stream()
                        .filter(line -> line.startsWith("test_" + module + "."))
                        .toList();

        Map<String, String> real = real(command);
        Map<String, String> simulated = simulated(command);

        Map<String, String> differing = new TreeMap<>();
        real.forEach((test, outcome) -> {
            if (outcome.equals(PASSED) && !PASSED.equals(simulated.get(test))) {
                differing.put(test, simulated.getOrDefault(test, "not reached"));
            }
        });
        known.forEach(differing::remove);
        // The simulation is a kernel without UDP-Lite. Over a hundred tests use it where the real
        // kernel has it.
        differing
                .entrySet()
                .removeIf(test ->
                        test.getKey().contains("UDPLITE")
                                && test.getValue().contains("Protocol not supported"));
        assertThat(real).containsValue(PASSED);
        assertThat(differing).as("tests that pass only on the real kernel").isEmpty();
        assertThat(known)
                .as("known differences that are gone")
                .noneMatch(test -> PASSED.equals(simulated.getOrDefault(test, PASSED)));
    }

    /// In a network namespace that has only loopback.
    private Map<String, String> real(List<String> command) throws Exception {
        Path own = Files.createDirectory(folder.resolve("real"));
        ProcessBuilder builder =
                new ProcessBuilder(
                        "unshare", "-rn", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh");
        builder.command().addAll(command);
        builder.environment().clear();
        builder.environment().putAll(SimulatedMachines.ENVIRONMENT);
        Process process =
                builder.directory(own.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("real.log").toFile())
                        .start();
        process.getOutputStream().close();
        assertThat(process.waitFor(10, TimeUnit.MINUTES)).as("the real process ends").isTrue();
        assertThat(process.exitValue()).as(Files.readString(folder.resolve("real.log"))).isZero();
        return outcomes(own);
    }

    private Map<String, String> simulated(List<String> command) throws Exception {
        SimulatedMachines machines = new SimulatedMachines(folder.resolve("virtual"), 1);
        LinuxProgram program = machines.start("one", command);
        machines.run(program);
        assertThat(program.exitCode()).as(String.join("\n", machines.printed)).isZero();
        return outcomes(machines.own("one"));
    }

    /// The last line of each test counts.
    private static Map<String, String> outcomes(Path directory) throws IOException {
        Map<String, String> outcomes = new TreeMap<>();
        for (String line : Files.readAllLines(directory.resolve("results.txt"))) {
            String[] parts = line.split(" ", 2);
            outcomes.put(parts[0], parts[1]);
        }
        return outcomes;
    }
}
