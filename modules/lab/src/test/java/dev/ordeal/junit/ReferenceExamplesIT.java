package dev.ordeal.junit;

import static dev.ordeal.junit.ShownOutput.assertShows;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.virtual.LinuxCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Carries out the examples of the reference, as [DocumentsIT] does for the guides.
@Tag("nightly")
final class ReferenceExamplesIT {
    private static final Path EXAMPLES = Path.of(System.getProperty("ordeal.home"), "examples");

    /// Makes each node of the tutorial's store print its lines of `lines.txt` when it starts.
    private static final String PRINTING_START =
            "start: [sh, -c, 'grep ^{id} {here}/lines.txt; exec \"$@\" --fixed', sh, ";

    @TempDir private Path folder;

    private PageShell shell;

    @BeforeEach
    void ordealIsOnThePath() throws IOException {
        LinuxCluster.whyNot().ifPresent(Assumptions::abort);
        shell = PageShell.withOrdeal(folder);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "reference/formats",
                "reference/upgrades",
                "applications/http-apis",
                "applications/outside",
                "applications/serial",
                "applications/tests-as-load"
            })
    void thePagePrintsWhatItShows(String page) throws Exception {
        shell.run("mkdir examples && cp -R '%s/tracker' examples".formatted(EXAMPLES));
        List<Block> blocks = Block.of(page + ".md");
        assertThat(blocks).extracting(Block::language).containsSubsequence("sh", "text");

        shell.carryOut(blocks);
    }

    /// After the fix, a request makes one call, and can only be delayed at the store's disk.
    @Test
    void theFixOfTheTrackerPassesTheRetestOfItsRace() throws Exception {
        shell.run("cp -R '%s/tracker' . && cd tracker".formatted(EXAMPLES));
        shell.run("ordeal explore --seed 1 # exit code 1");
        shell.run("ordeal keep results/latest race.json");
        shell.run("sed -i 's/if FIXED:/if True:/' api.py");

        assertThat(shell.run("ordeal retest race.json"))
                .contains("with the pair disturbed at each of today's calls");
    }

    /// On the page, each block of log lines is followed by its pattern and its verdict. The runs are simulated, because in real time the
    /// verdict would name whichever nodes happened to start first.
    @Test
    void theLogLinesViolateTheirPatterns() throws Exception {
        shell.run("ordeal init --example store && cd store");
        Path store = shell.directory();
        String description =
                Files.readString(store.resolve("ordeal.yaml")).replace("start: [", PRINTING_START);
        List<Block> blocks = Block.of("reference/log-patterns.md");
        List<Block> logs = blocks.stream().filter(block -> block.language().equals("log")).toList();
        assertThat(logs).hasSizeGreaterThan(5);

        for (Block log : logs) {
            int position = blocks.indexOf(log);
            Files.writeString(store.resolve("lines.txt"), log.text());
            Files.writeString(
                    store.resolve("logs.yaml"), description + blocks.get(position + 1).text());
            assertShows(
                    shell.run(
                            "ordeal run register --system logs.yaml --cluster virtual --time 1s --rate 20 --seed 1 --ignore progress # exit code 1"),
                    blocks.get(position + 2).text());
        }
    }
}
