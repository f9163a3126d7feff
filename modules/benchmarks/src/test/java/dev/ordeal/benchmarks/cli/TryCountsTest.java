package dev.ordeal.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TryCountsTest {
    private static TryCounts counts(String bug, Integer... tries) {
        return new TryCounts(tries.length, 100, Map.of(), Map.of(bug, List.of(tries)), Map.of());
    }

    @Test
    void onlyALargeLossFails() {
        TryCounts baseline = counts("raft/a", 10, 40);
        assertThat(counts("raft/a", 101, 5).lossesSince(baseline)).isEmpty();
        assertThat(counts("raft/a", 30, 90).lossesSince(baseline)).hasSize(1);
        assertThat(counts("raft/a", 101, 101).lossesSince(counts("raft/a", 90, 90)))
                .containsExactly("raft/a was found with every seed, and now with none");
    }

    @Test
    void fewerButLargerTriesAreALossToo() {
        TryCounts baseline =
                new TryCounts(
                        1,
                        100,
                        Map.of(),
                        Map.of("app/a", List.of(8)),
                        Map.of("app/a", List.of(1_000L)));
        TryCounts larger =
                new TryCounts(
                        1,
                        100,
                        Map.of(),
                        Map.of("app/a", List.of(2)),
                        Map.of("app/a", List.of(3_000L)));
        assertThat(larger.lossesSince(baseline)).hasSize(1);
    }

    @Test
    void aFindingInTheCorrectProgramIsAFalseAlarm() {
        assertThat(counts("raft/none", 101, 101).falseAlarms()).isEmpty();
        assertThat(counts("raft/none", 101, 7).falseAlarms()).hasSize(1);
    }
}
