package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A user upgrades from `270f23da`, with a night that has searched an application and a replicated store, the journals and corpora of
/// both, a regression file, and shards. The stored files lack the pages, the logs, and all that describes the machine that wrote them.
@Tag("nightly")
final class ReleasedSearchesIT extends StoredProjectTests {
    private static final String LOST_UPDATE = "bd632c0e34";
    private static final String STALE_READ = "0145fd56f6";
    private static final String APPLICATION_RUN =
            "night/runs/20270104-160302-likes-operations-hold";
    private static final String STORE_RUN =
            "night/runs/20270104-160326-my-store-register-partition";
    private static final String VALID_RUN = "night/runs/20270104-160341-counter-partition+kill";
    private static final String RESUME =
            " --shrink 0s --results night --resume --keep-going --seed 2026120100000001";

    ReleasedSearchesIT() {
        super("270f23da");
    }

    @ParameterizedTest
    @CsvSource({
        APPLICATION_RUN + ", VIOLATED: lost update, 1",
        STORE_RUN + ", data loss or stale read of k1, 1",
        VALID_RUN + ", VALID: every check holds, 0"
    })
    void aRecordKeepsItsVerdict(String run, String verdict, int exitCode) throws Exception {
        assertThat(ordeal("check " + run))
                .contains(verdict)
                .doesNotContainIgnoringCase("warning")
                .endsWith("exit code " + exitCode);
    }

    @ParameterizedTest
    @CsvSource({STORE_RUN + ", 1", VALID_RUN + ", 0"})
    void aPlanKeepsItsStrikesAndOperations(String run, int exitCode) throws Exception {
        assertThat(ordeal("replay " + run + "/plan.json")).endsWith("exit code " + exitCode);

        ReleasedPlansIT.assertSameStrikesAndOperations(
                project().resolve("results/latest"), project().resolve(run));
    }

    @Test
    void theKeptFindingIsStillThere() throws Exception {
        assertThat(ordeal("retest like.json"))
                .contains("VIOLATED: still there, in the replay")
                .endsWith("exit code 1");
    }

    @ParameterizedTest
    @CsvSource({
        "sharded, VALID: 4 of 4 seeds",
        "sharded-search, 'VALID: no violation in 12 tries, of which 8 are valid'"
    })
    void theShardsAreMerged(String directory, String verdict) throws Exception {
        assertThat(ordeal("merge " + directory)).contains(verdict).endsWith("exit code 0");
    }

    @Test
    void aResumedSearchOfTheApplicationKeepsItsFinding() throws Exception {
        assertThat(ordeal("explore operations --system ordeal.yaml --tries 5" + RESUME))
                .contains("Tries: 5 ", APPLICATION_RUN + ": " + LOST_UPDATE)
                .endsWith("exit code 1");
    }

    @Test
    void aResumedSearchOfTheStoreKeepsItsFinding() throws Exception {
        String search =
                "explore register --system store/ordeal.yaml --faults partition:one --clients 9 --keys 1 --rate 30 --time 3s --timeout 400ms";

        assertThat(ordeal(search + " --tries 8" + RESUME))
                .contains("Tries: 8 ", STORE_RUN + ": " + STALE_READ)
                .endsWith("exit code 1");
    }

    /// The search of the store may also find other anomalies, which are new. So is a missed write whose fate the record cannot tell.
    @Test
    void theNextNightKnowsBothBugsAndListsBothNights() throws Exception {
        assertThat(ordeal("nightly suite.yaml --date 2026-12-02 --revision two --results night"))
                .contains("KNOWN " + LOST_UPDATE, "KNOWN " + STALE_READ)
                .doesNotContainPattern("NEW .*(serial|: stale read)");

        assertThat(project().resolve("night/index.html"))
                .content()
                .contains("2026-12-01", "2026-12-02", "20270104-160302", "20270104-160326");
    }
}
