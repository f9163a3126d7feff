package dev.ordeal.workloads.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.reach.StrikeRecord;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The store has no PreVote, so a node that returns from a cut causes an election, which may still last at the next strike.
@Tag("nightly")
final class AimAtLeaderTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void theFirstCutIntoHalvesHitsTheLeader(long seed) {
        MutantRun run = new MutantRun(Mutant.NONE, "register", "partition", Setting.LOW_RATE, seed);
        StrikeRecord halves =
                StrikeRecord.allIn(MutantRun.record(run.plan()).history().nemesis()).stream()
                        .filter(strike -> strike.fault().variant().equals("halves"))
                        .findFirst()
                        .orElseThrow();

        // The leader has lost three of its four followers.
        assertThat(halves.links())
                .filteredOn(link -> link.from().equals(halves.leader()))
                .hasSize(3);
    }
}
