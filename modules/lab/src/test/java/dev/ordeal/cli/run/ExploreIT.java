package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.results.record.Folders;
import dev.ordeal.search.guided.ExploredStore;
import dev.ordeal.virtual.kernel.Requirements;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `ordeal explore`, as a user types it.
@Timeout(600)
final class ExploreIT {
    private static final String CORRECT = "settings: {SAVE: [rename]}";
    private static final String WITH_BUG = "settings: {SAVE: [rename, in-place]}";

    private final StringWriter out = new StringWriter();
    @TempDir private Path directory;

    @BeforeEach
    void onLinux() {
        Requirements.whyNot().ifPresent(Assumptions::abort);
    }

    private void ordeal(int exitCode, String command) {
        PrintWriter writer = new PrintWriter(out, true);
        String[] words =
                Stream.of((command + " --results DIR/results").split("(?<!\\\\) ", -1))
                        .map(word -> word.replace("\\ ", " ").replace("DIR", directory.toString()))
                        .toArray(String[]::new);
        assertThat(
                        VerboseOption.showingLists(Main.commandLine())
                                .setOut(writer)
                                .setErr(writer)
                                .execute(words))
                .as("%s", out)
                .isEqualTo(exitCode);
    }

    private void explore(int exitCode, String options) {
        ordeal(exitCode, "explore register --system DIR/ordeal.yaml --rate 20 --seed 1 " + options);
    }

    @Test
    void findsShrinksAndExplainsABugAndThenTestsItsFix() throws IOException {
        ExploredStore.in(directory, WITH_BUG);
        // On a busy machine, the default time is up before the search gets to the cause.
        explore(1, "--tries 200 --shrink 10m");
        Path run = directory.resolve("results/latest").toRealPath();

        assertThat(out.toString()).contains("to keep it as a regression test: ");
        assertThat(run.resolve("report.html")).content().contains("It became ");
        assertThat(Plans.read(run.resolve("plan.json")).plan().strikes()).hasSizeBetween(1, 3);
        ordeal(1, "replay " + run.resolve("plan.json"));
        assertThat(directory.resolve("results/latest/history.jsonl"))
                .hasSameBinaryContentAs(run.resolve("history.jsonl"));

        ExploredStore.in(directory, "environment: {SAVE: rename}");
        String index = out.toString().replaceFirst("(?s).*VIOLATED: try (\\d+).*", "$1");
        Path wholePlan =
                Folders.list(directory.resolve("results/searches"))
                        .getFirst()
                        .resolve("try-" + index + ".plan.json");
        explore(0, "--tries 12 --around " + wholePlan);
    }

    @Test
    void aResumedSearchMakesTheTriesOfAnUnbrokenOne() throws IOException {
        ExploredStore.in(directory, CORRECT);
        explore(0, "--tries 24");
        Path journal =
                Folders.list(directory.resolve("results/searches"))
                        .getFirst()
                        .resolve("tries.jsonl");
        String unbroken = Files.readString(journal);
        Files.writeString(journal, unbroken.substring(0, unbroken.length() * 2 / 3));

        explore(0, "--tries 24 --resume");

        assertThat(journal).hasContent(unbroken);
        assertThat(unbroken).contains("a crash after \\\"write new\\\" of an append");
        assertThat(out.toString())
                .contains("Reached: a node called fsync", "VALID: no violation in 24 tries");
        assertThat(directory.resolve("results/runs")).doesNotExist();
    }

    @Test
    void aSystemThatNeedsQuickDisksIsUndecidedAndFailsNoTry() throws IOException {
        ExploredStore.in(directory, CORRECT);
        Path client = directory.resolve("client.py");
        Files.writeString(
                client,
                Files.readString(client)
                        .replace(
                                "connection.connect(",
                                "connection.settimeout(0.02); connection.connect("));
        explore(2, "--tries 14 --time 2s --faults pause --start-timeout 2s");
        assertThat(out.toString())
                .contains(
                        "it answered nothing with the drawn latencies",
                        "too few operations succeeded")
                .doesNotContain("aborted");
    }

    private void beforeListening(String code) throws IOException {
        Path store = directory.resolve("store.py");
        Files.writeString(
                store, Files.readString(store).replace("listener = ", code + "\nlistener = "));
    }

    /// No time passes between two lines of a program, so only a strike at the line itself shows this bug. Sixty others come first.
    @Test
    @Tag("benchmark")
    void aBugThatNeedsAPauseAtARareLineIsFound() throws IOException {
        ExploredStore.in(directory, CORRECT);
        beforeListening(
                """
                import itertools, time
                saves, has_restarted, save_file = itertools.count(), bool(values), save
                def save():
                    count = next(saves)
                    if count == 0:
                        for first, second in itertools.product("ghijkl", "mnopqrstuv"):
                            os.write(2, f"usual line {first}{second}\\n".encode())
                    if count == 20 and has_restarted:
                        began = time.monotonic()
                        os.write(2, b"rebuilds its index\\n")
                        if time.monotonic() - began > 0.3:
                            values.clear()
                    save_file()
                """);

        explore(1, "--tries 80 --faults kill,pause --shrink 0s");

        assertThat(Plans.read(directory.resolve("results/latest/plan.json")).strikes())
                .anyMatch(strike ->
                        strike.trigger() != null
                                && strike.trigger().event().equals("log rebuilds its index"));
    }

    /// The nodes of the store do not replicate.
    @Test
    void aViolationWithAnotherNumberOfNodesIsAFinding() throws IOException {
        Path system = ExploredStore.in(directory, CORRECT);
        Files.writeString(
                system,
                Files.readString(system)
                        .replace("nodes: 1", "nodes: 2")
                        .replace("\"{data}\"", "\"{data}\", \"{peers:{id}}\""));
        beforeListening("if 'n2' not in sys.argv[3]: print('panic: alone', flush=True)");

        explore(1, "--tries 30 --faults none --shrink 0s --ignore linearizable\\ register");

        assertThat(out.toString()).containsPattern("VIOLATED: try \\d+: .*panic: alone");
    }

    @Test
    void aNodeThatSpinsMakesTheSearchUndecided() throws IOException {
        ExploredStore.in(directory, CORRECT);
        beforeListening("import itertools; sum(itertools.count())");

        explore(2, "--tries 1");

        assertThat(out.toString()).contains("a node may be spinning", "try-0.plan.json");
    }

    @Test
    void aKnownBugHidesNoOther() throws IOException {
        ExploredStore.in(directory, CORRECT);
        beforeListening("print('panic: known', flush=True)");
        explore(1, "--tries 1");
        String options =
                "--tries 8 --faults kill --known "
                        + out.toString().replaceFirst("(?s).*\nbug (\\w+): .*", "$1");

        explore(0, options);
        assertThat(out.toString()).contains("VALID: no new violation");

        beforeListening("print('panic: another', flush=True)");
        explore(1, options);
        assertThat(out.toString()).containsPattern("\nbug \\w+: .*panic: another");
    }

    @Test
    void shardsAreMerged() throws IOException {
        ExploredStore.in(directory, CORRECT);
        explore(0, "--tries 8 --shard 1/2");
        ordeal(2, "merge");
        explore(0, "--tries 8 --shard 2/2");
        out.getBuffer().setLength(0);
        ordeal(0, "merge");

        assertThat(out.toString())
                .containsOnlyOnce("Tries: ")
                .contains("-merged-2/index.html", "VALID: no violation in 16 tries");
    }

    @Test
    void aNightReportsAFindingWithItsPlan() throws IOException {
        Path system = ExploredStore.in(directory, "settings: {SAVE: [in-place]}");
        Files.writeString(
                directory.resolve("suite.yaml"),
                "budget: 8m\nkeep: {per_bug: 3}\ncampaigns: {search: {explore: register, system: %s, rate: 20, faults: power, runs: 15, shrink: 20s}}\n"
                        .formatted(system));

        ordeal(1, "nightly DIR/suite.yaml --date 2027-01-01");

        ordeal(1, "replay " + Plans.in(directory.resolve("results/plans")).getFirst());
        assertThat(Folders.list(directory.resolve("results/searches")).getFirst())
                .isDirectoryContaining("glob:**.html")
                .isDirectoryNotContaining("glob:**/tries.jsonl");
    }

    @Test
    void theBenchmarkHasItsRows() throws IOException {
        ExploredStore.in(directory, CORRECT);

        ordeal(0, "bench virtual register --system DIR/ordeal.yaml --time 1s --runs 2");

        assertThat(out.toString())
                .containsPattern("a try without a record +2 +\\d+\\.\\d\\d +\\d+ %");
    }

    @Test
    void theBenchmarkDividesTheCpuOfTries() throws IOException {
        ExploredStore.in(directory, CORRECT);

        ordeal(0, "bench virtual register --system DIR/ordeal.yaml --tries 3");

        assertThat(out.toString())
                .contains("starts", "idle threads", "supervisor")
                .containsPattern("surveys +1 +\\d+\\.\\d( +\\d+ %){5}")
                .containsPattern("other tries +2 +\\d+\\.\\d( +\\d+ %){5}");
    }

    @Test
    void aNightKeepsTheSurveysUntilTheProgramChanges() throws IOException {
        Path system = ExploredStore.in(directory, CORRECT);
        Files.writeString(
                directory.resolve("suite.yaml"),
                "budget: 8m\ncampaigns: {search: {explore: register, system: %s, rate: 20, faults: kill, runs: 7}}\n"
                        .formatted(system));
        String kept = "the measurements of the last search still hold";

        ordeal(0, "nightly DIR/suite.yaml --date 2027-01-01");
        assertThat(out.toString()).doesNotContain(kept);
        ordeal(0, "nightly DIR/suite.yaml --date 2027-01-02");
        beforeListening("changed = True");
        ordeal(0, "nightly DIR/suite.yaml --date 2027-01-03");

        assertThat(out.toString()).containsOnlyOnce(kept);
    }

    @Test
    void aBareSearchKeepsTheDescriptionThatItReadFirst() throws Exception {
        Path description =
                ExploredStore.in(
                        directory,
                        CORRECT + "\nchecks: {typo: [sh, -c, \"echo 'nodes: [' > ordeal.yaml\"]}");

        Process search =
                NewJvm.start(
                        directory,
                        Map.of(),
                        List.of("explore --rate 20 --seed 1 --tries 14".split(" ")));

        assertThat(NewJvm.outputOf(search))
                .contains("VALID: no violation in 14 tries")
                .endsWith("exit code 0");
        assertThat(description).hasContent("nodes: [");
    }
}
