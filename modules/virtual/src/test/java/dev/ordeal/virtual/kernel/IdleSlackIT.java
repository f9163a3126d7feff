package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.world.ThreadProfile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Idle threads may wake late, but no heartbeat suffers from that.
@Tag("landing")
@Timeout(120)
final class IdleSlackIT {
    private static final long SLACK_MILLIS = 20;

    @TempDir private Path folder;

    private record Run(
            int wakes, int longestSilenceMillis, ThreadProfile.Calls calls, long trace) {}

    private Run run(String heartbeats, long slackMillis) throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        machines.world.setIdleSlackNanos(slackMillis * 1_000_000);
        String script = Path.of("src/test/python/heartbeats.py").toAbsolutePath().toString();
        LinuxProgram program = machines.start("one", List.of("python3", "-S", script, heartbeats));
        program.isWatched = true;
        machines.run(program);
        String[] result = machines.printed.getLast().split(" ", 2);
        return new Run(
                Integer.parseInt(result[0]),
                Integer.parseInt(result[1]),
                machines.world.events.threads.toResult().calls(),
                machines.world.trace());
    }

    @Test
    void aThreadThatFindsNothingToDoWakesFarLessOften() throws IOException, InterruptedException {
        Run exact = run("never", 0);
        Run late = run("never", SLACK_MILLIS);

        assertThat(exact.wakes).isBetween(4_800, 5_000);
        assertThat(exact.calls.idle()).isGreaterThan(exact.calls.total() * 9 / 10);
        assertThat(exact.calls.busiestThread()).startsWith("thread 1 of python");
        assertThat(late.wakes).isLessThan(exact.wakes / 5);
        assertThat(run("never", SLACK_MILLIS)).isEqualTo(late);
    }

    @ParameterizedTest
    @ValueSource(strings = {"counting", "always"})
    void aThreadThatCountsItsSleepsKeepsItsExactPace(String heartbeats)
            throws IOException, InterruptedException {
        assertThat(run(heartbeats, SLACK_MILLIS)).isEqualTo(run(heartbeats, 0));
    }

    @Test
    void aHeartbeatByTheClockIsLateByTheSlackAtMost() throws IOException, InterruptedException {
        assertThat((long) run("clock", SLACK_MILLIS).longestSilenceMillis)
                .isBetween(50L, 52 + SLACK_MILLIS);
    }
}
