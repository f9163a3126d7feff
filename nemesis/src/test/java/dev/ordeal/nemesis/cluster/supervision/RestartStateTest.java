package dev.ordeal.nemesis.cluster.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.system.RestartPolicy;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RestartStateTest {
    private static final long SECOND = 1_000_000_000;
    private static final RestartPolicy ALWAYS = new RestartPolicy(true, Integer.MAX_VALUE);

    /// The process runs from second 100 to second 101.
    @ParameterizedTest
    @CsvSource(
            textBlock =
"""
# restarts, server, exit code, panic, last fault at, outcome
true,  false, 1,   false, 99, RESTARTED
true,  false, 255, false, 99, RESTARTED
true,  false, 1,   false,   , FAILED
true,  false, 2,   true,  99, FAILED
true,  false, 139, false, 99, FAILED
true,  false, 1,   false, 30, KEEPS_EXITING
true,  true,  0,   false, 30, KEEPS_EXITING
true,  false, 0,   false, 30, RESTARTED
true,  true,  0,   false,   , RESTARTED
false, false, 0,   false,   , COMPLETED
false, false, 0,   true,    , FAILED
false, true,  0,   false, 99, FAILED
false, false, 1,   false, 99, FAILED
""")
    void aPolicyHidesNoBug(
            boolean restarts,
            boolean isServer,
            int code,
            boolean panic,
            @Nullable Long faultSecond,
            RestartState.Outcome outcome) {
        RestartState state = new RestartState(restarts ? ALWAYS : RestartPolicy.NO);
        if (isServer) {
            state.markAsServer();
        }
        state.started(100 * SECOND, false);
        OptionalLong fault =
                faultSecond == null ? OptionalLong.empty() : OptionalLong.of(faultSecond * SECOND);

        assertThat(state.exited(code, panic, 101 * SECOND, fault)).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 100", "100, 9, 200", "51200, 1, 60000", "51200, 10, 100"})
    void theBackOffDoublesUntilAProcessLastsTenSeconds(
            long previousMillis, long uptimeSeconds, long millis) {
        assertThat(
                        RestartPolicy.backOff(
                                Duration.ofMillis(previousMillis),
                                Duration.ofSeconds(uptimeSeconds)))
                .hasMillis(millis);
    }

    @Test
    void theExitAfterTheLastRetryIsAFinding() {
        RestartState state = new RestartState(new RestartPolicy(false, 1));
        assertThat(state.exited(1, false, 1, OptionalLong.of(1)))
                .isEqualTo(RestartState.Outcome.RESTARTED);
        state.started(2, true);
        assertThat(state.exited(1, false, 3, OptionalLong.of(3)))
                .isEqualTo(RestartState.Outcome.FAILED);
    }
}
