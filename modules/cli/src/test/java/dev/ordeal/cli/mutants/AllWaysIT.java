package dev.ordeal.cli.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.workloads.mutants.Mutant;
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
        new WaySample(way, directory).assertMutantsAreViolated(way == Way.OWN_FAULT ? 5 : 3);
    }

    @Tag("docker")
    @Test
    void inDockerOnlyMutantsAreViolated() throws IOException {
        WaySample sample = new WaySample(Way.DOCKER, directory);

        sample.assertMutantsAreViolated(3);
        assertThat(sample.testCorrectStore(1)).isEmpty();
    }

    @Test
    void inSimTheCorrectStoreIsNeverViolatedAndHardlyEverUndecided() throws IOException {
        List<String> undecided = new ArrayList<>();
        undecided.addAll(new WaySample(Way.RUN, directory).testCorrectStore(104));
        undecided.addAll(new WaySample(Way.SEEDS, directory).testCorrectStore(26));
        undecided.addAll(new WaySample(Way.NIGHT, directory).testCorrectStore(39));

        assertThat(undecided).hasSizeLessThanOrEqualTo(4);
    }

    @ParameterizedTest
    @EnumSource(names = {"SEARCH", "OWN_FAULT", "OWN_OPERATIONS"})
    void theCorrectProgramIsValid(Way way) throws IOException {
        assertThat(new WaySample(way, directory).testCorrectStore(1)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"OWN_FAULT", "OWN_OPERATIONS"})
    void aRunOfTheCorrectProgramLeavesNoMistakeOfItsFaultsOut(Way way) throws IOException {
        Way.Result result = way.test(Mutant.NONE, "register", "partition", 1, directory);

        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output())
                .containsPattern(
                        way == Way.OWN_FAULT
                                ? "✓ a deposed leader .* opportunit"
                                : "✓ the leader acknowledges .* opportunit")
                .doesNotContain("; not tested");
    }
}
