package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.kernel.process.ContainerOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The entry point of a container: its signals, orphans, exit and standard streams. Each script runs twice, with the same trace.
@Timeout(120)
final class ProcessOneIT {
    private static final int SIGTERM = 15;
    private static final long MINUTE = 60_000_000_000L;
    private static final ContainerOptions PLAIN =
            new ContainerOptions(false, false, false, Map.of());
    private static final ContainerOptions INIT = new ContainerOptions(true, false, false, Map.of());

    @TempDir private Path folder;

    private List<String> run(ContainerOptions options, String script) throws Exception {
        SimulatedMachines first = runOnce(options, script);
        assertThat(runOnce(options, script).world.trace()).isEqualTo(first.world.trace());
        return first.printed;
    }

    /// The container gets `SIGTERM` after a minute.
    private SimulatedMachines runOnce(ContainerOptions options, String script) throws Exception {
        SimulatedMachines machines =
                new SimulatedMachines(Files.createTempDirectory(folder, ""), 1);
        machines.container = options;
        LinuxProgram program = machines.start("one", List.of("/bin/sh", "-c", script));
        program.after(MINUTE, () -> program.signal(SIGTERM));
        machines.run(program);
        machines.printed.add("exit code " + program.exitCode());
        return machines;
    }

    @Test
    void processOneGetsOnlyTheSignalsThatItHandles() throws Exception {
        assertThat(
                        run(
                                PLAIN,
                                "echo $$; trap 'echo handled' USR1; (for s in TERM KILL STOP USR1; do kill -$s 1; done); sleep 100; echo alive"))
                .containsExactly("1", "handled", "alive", "exit code 0");
    }

    @Test
    void processOneAdoptsOrphans() throws Exception {
        assertThat(
                        run(
                                PLAIN,
                                "( (sleep 1; exit 7) & ); exec python3 -Sc 'import os; print(os.wait()[1] >> 8)'"))
                .containsExactly("7", "exit code 0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void daemonsEndWithTheEntryPoint(boolean init) throws Exception {
        assertThat(run(init ? INIT : PLAIN, "(sleep 2; echo late) & sleep 1"))
                .containsExactly("exit code 0");
    }

    @Test
    void processOneCanCrashWhileAChildIsHeldInALoop() throws Exception {
        assertThat(
                        run(
                                PLAIN,
                                "python3 -Sc 'while True: pass' & sleep 0.1; exec python3 -Sc 'import ctypes; ctypes.string_at(0)'"))
                .endsWith("exit code 139");
    }

    @Test
    void theCpuTimeOfChildrenCountsAfterACrash() throws Exception {
        long before = ticksOfEndedChildren();
        assertThat(
                        runOnce(
                                        PLAIN,
                                        "python3 -Sc 'import signal; sum(range(50_000_000)); signal.pause()' & wait")
                                .printed)
                .anyMatch(line -> line.endsWith("waits for ever"));
        assertThat(ticksOfEndedChildren() - before).isGreaterThan(15);
    }

    /// `cutime` of proc(5).
    private static long ticksOfEndedChildren() throws Exception {
        String stat = Files.readString(Path.of("/proc/self/stat"));
        return Long.parseLong(stat.substring(stat.lastIndexOf(") ") + 2).split(" ", -1)[13]);
    }

    @Test
    void anInitForwardsSignals() throws Exception {
        assertThat(
                        run(
                                INIT,
                                "echo $PPID; trap 'echo handled' USR1; kill -USR1 1; sleep 1; sleep 100; echo alive"))
                .containsExactly("1", "handled", "exit code 143");
    }

    @Test
    void aChildCanKillTheEntryPointUnderAnInit() throws Exception {
        assertThat(run(INIT, "(kill $$; sleep 1; echo late) & wait"))
                .containsExactly("exit code 143");
    }

    @Test
    void s6RestartsItsServiceAndStopsIt() throws Exception {
        String script =
                """
                mkdir -p services/app
                cat > services/app/run <<'END'
                #!/bin/sh
                [ -e failed ] || { touch failed; echo fails; exit 1; }
                trap 'echo stops; exit' TERM
                echo runs; sleep 100 & wait
                END
                chmod +x services/app/run
                exec s6-svscan services
                """;

        assertThat(run(PLAIN, script)).containsExactly("fails", "runs", "stops", "exit code 0");
    }

    @Test
    void anOpenInputBlocks() throws Exception {
        String script = "timeout 1 cat; echo $?; test -t 0";

        assertThat(run(PLAIN, script)).containsExactly("0", "exit code 1");
        assertThat(run(new ContainerOptions(false, true, false, Map.of()), script))
                .containsExactly("124", "exit code 1");
    }

    /// `sed` prints its line before it is killed only because glibc sees a terminal.
    @Test
    void aTerminalKeepsItsSettingsAndItsLogHasNoColours() throws Exception {
        assertThat(
                        run(
                                new ContainerOptions(false, false, true, Map.of()),
                                "stty -echo; stty | grep -o '.echo$'; (printf '\\033[1;31mpanic\\033[0m\\r\\n'; sleep 5) | timeout 1 sed ''& sleep 2; timeout 1 cat"))
                .containsExactly("-echo", "panic", "exit code 124");
    }
}
