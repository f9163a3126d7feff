package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A user upgrades from `365a9e97`, and keeps the examples of that release and the results that it stored.
@Tag("nightly")
final class ReleasedProjectIT extends StoredProjectTests {
    /// The search in `suite.yaml`, without its system.
    static final String SEARCH =
            "explore register --faults partition:one --pace 2s,100ms --nodes 3 --clients 9 --keys 1 --rate 30 --time 3s --timeout 400ms --shrink 0s";

    /// The seed that the stored night gave that search.
    static final long SEED = 2026120100000001L;

    ReleasedProjectIT() {
        super("365a9e97");
    }

    @ParameterizedTest
    @CsvSource({
        "night/runs/20261230-225943-my-store-register-partition, 1, VIOLATED: .*stale read of k1",
        "triggers, 0, VALID: every check holds"
    })
    void aPlanMeansWhatItMeant(String run, int exitCode, String verdict) throws Exception {
        assertThat(ordeal("replay " + run + "/plan.json"))
                .containsPattern(verdict)
                .endsWith("exit code " + exitCode);
        Path replayed = project().resolve("results/latest");
        if (run.equals("triggers")) {
            ReleasedPlansIT.assertSameButForTriggeredNodes(replayed, project().resolve(run));
        } else {
            ReleasedPlansIT.assertSameStrikesAndOperations(replayed, project().resolve(run));
        }
    }

    /// The shop has its bugs fixed, because it depends on the exact course of a run whether a kill of the worker hits one.
    @Test
    void aPlanOfAnApplicationKeepsItsStrikesAndOperations() throws Exception {
        Path description = project().resolve("shop/ordeal.yaml");
        Files.writeString(
                description,
                Files.readString(description).replace("FIXES: none", "FIXES: \"fence,dedupe\""));

        assertThat(ordeal("replay shop-run/plan.json"))
                .containsPattern("VALID: every check holds: .*sales")
                .endsWith("exit code 0");
        ReleasedPlansIT.assertSameStrikesAndOperations(
                project().resolve("results/latest"), project().resolve("shop-run"));
    }

    @Test
    void aResumedSearchReportsItsFindingsOnce() throws Exception {
        assertThat(
                        ordeal(
                                SEARCH
                                        + " --system store/ordeal.yaml --results night --resume --keep-going --tries 6 --seed "
                                        + SEED))
                .contains("Tries: 6", " causes; try 1: ")
                .containsOnlyOnce("linearizable register: stale read")
                .endsWith("exit code 1");
    }

    /// Its search may also find other anomalies, which are new. So is "data loss or stale read", which a known stale read does not cover.
    @Test
    void theNextNightKnowsTheFindings() throws Exception {
        assertThat(
                        ordeal(
                                "nightly suite.yaml --budget 3m --date 2026-12-02 --revision two --results night"))
                .contains("KNOWN a2bbb2c1cb", "KNOWN c9e11faba4")
                .doesNotContainPattern("NEW .*register: (stale read|contradicting reads)");
    }
}
