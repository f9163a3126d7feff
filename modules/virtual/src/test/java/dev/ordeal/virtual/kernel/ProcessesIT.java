package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Signal.SIGCHLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.host.Launcher;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Ptrace;
import dev.ordeal.virtual.kernel.host.Scratch;
import dev.ordeal.virtual.kernel.host.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// How processes of a simulated machine work, stop and end.
@Tag("landing")
@Timeout(120)
final class ProcessesIT {
    @TempDir private Path folder;

    private static List<String> python(String name) {
        return List.of(
                "python3", "-S", Path.of("src/test/python", name).toAbsolutePath().toString());
    }

    private static List<String> shell(String script) {
        return List.of("/bin/sh", "-c", script);
    }

    private List<String> run(List<String> command) throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        LinuxProgram program = machines.start("one", command);
        machines.run(program);
        machines.printed.add("exit code " + program.exitCode());
        return machines.printed;
    }

    @Test
    void clocksOfTheProcessorCountWorkAndRepeat() throws IOException, InterruptedException {
        List<String> printed = run(python("work.py"));

        assertThat(printed)
                .startsWith(
                        "work [True, True, True, True, True]",
                        "sleep [False, False, False, False, False]",
                        "another thread [True, False, False, True, True]",
                        "no child yet 0.0",
                        "child [True, True]")
                .isEqualTo(run(python("work.py")));
    }

    @Test
    void signalsThatStopAProcessAreRefusedAndNamed() throws IOException, InterruptedException {
        String script =
                """
                sleep 1 &
                for signal in STOP TSTP; do kill -$signal $! $$ 2>/dev/null || echo refused; done
                trap 'echo handled' TTIN; kill -TTIN $$; wait
                """;

        assertThat(run(shell(script)))
                .containsExactly(
                        "ordeal: unsupported system call kill (signal 19 would stop a process): returned EPERM",
                        "refused",
                        "ordeal: unsupported system call kill (signal 20 would stop a process): returned EPERM",
                        "refused",
                        "handled",
                        "exit code 0");
    }

    @Test
    void aLockIsFreeForAnotherMachineWhenItIsGivenBackOrItsOwnerIsKilled()
            throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        String locks = "exec 3< " + Files.createFile(folder.resolve("lock")) + "; ";
        LinuxProgram first =
                machines.start(
                        "one",
                        shell(
                                locks
                                        + "flock 3; sleep 10; flock -u 3; sleep 10; flock 3; sleep 99"));
        LinuxProgram second =
                machines.start(
                        "two",
                        shell(
                                locks
                                        + "for i in 1 2; do sleep 1; flock 3; date +%S; flock -u 3; sleep 10; done"));
        var _ = machines.world.after(30_000_000_000L, () -> machines.world.crash(first));
        machines.run(first, second);

        assertThat(machines.printed).containsExactly("10", "30");
    }

    @Test
    void aProgramEndsWhileAThreadSpins() throws IOException, InterruptedException {
        assertThat(run(python("spinning.py"))).endsWith("it spins", "exit code 0");
    }

    @Test
    void aLoopThatPollsWithoutWaitingLetsTimePass() throws IOException, InterruptedException {
        assertThat(run(python("polling.py"))).endsWith("few rounds", "exit code 0");
    }

    @Test
    void aProgramIsKilledWhileAThreadSpins() throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        LinuxProgram program = machines.start("one", python("spinning.py"));
        machines.world.scheduler.run(80_000_000);
        machines.world.crash(program);

        assertThat(machines.printed).endsWith("it spins");
        assertThat(program.exitCode()).isEqualTo(137);
    }

    @Test
    void aThreadThatDoesNotStopIsNotAwaitedForEver() throws IOException {
        var _ = new SimulatedMachines(folder, 1);
        Process real = new ProcessBuilder("sleep", "100").start();
        try {
            assertThatIllegalStateException()
                    .isThrownBy(() -> Ptrace.awaitStop((int) real.pid(), new Waiting(1_000_000)))
                    .withMessage("the real thread " + real.pid() + " does not stop");
        } finally {
            real.destroyForcibly();
        }
    }

    @Test
    void exitCodesAreKnownInAJvmThatIgnoresItsChildren() throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        Scratch ignore = new Scratch(32).putLong(0, 1);
        assertThat(Linux.call(SystemCall.RT_SIGACTION, SIGCHLD, ignore.address, 0, 8)).isZero();
        LinuxProgram program = machines.start("one", List.of("/bin/sh", "-c", "exit 7"));
        machines.run(program);

        assertThat(program.exitCode()).isEqualTo(7);
    }

    @Test
    void nobodyWaitsForALauncherThatIsGone() throws IOException {
        var _ = new SimulatedMachines(folder, 1);
        Launcher launcher = Launcher.start(List.of("-d", "/missing", "--", "/bin/sh"), Map.of());
        assertThat(Linux.call(SystemCall.WAIT4, launcher.id, 0, 0, 0)).isEqualTo(launcher.id);

        assertThat(launcher.awaitEnd()).startsWith("cannot enter /missing: chdir returned ENOENT");
    }
}
