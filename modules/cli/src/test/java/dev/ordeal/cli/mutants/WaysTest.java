package dev.ordeal.cli.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs a small sample of the generated mutants through each [Way] in `sim`. [AllWaysIT] has a larger one, and the other ways.
@Tag("landing")
final class WaysTest {
    /// The commands that give no verdict of a run. `bisect` only calls `retest`.
    private static final Set<String> WITHOUT_RUNS =
            Set.of(
                    "bisect",
                    "cache",
                    "check",
                    "classpath",
                    "completion",
                    "doctor",
                    "export",
                    "help",
                    "init",
                    "merge",
                    "results",
                    "schema",
                    "serve",
                    "systems",
                    "timing",
                    "try",
                    "verify");

    @TempDir private Path directory;

    static List<Way> waysInSim() {
        return Way.IN_SIM;
    }

    @Test
    void eachCommandThatRunsATestIsAWay() {
        List<String> ofWays =
                Stream.of(Way.values()).flatMap(way -> way.commands.stream()).toList();

        assertThat(VerboseOption.showingLists(Main.commandLine()).getSubcommands().keySet())
                .as("add a new command to Way, or list it as one without runs")
                .filteredOn(command -> !WITHOUT_RUNS.contains(command))
                .containsExactlyInAnyOrderElementsOf(Set.copyOf(ofWays));
    }

    @ParameterizedTest
    @MethodSource("waysInSim")
    void aMutantOfEachMistakeIsViolated(Way way) throws IOException {
        new WaySample(way, directory).assertMutantsAreViolated(way == Way.RUN ? 6 : 2);
    }

    @ParameterizedTest
    @MethodSource("waysInSim")
    void theCorrectStoreIsValid(Way way) throws IOException {
        assertThat(new WaySample(way, directory).testCorrectStore(1)).isEmpty();
    }
}
