package dev.ordeal.lab.scoreboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Titles;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.TriageNotes;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that the first screen of each planted bug says only what its record shows.
final class FirstScreensTest {
    @TempDir Path results;

    @ParameterizedTest
    @ValueSource(strings = {"ack-on-append", "replay-all", "vote-in-memory", "truncate-always"})
    void aSampleIsTrue(String bug) throws IOException {
        eachIsTrue(bug);
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("bugsWithASeed")
    void eachIsTrue(String bug) throws IOException {
        JudgedRun judged = record(bug);
        audit(judged);

        // What clients saw often comes first, and would leave few sentences about commits to test.
        if (judged.judgement().violated().stream().skip(1).anyMatch(Finding::isAboutCommits)) {
            RunDirectory directory = new RunDirectory(directoryOf(judged));
            TriageNotes.NONE.withCheck("commit").write(directory);
            audit(judged.reportedAgain(directory));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "cas-at-propose, 910019, which only one can have replaced",
        "ended-session-goes-on, 903391, and again at index"
    })
    void theEvidenceHasAnUnansweredOperationAndADistantIndex(String bug, long seed, String headline)
            throws IOException {
        JudgedRun judged =
                record(
                        Draw.of(Workload.named("register").orElseThrow(), seed, null, bug)
                                .scenario());
        assertThat(judged.lastLine()).contains(headline);
        assertShowsWhatItsHeadlineNames(
                judged.brief(), Files.readString(directoryOf(judged).resolve("finding.md")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorum-reachable", "replay-all"})
    void theAuditNoticesEachChangedNumberAndAnUntestedClaim(String bug) throws IOException {
        JudgedRun judged = record(bug);
        audit(judged);
        ScreenAudit audit = new ScreenAudit(directoryOf(judged));

        assertThat(audit.falseLines("No fault is needed.\nThe shrunk plan needs 1 fault:"))
                .hasSize(2);
        for (String line :
                judged.brief().lines().filter(line -> !line.startsWith("Evidence")).toList()) {
            Pattern.compile("\\d(?![\\d.])")
                    .matcher(line)
                    .results()
                    .forEach(digit -> {
                        int other = (Integer.parseInt(digit.group()) + 5) % 10;
                        String changed =
                                line.substring(0, digit.start())
                                        + other
                                        + line.substring(digit.end());
                        assertThat(audit.falseLines(changed)).as(changed).isNotEmpty();
                    });
        }
    }

    @Test
    void whatClientsSawComesFirstAndTheChoiceChangesNoBugId() throws IOException {
        Scenario plan = plan("refuses-reads");
        Judgement judgement = Executor.of(plan).run(plan).judgement();

        assertThat(judgement.violated())
                .extracting(Finding::check)
                .containsExactly("progress", "invariants");
        assertThat(BugId.first(plan, judgement)).map(BugId::check).contains("invariants");
    }

    @Test
    void eachRuleOfTheObserversHasATitle() throws IOException {
        Pattern rule = Pattern.compile("broken\\(\\s*\"([a-z][^\"]+)\",");
        List<String> titles = new ArrayList<>();
        try (Stream<Path> sources = Files.list(Path.of("src/main/java/dev/ordeal/lab/raft/sim"))) {
            for (Path source : sources.toList()) {
                rule.matcher(Files.readString(source))
                        .results()
                        .forEach(name -> titles.add(Titles.of("invariants", name.group(1))));
            }
        }
        assertThat(titles).isNotEmpty().noneMatch(title -> title.startsWith("the rule "));
    }

    /// The others violate no check, and so have no first screen: they only show in the statistics of many runs.
    static Stream<String> bugsWithASeed() throws IOException {
        return Scoreboard.read(PlantedBugsTest.SCOREBOARD).rows().stream()
                .filter(row -> row.seed() != null)
                .map(Row::bug);
    }

    private static Scenario plan(String bug) throws IOException {
        long seed = PlantedBugsTest.seedOf(bug);
        return Draw.of(SimulatedHunt.workload(seed), seed, null, bug).scenario();
    }

    private JudgedRun record(String bug) throws IOException {
        return record(plan(bug));
    }

    private JudgedRun record(Scenario plan) {
        return Executor.of(plan)
                .record(Session.begin(plan, results, SessionOptions.DEFAULT.ofSearch().unlisted()));
    }

    private static Path directoryOf(JudgedRun judged) {
        return Objects.requireNonNull(Objects.requireNonNull(judged.report()).getParent());
    }

    private static void audit(JudgedRun judged) throws IOException {
        Path directory = directoryOf(judged);
        ScreenAudit audit = new ScreenAudit(directory);
        assertThat(audit.falseLines(judged.brief())).as("false in%n%s", judged.brief()).isEmpty();
        assertThat(audit.falseLinesOfMarkdown()).as("false in finding.md").isEmpty();

        assertShowsWhatItsHeadlineNames(
                judged.brief(), Files.readString(directory.resolve("finding.md")));

        // The page and finding.md have the headline and the faults of the terminal.
        List<String> screen = judged.brief().lines().toList();
        assertThat(judged.lastLine()).isEqualTo(screen.getFirst());
        List<String> causes =
                screen.stream()
                        .skip(1)
                        .takeWhile(line -> line.startsWith("  "))
                        .map(FirstScreensTest::letters)
                        .toList();
        String headline = letters(screen.getFirst().replace("VIOLATED", ""));
        assertThat(letters(Files.readString(directory.resolve("finding.md"))))
                .contains("Seen" + headline)
                .contains(causes);
        String page = Files.readString(directory.resolve("report.html"));
        assertThat(letters(element(page, "sentence").replaceAll("&#?\\w+;", "")))
                .isEqualTo(headline);
        assertThat(
                        letters(
                                RawRun.JSON
                                        .readTree(element(page, "data"))
                                        .findPath("cause")
                                        .toString()))
                .contains(causes);
    }

    /// Observers also name indexes that no node has applied, so only `commit` has a row for each.
    private static void assertShowsWhatItsHeadlineNames(String screen, String markdown) {
        String headline = screen.lines().findFirst().orElseThrow();
        for (String process : matches("process \\d+", headline)) {
            assertThat(screen).contains("  " + process + " on n");
            assertThat(markdown).contains("| `" + process + "` |");
        }
        for (String node : matches("\\bn\\d+\\b", headline)) {
            assertThat(List.of(screen, markdown))
                    .allSatisfy(text ->
                            assertThat(text).containsPattern(" s +" + node + "( during #\\d+)?: "));
        }
        if (screen.contains("Evidence (commit)")) {
            for (String index : matches("(?<=index )[1-9]\\d*", headline)) {
                assertThat(screen).contains("\n  " + index + " ");
                assertThat(markdown).containsPattern("\n\\| `" + index + "\\b");
            }
        }
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(MatchResult::group).toList();
    }

    private static String element(String page, String id) {
        int start = page.indexOf('>', page.indexOf(" id=\"" + id + "\"")) + 1;
        return page.substring(start, page.indexOf("</", start));
    }

    /// Each format escapes punctuation in its own way.
    private static String letters(String text) {
        return text.replaceAll("[^A-Za-z0-9]", "");
    }
}
