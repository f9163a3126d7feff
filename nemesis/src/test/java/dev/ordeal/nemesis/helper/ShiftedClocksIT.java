package dev.ordeal.nemesis.helper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.cluster.ProcessMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Shifts the clock of a static program, which reports what it sees.
final class ShiftedClocksIT {
    private static final NodeId NODE = new NodeId("n1");
    private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

    /// How long the program waits for a deadline.
    private static final long WAIT_MILLIS = 300;

    @TempDir static Path directory;

    private final ShiftedClocks clocks = new ShiftedClocks();
    private final ProcessMark mark = ProcessMark.draw();
    private Process program;
    private Process helperProcess;
    private HelperProcess helper;

    @BeforeAll
    static void compile() throws IOException {
        Command cc =
                Command.run(
                        new ProcessBuilder(
                                "cc",
                                "-static",
                                "-pthread",
                                "-o",
                                executable(),
                                "src/test/c/clocks.c"));
        assertThat(cc.succeeded()).as(cc.said()).isTrue();
    }

    private static String executable() {
        return directory.resolve("clocks").toString();
    }

    @BeforeEach
    void start() throws IOException {
        program = start(mark);
        helperProcess =
                new ProcessBuilder(HelperProgram.installed().toString(), "processes").start();
        helper =
                new HelperProcess(
                        helperProcess.getInputStream(),
                        helperProcess.getOutputStream(),
                        helperProcess::destroyForcibly);
        clocks.started(NODE, helper, List.of(mark));
    }

    private static Process start(ProcessMark mark) throws IOException {
        Process started = new ProcessBuilder(mark.on(List.of(executable()))).start();
        ask(started, "monotonic");
        return started;
    }

    @AfterEach
    void end() {
        helper.close();
        program.destroyForcibly();
    }

    private static long ask(Process asked, String request) throws IOException {
        asked.outputWriter().append(request).append('\n').flush();
        return Long.parseLong(asked.inputReader().readLine());
    }

    /// Rounded, so that the speed of the machine does not matter.
    private static long hoursAhead(Process asked, String request) throws IOException {
        return Math.round((ask(asked, request) - System.currentTimeMillis()) / 3.6e6);
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (!condition.call()) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            LockSupport.parkNanos(10_000_000);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"clock_gettime", "coarse", "gettimeofday", "time", "exec"})
    void everyWayToReadTheWallClockFollowsIt(String request) throws IOException {
        for (long hours : List.of(1, -2, 0)) {
            clocks.set(NODE, hours * HOUR_NANOS, 1);
            assertThat(hoursAhead(program, request)).isEqualTo(hours);
        }
    }

    @Test
    void theMonotonicClockAndOtherProcessesAreLeftAlone() throws IOException {
        Process other = start(ProcessMark.draw());
        try {
            clocks.set(NODE, HOUR_NANOS, 1);
            assertThat(hoursAhead(program, "time")).isOne();
            assertThat(hoursAhead(other, "time")).isZero();
            assertThat(ask(program, "monotonic")).isLessThanOrEqualTo(ask(other, "monotonic"));
        } finally {
            other.destroyForcibly();
        }
    }

    @Test
    void aFrozenClockStandsStill() throws IOException {
        clocks.set(NODE, 0, 0);
        long frozen = ask(program, "clock_gettime");
        assertThat(ask(program, "exec")).isEqualTo(frozen / 1000 * 1000);
        assertThat(ask(program, "clock_gettime")).isEqualTo(frozen);
    }

    /// By the kernel's clock, the deadline is an hour away or long past.
    @ParameterizedTest
    @CsvSource({
        "sem_timedwait, 1",
        "sem_timedwait, -1",
        "clock_nanosleep, 1",
        "clock_nanosleep, -1"
    })
    void aWaitEndsWhenTheShiftedClockReachesItsDeadline(String request, long hours)
            throws IOException {
        clocks.set(NODE, hours * HOUR_NANOS, 1);
        assertThat(ask(program, request)).isBetween(WAIT_MILLIS - 2, 60_000L);
    }

    @Test
    void threadsThatReadTheClockOrWaitSurviveThePatch() throws IOException {
        for (String thread : List.of("spin", "spin", "epoll_wait")) {
            assertThat(ask(program, thread)).isZero();
        }
        for (long hours : List.of(1, 0, -1, 0)) {
            clocks.set(NODE, hours * HOUR_NANOS, 1);
            assertThat(hoursAhead(program, "time")).isEqualTo(hours);
        }
    }

    @Test
    void aPausedProcessStaysPausedAndContinuesWithTheShift() throws Exception {
        signal("STOP");
        await(() -> status().contains("T (stopped)"));
        clocks.set(NODE, HOUR_NANOS, 1);
        await(() -> status().contains("T (stopped)"));
        signal("CONT");
        assertThat(hoursAhead(program, "time")).isOne();
        signal("STOP");
        await(() -> status().contains("T (stopped)"));
    }

    private void signal(String name) throws IOException {
        var kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + program.pid());
        assertThat(Command.run(kill).succeeded()).isTrue();
    }

    private String status() throws IOException {
        return Files.readString(Path.of("/proc/" + program.pid() + "/status"));
    }

    @Test
    void aTimerThatWouldExpireByTheRealTimeIsRefused() throws IOException {
        assertThat(ask(program, "timerfd")).isZero();
        assertThatThrownBy(() -> helper.ask("clock " + HOUR_NANOS + " 0 " + mark.limit()))
                .hasMessageContaining("timerfd with an absolute time");
        assertThat(hoursAhead(program, "time")).isZero();
    }

    @Test
    void theHelperReadsTheShiftInTheProcess() throws IOException {
        assertThat(helper.ask("ahead")).isEqualTo("1 0");
        clocks.set(NODE, -HOUR_NANOS, 1);
        assertThat(helper.ask("ahead")).isEqualTo("1 " + -HOUR_NANOS);
    }

    /// That is what the helper sees when Ordeal is killed.
    @Test
    void theClockIsRightAfterTheHelpersInputHasEnded() throws Exception {
        clocks.set(NODE, HOUR_NANOS, 1);
        helperProcess.getOutputStream().close();
        assertThat(helperProcess.waitFor()).isZero();
        assertThat(hoursAhead(program, "time")).isZero();
        assertThat(status()).contains("TracerPid:\t0");
    }

    @Test
    void theShiftEndsByItselfIfTheHelperIsKilled() throws Exception {
        clocks.set(NODE, HOUR_NANOS, 1);
        assertThat(hoursAhead(program, "time")).isOne();
        helperProcess.destroyForcibly().waitFor();
        await(() -> hoursAhead(program, "time") == 0);
    }
}
