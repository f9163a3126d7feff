package dev.ordeal.results.report.requests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.TracedRun;
import dev.ordeal.results.report.files.JUnitReport;
import dev.ordeal.results.report.html.HtmlReport;
import dev.ordeal.results.report.text.BriefReport;
import dev.ordeal.results.report.text.TextReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RequestLanesTest {
    @TempDir private Path folder;

    private RequestLanes lanes(TracedRun run) throws IOException {
        return run.report(folder, "sold twice").requestLanes().orElseThrow();
    }

    /// The operation of each exchange, with `?` for a guess.
    private String links(TracedRun run) throws IOException {
        return run.report(folder, "sold twice").data().traces().all().stream()
                .map(span -> span.operation() + (span.isGuess() ? "?" : ""))
                .collect(Collectors.joining(" "));
    }

    @Test
    void aThreadForEachRequestNeedsNoGuess() throws IOException {
        TracedRun run = new TracedRun(1, 2).withRace(1, 2, "UPDATE 1");
        assertThat(links(run)).isEqualTo("0 0 1 1 0 1");
        assertThat(lanes(run).lines(6))
                .element(3)
                .asString()
                .endsWith("#1 web → db: SELECT event ⇒ sold=2");
    }

    @Test
    void anEventLoopContinuesWhatItReadLastUnlessAnIdSaysOtherwise() throws IOException {
        TracedRun run = new TracedRun(1, 1).withRace(1, 1, "UPDATE 1");
        run.query(61, 70, "web", 1, "INSERT orders 'order-0001'", "INSERT 1");
        assertThat(links(run)).isEqualTo("0 0? 1 1? 0? 1? 0?");
    }

    @Test
    void aJobBelongsToTheOperationThatWroteItsId() throws IOException {
        TracedRun run = new TracedRun(1, 2);
        run.query(30, 40, "web", 1, "INSERT jobs", "id=7");
        run.query(31, 41, "web", 2, "INSERT jobs", "id=8");
        run.query(200, 210, "worker", 3, "UPDATE jobs WHERE id = 7", "UPDATE 1");
        run.query(211, 220, "worker", 3, "COMMIT", "COMMIT");
        run.query(221, 230, "worker", 3, "SELECT jobs LIMIT 8", "no rows");
        assertThat(links(run)).isEqualTo("0 1 0 1 0? 0? -1");
    }

    @Test
    void aRestartedServiceDoesNotContinueTheRequestThatDiedWithIt() throws IOException {
        TracedRun run = new TracedRun(1, 2);
        run.lines.replaceAll(line -> line.replaceFirst("\"answered\":\\d+,", ""));
        run.query(30, 40, "web", 1, "INSERT jobs", "INSERT 1");
        run.query(200, 210, "web", 3, "UPDATE settings", "UPDATE 1");
        assertThat(links(run)).isEqualTo("0 1 0 -1");
    }

    @Test
    void aRaceOutsideTheEvidenceIsNotShown() throws IOException {
        TracedRun run = new TracedRun(1, 2).withRace(1, 2, "UPDATE 1").withEvidenceReading("event");

        assertThat(lanes(run).page().lanes())
                .map(lane -> lane.split(" ", 2)[0])
                .containsExactly("#2", "#3");
    }

    @Test
    void aPublishWithoutConfirmsStandsOutOnlyIfTheBrokerNeverReadIt() throws IOException {
        TracedRun run = new TracedRun(1, 2);
        run.publish(30, 1, true);
        run.publish(40, 2, false);
        assertThat(links(run)).isEqualTo("0 1 0 1");
        assertThat(lanes(run).page().rows())
                .filteredOn(row -> row.text().startsWith("basic.publish"))
                .extracting(row -> row.weight() + " " + row.response())
                .containsExactly(
                        "WRITE (no response expected)",
                        "TOUCH (no response expected) (never received)");
    }

    @Test
    void anOperationWhoseRowTheVerdictQuotesGetsALane() throws IOException {
        TracedRun run = new TracedRun(1, 2).withEvidenceReading("orders");
        RequestLanes lanes = run.report(folder, "left: {id: \"v1\"}").requestLanes().orElseThrow();
        assertThat(lanes.page().lanes()).first().asString().startsWith("#0 buy");
    }

    @Test
    void aWideRowShowsTheColumnsAboutWhichTheRequestsDisagree() throws IOException {
        String rest =
                ", venue = 'the old town hall by the river', capacity = 1200, notes = 'doors open at seven'";
        String update = "UPDATE event SET name = '%s'" + rest + ", closed = %s WHERE id = 7";
        TracedRun run = new TracedRun(1, 2).withFault("hold message", 17, 45);
        run.query(
                12,
                14,
                "web",
                1,
                "SELECT event",
                "name=a" + rest.replace(" = ", "=").replace("'", "") + ", closed=0");
        run.heldQuery(17, 46, 1, update.formatted("b", 0), "UPDATE 1");
        run.query(26, 30, "web", 2, update.formatted("a", 1), "UPDATE 1");

        assertThat(String.join("\n", lanes(run).lines(10)))
                .containsSubsequence(
                        "#0 web → db: SELECT event ⇒ … name=a, closed=0",
                        "#0 sent UPDATE event, which was held back",
                        "#1 web → db: UPDATE event SET name = 'a', closed = 1, … WHERE id = 7",
                        "#0 web → db: UPDATE event SET name = 'b', closed = 0, … WHERE id = 7");
    }

    @Test
    void eachRequestShowsWhatItReadThatTheOtherWrote() throws IOException {
        TracedRun run = new TracedRun(1, 2).withFault("hold message", 17, 45);
        String line =
                "Line_createdAt=2027-01-02 10:00:00, Line_sku=lamp-with-a-long-name, Line_leftToShip=1, Order_leftToShip=5";
        run.query(11, 12, "web", 1, "SELECT order_line WHERE id = 8", "Line_leftToShip=3");
        run.query(13, 14, "web", 1, "SELECT order_line WHERE id = 7", line);
        run.query(15, 16, "web", 1, "SELECT settings", "tax=0");
        run.heldQuery(17, 46, 1, "INSERT parcel (line) VALUES (7)", "INSERT 1");
        run.query(22, 24, "web", 2, "SELECT parcel WHERE line = 7", "no rows");
        run.query(
                26,
                30,
                "web",
                2,
                "UPDATE order_line SET leftToShip = 0, createdAt = '2027-01-02 11:00:00' WHERE id = 7",
                "UPDATE 1");
        RequestLanes lanes = lanes(run);

        assertThat(lanes.conflicts.sentences())
                .containsExactly(
                        "`buy` (#0) read `order_line` with `leftToShip = 1` before the write of `leftToShip = 0` by `buy` (#1) took effect.",
                        "`buy` (#1) searched `parcel` for `line = 7` before the write of such a row by `buy` (#0) took effect.");
        assertThat(lanes.page().rows())
                .filteredOn(row -> row.weight() == CallWeights.Weight.KEY)
                .extracting(RequestLanes.Row::response)
                .containsExactly("… leftToShip=1", "no rows", "UPDATE 1", "INSERT 1");
    }

    @Test
    void aRowIsRecognizedByItsUuid() throws IOException {
        String where = " WHERE id = 'fc4a1d2e-7644-4bf2-8151-e7852799fbf3'";
        TracedRun run = new TracedRun(1, 2).withFault("hold message", 17, 45);
        run.query(12, 14, "web", 1, "SELECT event" + where, "sold=0");
        run.heldQuery(17, 46, 1, "UPDATE event SET sold = 1" + where, "UPDATE 1");
        run.query(22, 24, "web", 2, "SELECT event" + where, "sold=0");
        run.query(26, 30, "web", 2, "UPDATE event SET sold = 1" + where, "UPDATE 1");

        assertThat(lanes(run).conflicts.sentences())
                .containsExactly(
                        "Each request read `event` with `sold = 0` before the write of `sold = 1` by the other took effect.");
    }

    @Test
    void aReadAfterTheOtherWriteIsNoConflict() throws IOException {
        TracedRun run = new TracedRun(1, 2).withFault("hold message", 17, 45);
        run.heldQuery(17, 46, 1, "UPDATE event SET sold = 3 WHERE id = 7", "UPDATE 1");
        run.query(60, 64, "web", 2, "SELECT event WHERE id = 7", "sold=3");

        assertThat(lanes(run).conflicts.all).isEmpty();
    }

    @Test
    void aDamagedFileHasNoLanes() throws IOException {
        TracedRun run = new TracedRun(1, 2).withRace(1, 2, "UPDATE 1");
        run.lines.add("{\"sent\":");
        assertThat(run.report(folder, "sold twice").requestLanes()).isEmpty();
    }

    @Test
    void aCredentialFromTheWireIsInNoReport() throws IOException {
        TracedRun traced = new TracedRun(1, 2);
        traced.query(30, 40, "web", 1, "SELECT users WHERE id = 't0ken-of-the-buyer'", "no rows");
        ReportedRun run = traced.report(folder, "t0ken-of-the-buyer bought twice");
        assertThat(
                        List.of(
                                TextReport.of(run),
                                BriefReport.of(run),
                                HtmlReport.of(run),
                                JUnitReport.of(run)))
                .allMatch(text -> text.contains("*** bought twice") && !text.contains("t0ken"));
    }
}
