package dev.ordeal.lab.scoreboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Verdict;
import dev.ordeal.lab.bug.Bug;
import dev.ordeal.lab.bug.Bugs;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.sim.Simulated;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that each planted bug is found with its seed from the committed scoreboard, and that the correct service is valid with the
/// same seed.
@Tag("nightly")
final class PlantedBugsTest {
    static final Path SCOREBOARD = Path.of("../..", "docs", "scoreboard.json");

    static List<String> bugs() {
        return Bugs.ALL.stream().map(Bug::id).toList();
    }

    static long seedOf(String bug) throws IOException {
        Row row =
                Scoreboard.read(SCOREBOARD).rows().stream()
                        .filter(it -> it.bug().equals(bug))
                        .findFirst()
                        .orElseThrow();
        return Objects.requireNonNull(row.seed(), "never found");
    }

    /// If this fails because seeds now draw other runs, run `./ordeal planted-bugs` and commit the new result.
    @ParameterizedTest
    @MethodSource("bugs")
    void seedFindsTheBugAndPassesTheCorrectService(String bug) throws IOException {
        long seed = seedOf(bug);

        assertThat(verdict(seed, bug)).as("seed %s", seed).isInstanceOf(Verdict.Violated.class);
        assertThat(verdict(seed, null))
                .as("seed %s without it", seed)
                .isInstanceOf(Verdict.Valid.class);
    }

    /// The flaws: reads without the leader, answers before the commit, several membership changes at once, and votes that are
    /// forgotten in the same term or after a restart.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "local-read",
                "ack-on-append",
                "vote-reset",
                "several-changes",
                "vote-in-memory"
            })
    void s1_11_everyFlawIsAPlantedBugThatIsFound(String flaw) throws IOException {
        seedFindsTheBugAndPassesTheCorrectService(flaw);
    }

    /// The flaws: answers before the commit, votes that are forgotten in the same term, and no data on disk.
    @ParameterizedTest
    @ValueSource(strings = {"ack-on-append", "vote-reset", "no-fsync"})
    void s2_6_everyFlawIsAPlantedBugThatIsFound(String flaw) throws IOException {
        seedFindsTheBugAndPassesTheCorrectService(flaw);
    }

    /// Going back one entry at a time after a rejected append is slow, but correct.
    @Test
    void s2_6_backingUpOneEntryAtATimeIsASlowVariant() {
        assertThat(Bugs.SLOW).extracting(Bug::id).contains("slow-back-up");
        for (long seed = 1; seed <= 20; seed++) {
            assertThat(verdict(seed, "slow-back-up")).isInstanceOf(Verdict.Valid.class);
        }
    }

    private static Verdict verdict(long seed, @Nullable String bug) {
        return Simulated.run(Draw.of(SimulatedHunt.workload(seed), seed, null, bug)).verdict();
    }
}
