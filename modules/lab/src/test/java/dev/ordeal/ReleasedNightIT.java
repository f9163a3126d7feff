package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A user upgrades from `e8cdd63f`, with a night, its journal and corpus, a regression file, and two shards. The stored files lack the
/// pages, the logs, and the fingerprints of programs outside the project.
@Tag("nightly")
final class ReleasedNightIT extends StoredProjectTests {
    private static final String LOST_UPDATE = "bd632c0e34";
    private static final String VIOLATED_RUN = "night/runs/20270103-003358-likes-operations-hold";
    private static final String VALID_RUN = "night/runs/20270103-003405-counter-partition+kill";

    ReleasedNightIT() {
        super("e8cdd63f");
    }

    @Test
    void theRecordsKeepTheirVerdicts() throws Exception {
        assertThat(ordeal("check " + VIOLATED_RUN))
                .contains("VIOLATED: lost update")
                .endsWith("exit code 1");
        assertThat(ordeal("check " + VALID_RUN)).endsWith("exit code 0");
    }

    @Test
    void aPlanKeepsItsStrikesAndOperations() throws Exception {
        assertThat(ordeal("replay " + VALID_RUN + "/plan.json")).endsWith("exit code 0");

        ReleasedPlansIT.assertSameStrikesAndOperations(
                project().resolve("results/latest"), project().resolve(VALID_RUN));
    }

    @Test
    void theKeptFindingIsStillThere() throws Exception {
        assertThat(ordeal("retest like.json"))
                .contains("VIOLATED: still there, in the replay")
                .endsWith("exit code 1");
    }

    @Test
    void theShardsAreMerged() throws Exception {
        assertThat(ordeal("merge sharded")).contains("VALID: 4 of 4 seeds").endsWith("exit code 0");
    }

    @Test
    void aResumedSearchKeepsItsFinding() throws Exception {
        assertThat(
                        ordeal(
                                "explore operations --system ordeal.yaml --shrink 0s --results night --resume --keep-going --tries 6 --seed 2026120100000001"))
                .contains(VIOLATED_RUN + ": " + LOST_UPDATE)
                .endsWith("exit code 1");
    }

    @Test
    void theNextNightKnowsTheBugAndListsBothNights() throws Exception {
        assertThat(ordeal("nightly suite.yaml --date 2026-12-02 --revision two --results night"))
                .contains("KNOWN " + LOST_UPDATE)
                .doesNotContainPattern("NEW .*serial");

        assertThat(project().resolve("night/index.html"))
                .content()
                .contains("2026-12-01", "2026-12-02", "20270103-003358");
    }
}
