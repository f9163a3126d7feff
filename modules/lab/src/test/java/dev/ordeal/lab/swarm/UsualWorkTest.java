package dev.ordeal.lab.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Verdict;
import dev.ordeal.lab.scoreboard.OurService;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.sim.Simulated;
import dev.ordeal.workloads.workload.Register;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UsualWorkTest {
    /// Runs with 1 to 100 elections.
    private final UsualWork usual =
            OurService.work(
                    LongStream.rangeClosed(1, 100)
                            .mapToObj(elections -> Map.of("elections", elections))
                            .toList());

    @Test
    void manyRunsAreRestlessIfTheirMeanIsFarFromTheUsualOne() {
        assertThat(usual.excess(1_000, Map.of("elections", 55_000L))).isEmpty();
        assertThat(usual.excess(1_000, Map.of("elections", 71_000L)))
                .containsExactly("41 % more elections than usual: 71.0 in a run instead of 50.5");
    }

    @Test
    void fewRunsMayDifferMore() {
        assertThat(usual.excess(99, Map.of("elections", 99 * 99L))).isEmpty();
    }

    @Test
    void oneRunIsRestlessIfItExceedsAllOthersByFar() {
        assertThat(usual.outlier(Map.of("elections", 500L))).isEmpty();
        assertThat(usual.outlier(Map.of("elections", 501L)))
                .contains("501 elections; the most in 100 runs of the correct service were 100");
    }

    @Test
    void nodesThatKeepEachOtherBusyDoNotStallTheSimulation() {
        Verdict verdict =
                Simulated.run(Draw.of(new Register(), 46, null, "heartbeat-storm")).verdict();
        assertThat(verdict.sentence()).startsWith("the nodes never came to rest: ");
    }

    @Tag("benchmark")
    @ParameterizedTest
    @ValueSource(strings = {"register", "append", "sus"})
    void theCorrectServiceIsNeverRestless(String workload) {
        SeedRange range = new SeedRange(workload, 100_001, 105_000, null, null, List.of(), true);
        SeedResults results = Simulated.run(range);
        assertThat(results.notValid()).isEmpty();
        assertThat(range.excess(results)).isEmpty();
    }
}
