package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A user upgrades from `7f742185`, with the journals of two searches, and shards. The stored files lack the pages, the records, and all
/// that describes the machine that wrote them.
@Tag("nightly")
final class ReleasedJournalsIT extends StoredProjectTests {
    private static final String RESUME =
            " --shrink 0s --results night --resume --keep-going --seed 2026120100000001";

    ReleasedJournalsIT() {
        super("7f742185");
    }

    @ParameterizedTest
    @CsvSource({
        "sharded, VALID: 4 of 4 seeds, 0",
        "sharded-search, 'VIOLATED: 2 causes; try 3: stale read of k1', 1"
    })
    void theShardsAreMerged(String directory, String verdict, int exitCode) throws Exception {
        assertThat(ordeal("merge " + directory))
                .contains(verdict)
                .endsWith("exit code " + exitCode);
    }

    @Test
    void aResumedSearchOfTheApplicationKeepsItsFinding() throws Exception {
        assertThat(ordeal("explore operations --system ordeal.yaml --tries 5" + RESUME))
                .contains("Tries: 5 ", "likes-operations-hold: bd632c0e34")
                .contains("its experiments are repeated")
                .endsWith("exit code 1");
    }

    @Test
    void aResumedSearchOfTheStoreKeepsItsFinding() throws Exception {
        String search =
                "explore register --system store/ordeal.yaml --faults partition:one --clients 9 --keys 1 --rate 30 --time 3s --timeout 400ms";

        assertThat(ordeal(search + " --tries 8" + RESUME))
                .contains("Tries: 8 ", "my-store-register-partition: 0145fd56f6")
                .endsWith("exit code 1");
    }
}
