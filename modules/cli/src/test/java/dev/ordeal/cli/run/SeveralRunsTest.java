package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.results.report.files.RunSummary;
import dev.ordeal.results.site.Run;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `ordeal run --seeds`, with simulated nodes.
@Tag("landing")
final class SeveralRunsTest {
    private static final String RUN =
            "run register --system primary-backup --cluster sim --time 2s";

    /// These seeds are undecided, violated, undecided and violated.
    private static final String STALE =
            RUN + " --rate 400 --keys 1 --bug backup-reads --faults partition:leader --seeds 8..11";

    /// In two seconds only some of the kinds have a turn: in 3, 4 and 5 together all, in 5 and 6 only kills.
    private static final String MANY_FAULTS =
            RUN + " --rate 100 --faults partition,kill,pause,clock";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir Path results;

    private int ordeal(String line) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute((line + " --results " + results).split(" "));
    }

    private String last() {
        return out.toString().lines().reduce((a, b) -> b).orElse("");
    }

    /// The lines of the table, without the names of folders, which contain times.
    private List<String> table() {
        return out.toString()
                .lines()
                .filter(line -> line.matches(" *\\d+  \\d{8}-.*"))
                .map(line -> line.replaceAll("\\d{8}-\\S+ +", ""))
                .toList();
    }

    @Test
    void eachSeedHasItsRecordAndItsLine() throws IOException {
        assertThat(ordeal(RUN + " --seeds 7..9")).as(out + "\n" + err).isZero();
        assertThat(out.toString()).containsOnlyOnce("testing primary-backup\n");
        assertThat(table())
                .satisfiesExactly(
                        line -> assertThat(line).matches(" *7  valid .*"),
                        line -> assertThat(line).matches(" *8  valid .*"),
                        line -> assertThat(line).matches(" *9  valid .*"));
        assertThat(last()).isEqualTo("VALID: 3 valid, 0 violated, 0 undecided, 0 not run");
        try (Stream<Path> runs = Files.list(results.resolve("runs"))) {
            assertThat(runs).hasSize(3).allMatch(run -> Files.exists(run.resolve("report.html")));
        }
    }

    @Test
    void silentRunsAreJudgedOverAllSeeds() {
        assertThat(verdictOf("valid", "valid", "silent")).isEqualTo(ExitCode.VALID);
        assertThat(out.toString()).contains("1 of 3 runs got too few answers");
        assertThat(verdictOf("valid", "silent")).isEqualTo(ExitCode.UNDECIDED);
        assertThat(verdictOf("valid", "valid", "undecided")).isEqualTo(ExitCode.UNDECIDED);
    }

    @Test
    void anExpectationMustBeMetInOneRunOfASeries() {
        Run missed = run("valid", Map.of("a retry", false), List.of());
        Run met = run("valid", Map.of("a retry", true), List.of());

        assertThat(verdictOf(List.of(missed, met))).isEqualTo(ExitCode.VALID);
        assertThat(verdictOf(List.of(missed, missed))).isEqualTo(ExitCode.UNDECIDED);
        assertThat(last()).endsWith("expected, but not seen in any run: a retry");
    }

    @Test
    void aSeriesQuotesEachKindOfExcuseOnce() {
        String full = "excused (its disk failed): n%s ended by itself: no space (at 0.%1$s s)";

        verdictOf(
                List.of(
                        run("valid", Map.of(), List.of(full.formatted(1) + ", and 2 more like it")),
                        run(
                                "valid",
                                Map.of(),
                                List.of(
                                        full.formatted(2),
                                        "excused (allowed): n1 wrote to its log: FATAL"))));

        assertThat(out.toString())
                .containsOnlyOnce("its disk failed")
                .contains("note: seed 1, excused (allowed)");
    }

    private ExitCode verdictOf(String... verdicts) {
        return verdictOf(
                Stream.of(verdicts).map(verdict -> run(verdict, Map.of(), List.of())).toList());
    }

    private ExitCode verdictOf(List<Run> runs) {
        return SeveralResults.print(
                List.of(new SeveralResults(runs.size(), runs, null, List.of())),
                new PrintWriter(out, true));
    }

    private static Run run(String verdict, Map<String, Boolean> expected, List<String> excuses) {
        boolean isSilent = verdict.equals("silent");
        var figures =
                new RunSummary.Measured(
                        9, 9, 0, 1, null, null, null, 0, Map.of(), Map.of(), Map.of(), expected,
                        isSilent, Map.of(), Map.of());
        return new Run(
                "run",
                new RunSummary(
                        "",
                        "store",
                        "register",
                        "virtual",
                        3,
                        List.of(),
                        1,
                        null,
                        isSilent ? "undecided" : verdict,
                        "",
                        List.of(),
                        List.of(),
                        excuses,
                        Map.of(),
                        figures));
    }

    @Test
    void endsAtTheFirstViolationUnlessItKeepsGoing() throws IOException {
        assertThat(ordeal(STALE)).as(out + "\n" + err).isOne();
        assertThat(out.toString())
                .contains("3 not run: a run is violated, and --keep-going is not set");
        assertThat(last()).isEqualTo("VIOLATED: 0 valid, 1 violated, 0 undecided, 3 not run");
        String repeat = line("ordeal run .* --seed 8");
        assertThat(repeat).doesNotContain("--seeds");

        assertThat(ordeal(STALE + " --keep-going --json")).isOne();
        List<String> lines = out.toString().lines().toList();
        assertThat(lines).hasSize(4);
        for (int i = 0; i < 4; i++) {
            JsonNode summary = new ObjectMapper().readTree(lines.get(i)).path("summary");
            assertThat(summary.path("seed").asInt()).isEqualTo(8 + i);
        }
        assertThat(err.toString()).contains("VIOLATED: ", ", 0 not run");
    }

    @Test
    void aSearchAsksForEachKindOfFaultOnce() throws IOException {
        assertThat(ordeal(MANY_FAULTS + " --seed 5")).isZero();
        assertThat(out.toString()).contains("the run starts over");
        assertThat(Files.readString(results.resolve("latest/report.html")))
                .containsPattern(
                        "The run took [\\d.]+ s, not 2 s: [^<]*the planned load tested too little, so Ordeal added \\d+ s");
        assertThat(ordeal("replay " + results.resolve("latest"))).isZero();
        assertThat(out.toString()).contains("the replay is the same as the recorded run");

        assertThat(ordeal(MANY_FAULTS + " --seeds 3..5")).as(out.toString()).isZero();
        assertThat(table()).hasSize(3).allMatch(line -> line.contains(" 0"));
        assertThat(line("all 3 .*")).contains("clock 2, kill 6, partition 1, pause 1");
        assertThat(last()).isEqualTo("VALID: 3 valid, 0 violated, 0 undecided, 0 not run");
        // The record of each run keeps its verdict.
        ordeal("check " + results.resolve("latest"));
        assertThat(last()).startsWith("VALID");
    }

    @Test
    void aSearchWithoutAKindOfFaultIsUndecided() {
        String missing =
                "faults that never took effect while clients were active: clock, partition, pause";
        String end = "UNDECIDED: 2 valid, 0 violated, 0 undecided, 0 not run; " + missing;
        assertThat(ordeal(MANY_FAULTS + " --seeds 5..6")).isEqualTo(2);
        assertThat(line("all 2 .*")).contains("pause 0", missing);
        assertThat(last()).isEqualTo(end);

        // What a shard lacks, another one may have.
        assertThat(ordeal(MANY_FAULTS + " --seeds 5..6 --shard 1/2")).isZero();
        assertThat(ordeal(MANY_FAULTS + " --seeds 5..6 --shard 2/2")).isZero();
        assertThat(ordeal("merge")).isEqualTo(2);
        assertThat(last()).isEqualTo(end);
    }

    private String line(String pattern) {
        Pattern wanted = Pattern.compile(pattern);
        return out.toString()
                .lines()
                .filter(wanted.asPredicate())
                .findFirst()
                .orElseThrow(() -> new AssertionError(out.toString()));
    }

    @Test
    void mergedShardsGiveTheTableOfOneProcess() {
        int code = ordeal(STALE + " --keep-going");
        List<String> whole = table();
        String sum = last();
        assertThat(whole).hasSize(4);
        for (int shard = 3; shard >= 1; shard--) {
            ordeal(STALE + " --keep-going --shard " + shard + "/3");
        }
        assertThat(ordeal("merge")).isEqualTo(code);
        assertThat(table()).isEqualTo(whole);
        assertThat(last()).isEqualTo(sum);
    }

    @Test
    void aFaultThatTheClusterLacksIsAWrongArgumentAsWithOneSeed() {
        for (String cluster : List.of("process", "sim")) {
            assertThat(
                            ordeal(
                                    "run register --system primary-backup --faults network:late --seeds 1..3 --cluster "
                                            + cluster))
                    .isEqualTo(254);
            assertThat(err.toString())
                    .contains("cannot inject network late: ", "--cluster virtual");
        }
    }

    /// A machine that cannot inject a fault says so, and its runs are neither valid nor forgotten.
    @Test
    void faultsThatAMachineCannotInjectAreNotRun() {
        String why = "2 not run: the process cluster cannot inject network reorder: ";
        String reorder =
                "run register --system primary-backup --faults network:reorder --seeds 1..4";
        assertThat(ordeal(reorder + " --shard 1/2")).isEqualTo(255);
        assertThat(out.toString()).contains(why);
        assertThat(results.resolve("runs")).isEmptyDirectory();
        ordeal(reorder + " --shard 1/2 --json");
        assertThat(out.toString())
                .startsWith(
                        "{\"notRun\":2,\"whyNotRun\":\"the process cluster cannot inject network reorder");
        assertThat(ordeal("merge")).isEqualTo(255);
        assertThat(out.toString())
                .contains(why, "FAILED: 0 valid, 0 violated, 0 undecided, 2 not run")
                .contains("FAILED: shard 2 of 2 is missing");
    }

    @Test
    void theCommandThatRepeatsARunNamesAnOptionForEachValue() {
        ordeal(RUN + " --seed 1 --allow one --allow two");
        assertThat(out.toString()).contains(" --allow one --allow two ");
    }

    @Test
    void aWrongOptionLeavesNoFolder() {
        for (String wrong : List.of(" --ignore nosuch", " --allow /(/")) {
            assertThat(ordeal(RUN + wrong)).isEqualTo(254);
            assertThat(results).isEmptyDirectory();
        }
    }

    @Test
    void aNamedVariantHasToCountInSomeRun() {
        assertThat(ordeal(RUN + " --nodes 2 --faults kill:one,kill:minority --seeds 1..4"))
                .isEqualTo(2);
        assertThat(last())
                .endsWith("faults that never took effect while clients were active: kill:minority");
    }
}
