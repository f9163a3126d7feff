package dev.ordeal.cli.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs a large sample of the generated mutants through each [Way], and the correct store 200 times.
@Tag("nightly")
@Timeout(900)
final class AllWaysIT {
    @TempDir private Path directory;

    @ParameterizedTest
    @EnumSource(names = {"RUN", "SEEDS", "NIGHT", "RETEST", "REPLAY"})
    void eachMutantInSimIsViolated(Way way) throws IOException {
        new WaySample(way, directory).assertMutantsAreViolated(way == Way.RUN ? 60 : 18);
    }

    @ParameterizedTest
    @EnumSource(names = {"SEARCH", "OWN_FAULT", "OWN_OPERATIONS"})
    void eachMutantProgramIsViolated(Way way) throws IOException {
        new WaySample(way, directory).assertMutantsAreViolated(way == Way.OWN_OPERATIONS ? 3 : 5);
    }

    @Tag("docker")
    @Test
    void inDockerOnlyMutantsAreViolated() throws IOException {
        WaySample sample = new WaySample(Way.DOCKER, directory);

        sample.assertMutantsAreViolated(3);
        assertThat(sample.testCorrectStore(1)).isEmpty();
    }

    @Test
    void theCorrectStoreIsNeverViolatedAndHardlyEverUndecided() throws IOException {
        List<String> undecided = new ArrayList<>();
        for (Way way : Way.values()) {
            int runs =
                    switch (way) {
                        case RUN -> 104;
                        case SEEDS -> 26;
                        case NIGHT -> 39;
                        case SEARCH, OWN_FAULT, OWN_OPERATIONS -> 2;
                        // These only differ from a run after a violation, or have their own test.
                        case RETEST, REPLAY, DOCKER -> 0;
                    };
            undecided.addAll(new WaySample(way, directory).testCorrectStore(runs));
        }

        assertThat(undecided).hasSizeLessThanOrEqualTo(4);
    }
}
