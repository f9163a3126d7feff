package dev.ordeal.results.report.requests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.record.TestedCause;
import dev.ordeal.results.record.TestedCause.Change;
import dev.ordeal.results.record.TestedCause.Experiment;
import dev.ordeal.results.record.TestedCause.Point;
import dev.ordeal.results.record.TriageNotes;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.TracedRun;
import dev.ordeal.results.report.files.Markdown;
import dev.ordeal.results.report.text.BriefReport;
import dev.ordeal.results.report.text.TextReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// From the rows of a violation to the statements that wrote them, and what a report then claims.
public final class DamageTest {
    public static final String ROW = "{\"event\":\"concert-1\",\"seat\":3}";

    @TempDir private Path folder;

    public static TestedCause tested(String check, int failedWithoutFault) {
        return new TestedCause(
                check,
                List.of(0, 1),
                List.of(
                        new Experiment(Change.NONE, 2, 0),
                        new Experiment(
                                Change.WITHOUT_FAULT, failedWithoutFault, 1 - failedWithoutFault),
                        new Experiment(Change.WITHOUT_SECOND_REQUEST, 0, 1),
                        new Experiment(Change.FAULT_BEFORE_WINDOW, 0, 1),
                        new Experiment(Change.FAULT_AFTER_WINDOW, 0, 4)),
                new TestedCause.Window(
                        List.of("web"),
                        new Point("call SELECT seats", 1),
                        new Point("call INSERT seats", 1),
                        0),
                "");
    }

    private ReportedRun report(TracedRun run) throws IOException {
        return run.withRowIn("seats", ROW).report(folder, "seats: the query found 1 row: " + ROW);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    4 | INSERT INTO "o" ("note", "event", "seat") VALUES ('a, (b', 'concert-1'::text, 3)
                    4 | insert into `o` (`seat`, `event`) values (1, 'x'), (3, 'concert-1') on duplicate key update a = 1
                    4 | UPDATE "o" SET "seat" = 3 WHERE "o"."event" = 'concert-1'
                    4 | insert orders {"event":"concert-1","seat":3}
                    2 | INSERT INTO o (event, seat, price) VALUES ('concert-1', 4, 3)
                    1 | LPUSH jobs concert-1
                    0 | UPDATE o SET price = 3, seat = 30 WHERE event = 'concert-10'
                    0 | LPUSH jobs concert-1-2
                    """)
    void aShortValueCountsOnlyInItsColumn(int agreement, String statement) throws IOException {
        assertThat(RowValues.of(StoredJson.JSON.readTree(ROW)).agreement(statement))
                .isEqualTo(agreement);
    }

    @Test
    void withoutExperimentsItShowsTheWritersAndTheirFaultAndClaimsNothing() throws IOException {
        ReportedRun run =
                report(TracedRun.ofSeatSoldTwice("concert-1").withFault("pause one", 120, 150));

        assertThat(BriefReport.of(run))
                .containsSubsequence(
                        "No cause was tested.",
                        "Of the run's 2 faults, 1 was in force during these calls:",
                        "#0 web → db: SELECT seats",
                        "#0 sent INSERT seats, which was held back for 28.0 ms",
                        "#1 web → db: SELECT seats",
                        "#1 web → db: INSERT seats",
                        "#0 web → db: INSERT seats",
                        "held back until here")
                .startsWith(
                        """
                        VIOLATED: seats: the query found 1 row
                            event      seat
                            concert-1  3
                        """)
                .doesNotContain("It fails if", "paused");
        assertThat(TextReport.of(run)).doesNotContain("process 1260");
    }

    @Test
    void aTestedCauseHasItsWindowAndItsCounts() throws IOException {
        tested("seats", 0).write(new RunDirectory(folder));

        assertThat(BriefReport.of(report(TracedRun.ofSeatSoldTwice("concert-1"))))
                .containsSubsequence(
                        "It fails if a second `buy` runs after `SELECT seats` and before `INSERT seats` of the first. At the call just before and the 4 calls just after, it does not.",
                        "unchanged 2 of 2; without the fault 0 of 1",
                        "the window opens after this",
                        "the window closes with this");
    }

    @Test
    void aFaultThatWasNotMovedIsBlamedOnlyAtItsOwnEvent() throws IOException {
        new TestedCause(
                        "seats",
                        List.of(0),
                        List.of(
                                new Experiment(Change.NONE, 1, 0),
                                new Experiment(Change.WITHOUT_FAULT, 0, 1)),
                        null,
                        "the time ran out")
                .write(new RunDirectory(folder));
        TracedRun run = new TracedRun(1, 2).withFault("kill one after \\\"call COMMIT\\\"", 30, 31);

        assertThat(BriefReport.of(report(run)))
                .contains("It fails if web is killed after `COMMIT` of `buy`. Without that fault");
    }

    @Test
    void experimentsAboutAnotherCheckOrThatFailWithoutTheFaultProveNothing() throws IOException {
        for (TestedCause tested : List.of(tested("payments", 0), tested("seats", 1))) {
            tested.write(new RunDirectory(folder));
            assertThat(BriefReport.of(report(TracedRun.ofSeatSoldTwice("concert-1"))))
                    .doesNotContain("It fails if");
        }
        Files.writeString(folder.resolve("cause.json"), "{\"check\":");
        assertThat(BriefReport.of(report(TracedRun.ofSeatSoldTwice("concert-1"))))
                .contains("No cause was tested.");
    }

    @Test
    void theRecordOfATriageBeginsWithItsCheck() throws IOException {
        TracedRun run = TracedRun.ofSeatSoldTwice("concert-1").alsoViolating("payments");
        assertThat(BriefReport.of(report(run))).startsWith("VIOLATED: seats");

        TriageNotes.NONE.withCheck("payments").write(new RunDirectory(folder));
        assertThat(BriefReport.of(run.report(folder, "seats")))
                .startsWith("VIOLATED: payments")
                .contains("Also violated: seats");
    }

    @Test
    void theFileForABugTrackerHasTheCallsButNoSecretAndNoMarkup() throws IOException {
        tested("seats", 0).write(new RunDirectory(folder));
        TracedRun run = TracedRun.ofSeatSoldTwice("concert-1");
        run.lines.replaceAll(
                line -> line.replace("POST /orders", "POST /orders?t=t0ken-of-the-buyer"));
        run.withRowIn(
                        "seats",
                        "{\"event\":\"concert-1\",\"seat\":3,\"by\":\"<img> | `x`\",\"password\":\"hunter-22\"}")
                .report(folder, "see <b>@maintainer");

        assertThat(new RunDirectory(folder).bugReport())
                .content()
                .startsWith("# box office: seats: the query found 1 row")
                .contains(
                        "**Expected:** no rows",
                        "| `concert-1` | `3` | `` <img> \\| `x` `` | `***` |",
                        "It fails if a second `buy` runs after `SELECT seats`",
                        "- Ordeal: ")
                .doesNotContain("t0ken", "hunter-22");
        assertThat(new RunDirectory(folder).findingCard())
                .content()
                .doesNotContain("t0ken", "hunter-22");
        assertThat(Markdown.text("<b>[a](b) @maintainer #12 www.example.org"))
                .isEqualTo("\\<b\\>\\[a\\](b) `@maintainer` `#12` `www.example.org`");
    }

    @ParameterizedTest
    @CsvSource({"5, false", "100, true"})
    void locksAreBlamedOnlyOnAFaultSinceTheLastSuccess(long faultMillis, boolean isBlamed)
            throws IOException {
        ReportedRun run =
                new TracedRun(1, 2)
                        .withRace(1, 2, "UPDATE 1")
                        .withFault("power silent", faultMillis, faultMillis + 1)
                        .withStuckPurchase()
                        .report(folder, "no answer");

        assertThat(BriefReport.of(run)).contains("no `buy` succeeded");
        assertThat(BriefReport.of(run).contains("keeps its locks")).isEqualTo(isBlamed);
    }
}
