package dev.ordeal.workloads.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TimedTrialsTest {
    private final CompletableFuture<Simulation.Outcome> endless = new CompletableFuture<>();

    @AfterEach
    void endTheRun() {
        endless.cancel(true);
    }

    @ParameterizedTest
    @CsvSource({"PT0S, false", "P1D, true"})
    void aRunIsGivenUpAtTheLimitOrWhenStopped(Duration within, boolean isStopped) {
        TimedTrials trials = new TimedTrials(scenario -> endless.join(), within, () -> isStopped);
        Scenario any = Draw.of(Workload.named("register").orElseThrow(), 1, null, null).scenario();

        assertThatThrownBy(() -> trials.run(any)).isInstanceOf(CancellationException.class);
        assertThat(trials.isOver()).isTrue();
    }
}
