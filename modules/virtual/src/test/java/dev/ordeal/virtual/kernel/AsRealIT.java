package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Each program prints the same as a real process of this machine and on a simulated one.
@Tag("landing")
@Timeout(120)
final class AsRealIT {
    @TempDir private Path folder;

    private List<String> real(List<String> command) throws IOException, InterruptedException {
        Path own = Files.createDirectories(folder.resolve("real"));
        ProcessBuilder builder = new ProcessBuilder("/usr/bin/env").directory(own.toFile());
        builder.command().addAll(command); // It is looked for in the same path as in virtual time.
        builder.redirectErrorStream(true).environment().clear();
        builder.environment().putAll(SimulatedMachines.ENVIRONMENT);
        Process process = builder.start();
        process.getOutputStream().close();
        if (!process.waitFor(60, TimeUnit.SECONDS)) { // What it prints fits into the pipe.
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            throw new AssertionError("the real process does not end: " + command);
        }
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        List<String> lines = new ArrayList<>(said.lines().toList());
        lines.add("exit code " + process.exitValue());
        return lines;
    }

    private List<String> simulated(List<String> command) throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder.resolve("virtual"), 1);
        LinuxProgram program = machines.start("one", command);
        machines.run(program);
        machines.printed.add("exit code " + program.exitCode());
        return machines.printed;
    }

    private void isTheSame(List<String> command) throws IOException, InterruptedException {
        assertThat(simulated(command)).isEqualTo(real(command));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo one; (echo two; exit 3); echo $?; exit 4",
                "x=$(echo inner | tr a-z A-Z | cat); echo $x; echo err >&2",
                "sleep 0.2 & wait $!; echo $?; kill -0 $! 2>/dev/null || echo gone",
                "sleep 5 & kill -TERM $!; wait $! 2>/dev/null; echo $?",
                "trap 'echo told; exit 7' TERM; kill $$; sleep 1; echo never",
                "echo abc > file; cat file; mv file other; ls; rm other; ls; cat file 2>/dev/null || echo none",
                "mkdir b a c; ls; ls -a; touch -d 2020-02-02 old; find . -newer old | sort; ls -l old | cut -d' ' -f6-",
                "seq 1 20000 | sort -rn | head -2; yes | head -3",
                "exec 3>three; echo x >&3; exec 3>&-; cat three; test -t 0 || echo no terminal",
                "readlink /proc/self/fd/1 | cut -d: -f1; test -p /dev/stdout && echo a pipe",
                "true | { [ $(readlink /dev/fd/0) = pipe:[$(stat -L -c %i /dev/fd/0)] ] && echo one inode; }; ln -s pipe:[7] 7; readlink 7",
                "/nonexistent/program; echo $?; ./file; echo $?",
                "mkfifo p; stat -c %F p; cat p & echo one > p; wait; test -p p && rm p && ls",
                "mkfifo p q; (while read x < p && [ $x != end ]; do echo $x > q; done) & for i in 1 2; do echo $i > p; cat q; done; echo end > p; wait",
                "mkfifo p; exec 3<>p; echo lost >&3; exec 3>&-; exec 3<>p; timeout 0.2 cat p; echo $?",
                "echo x > @file; test -f @file && cat @file",
                "nproc > /dev/null; id -u; umask; ulimit -n > /dev/null; echo done"
            })
    void scripts(String script) throws IOException, InterruptedException {
        isTheSame(List.of("/bin/sh", "-c", script));
    }

    @ParameterizedTest
    @ValueSource(strings = {"children.py", "file_locks.py", "waits.py", "mutexes.py"})
    void processesWaitForEachOther(String name) throws IOException, InterruptedException {
        pythonPrograms(name);
    }

    /// What programs in other languages ask the kernel for.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ipv6.py",
                "descriptors.py",
                "copies.py",
                "news.py",
                "locks.py",
                "limits.py",
                "clocks.py"
            })
    void pythonPrograms(String name) throws IOException, InterruptedException {
        Path program = Path.of("src/test/python", name).toAbsolutePath();
        isTheSame(List.of("python3", program.toString()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shutdown.py",
                "senders.py",
                "options.py",
                "resets.py",
                "names.py",
                "tables.py",
                "tcp.py"
            })
    void sockets(String name) throws IOException, InterruptedException {
        pythonPrograms(name);
    }

    @ParameterizedTest
    @EnumSource(Programs.class)
    void javaPrograms(Programs program) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classes = Path.of("target/test-classes").toAbsolutePath().toString();
        isTheSame(
                List.of(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xshare:auto",
                        "-cp",
                        classes,
                        Programs.class.getName(),
                        program.name()));
    }

    /// A new row `simulated` in the table needs a line in `calls.py`.
    @Test
    void everySimulatedCall() throws IOException, InterruptedException {
        List<SystemCall> calls =
                Stream.of(SystemCall.values())
                        .filter(SystemCall::exists)
                        .filter(call -> Dispatcher.treatment(call) instanceof Row.Simulated)
                        .toList();
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "python3",
                                Path.of("src/test/python/calls.py").toAbsolutePath().toString()));
        calls.forEach(call -> command.add(call + "=" + call.number));

        List<String> lines = simulated(command);

        assertThat(lines).isEqualTo(real(command)).endsWith("exit code 0");
        assertThat(calls)
                .filteredOn(call -> lines.stream().noneMatch(line -> line.startsWith(call + ": ")))
                .as("calls that calls.py does not make")
                .isEmpty();
    }
}
