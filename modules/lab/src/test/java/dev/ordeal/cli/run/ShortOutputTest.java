package dev.ordeal.cli.run;

import static dev.ordeal.testing.Installed.assumePrograms;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.Output;
import dev.ordeal.results.report.text.BriefLines;
import dev.ordeal.search.guided.ExploredStore;
import dev.ordeal.virtual.kernel.Requirements;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/// Tests the short form that commands print by default. Most other tests ask for the full lists.
@DisabledIfEnvironmentVariable(named = "ORDEAL_VERBOSE", matches = "1")
final class ShortOutputTest {
    private static final String RUN = "run register --cluster sim --nodes 3 --time 2s --rate 20";
    private static final String PROGRESS =
            ".* ok \\d+ +failed \\d+.*|.* s so far|.* seeds done|\\d+ tr\\w+ \\(simulated.*";
    private static final int MAX_LINES = 15;

    @TempDir Path results;

    /// Returns the lines that a command prints, without its progress.
    private List<String> ordeal(int exitCode, String command) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Output out = new Output(new PrintStream(printed, true, UTF_8));
        String[] arguments = (command + " --results " + results).split(" ");
        int code = Main.commandLine().setOut(out).setErr(out).execute(arguments);
        assertThat(code).as(printed.toString(UTF_8)).isEqualTo(exitCode);
        return printed.toString(UTF_8).lines().filter(line -> !line.matches(PROGRESS)).toList();
    }

    private static void assertIsShort(List<String> lines, String verdict) {
        assertThat(lines).hasSizeLessThanOrEqualTo(MAX_LINES);
        assertThat(lines)
                .filteredOn(line -> line.startsWith(verdict))
                .containsExactly(lines.getLast());
        assertThat(lines.subList(0, lines.size() - 1))
                .filteredOn(line -> !line.contains("/"))
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(BriefLines.WIDTH));
    }

    @Test
    void aValidRunSaysWhatRanAndHowToTestMore() {
        List<String> lines = ordeal(0, RUN + " --seed 1");

        assertIsShort(lines, "VALID: ");
        assertThat(String.join("\n", lines))
                .containsSubsequence(
                        " operations (",
                        "under no fault",
                        "common mistakes. Not tested:",
                        ": add --faults partition",
                        "report: ",
                        "to repeat it: ",
                        "--seed 1")
                .doesNotContain("p95");

        assertIsShort(ordeal(0, "check " + results.resolve("latest")), "VALID: ");
    }

    @Test
    @Tag("nightly")
    void verbosePrintsTheLists() {
        assertThat(ordeal(0, RUN + " --seed 1 --verbose"))
                .contains("Checks")
                .anyMatch(line -> line.contains("p95"));
    }

    @Test
    @Tag("nightly")
    void anUndecidedRunEndsWithItsReason() {
        List<String> lines = ordeal(2, RUN + " --seed 1 --bug local-read --ignore invariants");

        assertIsShort(lines, "UNDECIDED: ");
        assertThat(lines.getLast()).contains("local-read did not show");
    }

    @Test
    @Tag("nightly")
    void aReplaySaysWhetherItIsTheSame() {
        ordeal(0, RUN + " --seed 1");

        List<String> lines = ordeal(0, "replay " + results.resolve("latest"));

        assertIsShort(lines, "VALID: ");
        assertThat(lines).anyMatch(line -> line.contains("the replay is the same"));
    }

    @Test
    @Tag("nightly")
    void aSeriesPrintsItsTotalsAndNoLineForEachSeed() {
        List<String> lines = ordeal(0, RUN + " --faults partition --seeds 1..12");

        assertIsShort(lines, "VALID: 12 valid");
        assertThat(String.join("\n", lines))
                .containsSubsequence("12 runs with ", " partition", "Not tested:", "--seeds 1..12");
    }

    @Test
    @Tag("nightly")
    void aViolatedSeriesShowsTheEvidence() {
        List<String> lines =
                ordeal(
                        1,
                        RUN
                                + " --bug local-read --faults partition:leader --ignore invariants --seeds 1..12");

        assertThat(String.join("\n", lines))
                .containsSubsequence("seed 1: violated: ", "Evidence", "report: ");
        assertThat(lines.getLast()).startsWith("VIOLATED: ").contains("1 violated");
    }

    @Test
    @Tag("nightly")
    void simDescribesTwoViolatedSeedsAndCountsTheOthers() {
        String sim = "sim register --seeds 1..4 --bug swapped-replies --time 2s --keep-going";

        List<String> lines = ordeal(1, sim);

        assertThat(lines).hasSizeLessThanOrEqualTo(MAX_LINES).endsWith("VIOLATED: 4 of 4 seeds");
        assertThat(lines).filteredOn(line -> line.contains(" is violated: ")).hasSize(2);
        assertThat(lines).contains("2 more runs recorded in " + results.resolve("runs"));
        assertThat(ordeal(1, sim + " --verbose"))
                .filteredOn(line -> line.contains(" is violated: "))
                .hasSize(4);
    }

    @Test
    void aValidSimEndsWithItsVerdict() {
        List<String> lines = ordeal(0, "sim register --seeds 1..2 --time 1s");

        assertThat(lines).hasSizeLessThanOrEqualTo(MAX_LINES).endsWith("VALID: 2 of 2 seeds");
    }

    @Test
    @Tag("nightly")
    void aSearchSaysWhatItHasLeftOut(@TempDir Path folder) throws IOException {
        assumePrograms("python3");
        Requirements.whyNot().ifPresent(Assumptions::abort);
        Path system = ExploredStore.in(folder, "settings: {SAVE: [rename]}");

        List<String> lines =
                ordeal(2, "explore register --rate 20 --seed 1 --tries 1 --system " + system);

        assertIsShort(lines, "UNDECIDED: ");
        assertThat(String.join("\n", lines))
                .containsSubsequence(
                        "Tries: 1 ", "Not tried at all: ", "search report: ", "to resume: ")
                .doesNotContain("System calls");
    }

    @Test
    @Tag("nightly")
    void theShardsOfASeriesAreMergedIntoItsTotals() {
        ordeal(0, RUN + " --seeds 1..4 --shard 1/2");
        ordeal(0, RUN + " --seeds 1..4 --shard 2/2");

        List<String> lines = ordeal(0, "merge");

        assertIsShort(lines, "VALID: 4 valid");
        assertThat(lines.getFirst()).startsWith("4 runs with ");
    }

    @Test
    @Tag("nightly")
    void aViolatedNightLeavesTheEvidenceToItsPage(@TempDir Path folder) throws IOException {
        Path suite =
                Files.writeString(
                        folder.resolve("suite.yaml"),
                        "campaigns: {reads: {run: register, cluster: sim, nodes: 3, bug: local-read, faults: 'partition:leader', pace: 1s, time: 4s, rate: 20, runs: 1}}");

        List<String> lines = ordeal(1, "nightly " + suite + " --date 2027-01-02");

        assertThat(lines).hasSizeLessThanOrEqualTo(MAX_LINES);
        assertThat(lines).filteredOn(line -> line.startsWith("new: ")).hasSize(1);
        assertThat(lines).filteredOn(line -> line.startsWith("NEW")).hasSize(1);
        assertThat(String.join("\n", lines))
                .containsSubsequence("NEW", "stale read", "to repeat it: ", "known:", "report: ")
                .doesNotContain("lost");
    }

    @Test
    @Tag("nightly")
    void aNightCountsItsExcuses(@TempDir Path folder) throws IOException {
        Path suite =
                Files.writeString(
                        folder.resolve("suite.yaml"),
                        "campaigns: {disks: {run: register, cluster: sim, faults: 'disk:flip', time: 8s, rate: 20, runs: 3}}");

        List<String> lines = ordeal(0, "nightly " + suite + " --date 2027-01-09");

        assertIsShort(lines, "VALID: no violation");
        assertThat(lines)
                .anyMatch(line -> line.matches("Only in the report: .*excused failure.*"))
                .noneMatch(line -> line.contains("excused ("));
    }
}
