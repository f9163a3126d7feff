package dev.ordeal.results.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.record.RecordedMessage;
import dev.ordeal.results.record.RelevantLogLines;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.record.TriageNotes;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.SampleRun;
import dev.ordeal.results.report.TinyRun;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.rows.TimelineRowsTest;
import dev.ordeal.results.report.text.BriefReport;
import dev.ordeal.results.report.text.TextReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Times are in milliseconds.
final class CauseTest {
    private static final long MILLI = 1_000_000;

    @TempDir private Path folder;
    private final SortedMap<Long, String> history = new TreeMap<>();
    private final SortedMap<Long, String> messages = new TreeMap<>();

    @SuppressWarnings("AnnotateFormatMethod") // Its annotation would be a dependency of its own.
    private void event(long at, String fields, @Nullable Object... values) {
        history.put(
                at,
                ("{'time':" + at * MILLI + "," + fields.formatted(values) + "}")
                        .replace('\'', '"'));
    }

    /// @param end the fields of its completion
    private void operation(
            long from, long to, String node, String f, @Nullable Integer value, String end) {
        event(
                from,
                "'process':%s,'type':'invoke','f':'%s','key':'k','value':%s,'node':'%s'",
                from,
                f,
                value,
                node);
        event(to, "'process':%s,'f':'%s','key':'k',%s", from, f, end);
    }

    private void write(long from, long to, String node, int value) {
        operation(from, to, node, "write", value, "'type':'ok'");
    }

    private void read(long from, long to, String node, @Nullable Integer value) {
        operation(from, to, node, "read", null, "'type':'ok','value':" + value);
    }

    private void strike(long at, String kind, String node) {
        strike(at, kind, "one", node);
    }

    private void strike(long at, String kind, String variant, String node) {
        String fields =
                "'process':'nemesis','type':'info','f':'%s','value':{'strike':%s,'phase':'%s','fault':'%s %s','nodes':['%s']}";
        event(at, fields, kind, at, "strike", kind, variant, node);
        event(at + 1, fields, kind, at, "heal", kind, variant, node);
    }

    private void message(long at, String from, int fromPort, String to, int toPort, String text)
            throws IOException {
        Files.createDirectories(folder.resolve("nodes/" + from));
        messages.put(
                at,
                StoredJson.JSON.writeValueAsString(
                        new RecordedMessage(
                                at * MILLI,
                                at * MILLI,
                                from,
                                fromPort,
                                to,
                                toPort,
                                1,
                                null,
                                text)));
    }

    private void call(
            long at, long answered, int port, String service, String request, String response)
            throws IOException {
        message(at, "api", port, service, 1, request);
        message(answered, service, 1, "api", port, response);
    }

    private void log(long at, String node, String... lines) throws IOException {
        TimelineRowsTest.log(
                folder,
                node,
                at * MILLI - SampleRun.facts(SampleRun.Shape.small()).originNanos(),
                List.of(lines));
    }

    private String brief(String kind, Integer... evidence) throws IOException {
        RunDirectory run = new RunDirectory(folder);
        Files.createDirectories(run.nodes());
        Files.write(run.messages(), messages.values());
        RunFacts facts =
                new RunFacts(
                        "register",
                        "s",
                        "virtual",
                        3,
                        3,
                        1,
                        1_000 * MILLI,
                        1_000 * MILLI,
                        1,
                        List.of(),
                        1,
                        null,
                        true,
                        false,
                        List.of(),
                        0,
                        "2026-03-01T01:00:00Z",
                        "run",
                        List.of());
        History recorded = TinyRun.history(folder, String.join("\n", history.values()) + "\n");
        Judgement judgement =
                new Judgement(
                        List.of(
                                new Finding(
                                        "assumptions",
                                        new Verdict.Undecided("the run proves nothing: run longer"),
                                        Map.of()),
                                new Finding(
                                        "linearizable register",
                                        new Verdict.Violated(
                                                kind,
                                                List.of(
                                                        new Evidence(
                                                                kind, kind, List.of(evidence)))),
                                        Map.of())));
        ReportedRun reported = ReportedRun.in(run, facts, recorded, List.of(), judgement);

        assertThat(Findings.evidence(reported.judgement().violated().getFirst()).getFirst().kind())
                .as("what the id of the bug is made of")
                .isEqualTo(kind);
        assertThat(
                        BriefReport.of(
                                ReportedRun.in(
                                        run, facts, recorded, List.of(), reported.judgement())))
                .as("reported again")
                .isEqualTo(BriefReport.of(reported));
        assertThat(TextReport.of(reported)).doesNotContain("proves nothing", "run longer");
        assertThat(BriefReport.of(reported).lines())
                .hasSizeLessThanOrEqualTo(BriefReport.MAX_LINES);
        return BriefReport.of(reported);
    }

    @Test
    void aWriteThatAPowerFailureDestroyedIsLostAndNamesItsFile() throws IOException {
        write(10, 20, "n1", 7);
        strike(30, "power", "n1");
        log(30, "n1", "the power failed and undid wal (0 of its 9 bytes are left)");
        read(40, 50, "n1", null);
        Path disk =
                Files.writeString(
                        folder.resolve("nodes/n1/disk.jsonl"),
                        "{\"at\":15000000,\"call\":\"write\",\"file\":\"wal\"}\n");
        assertThat(brief("lost write", 0, 1))
                .startsWith("VIOLATED: lost write")
                .contains(
                        "n1 acknowledged #0 (write k = 7), and lost power 10.0 ms later, before any fsync of wal",
                        "1 fault came before");

        Files.writeString(
                disk,
                Files.readString(disk) + "{\"at\":25000000,\"call\":\"fsync\",\"file\":\"wal\"}");
        read(60, 70, "n1", 7);
        new TriageNotes(true, "").write(new RunDirectory(folder));
        assertThat(brief("stale read", 0, 1))
                .startsWith("VIOLATED: stale read")
                .contains("The shrunk plan needs 1 fault")
                .doesNotContain("before any fsync");
    }

    @Test
    void aNodeThatHasNotHeardOfAWriteAnswersAStaleRead() throws IOException {
        message(5, "n2", 9, "n1", 1, "beat");
        log(1, "n1", "leads in term 2", "idle");
        write(10, 20, "n2", 7);
        read(40, 50, "n1", null);
        message(45, "n1", 1, "ordeal", 9, "absent");
        assertThat(brief("stale read", 0, 1))
                .startsWith("VIOLATED: stale read")
                .contains(
                        "n1 answered #1 (read k → absent) on its own",
                        "`leads in term 2`",
                        "No fault was injected.");

        message(42, "n2", 9, "n1", 1, "beat");
        assertThat(brief("lost write", 0, 1))
                .startsWith("VIOLATED: lost write")
                .doesNotContain("on its own");
    }

    @Test
    void theOnlyLeaderIsNotBlamedForAskingNobody() throws IOException {
        String leader =
                "'process':'nemesis','type':'info','f':'leader','value':{'leader':'%s','term':1}";
        event(1, leader, "n1");
        message(5, "n2", 9, "n1", 1, "beat");
        write(10, 20, "n1", 7);
        message(15, "n1", 1, "ordeal", 9, "ok");
        strike(30, "power", "n1");
        read(40, 50, "n1", null);
        message(45, "n1", 1, "ordeal", 9, "absent");
        assertThat(brief("lost write", 0, 1))
                .contains("n1 lost power")
                .doesNotContain("on its own");

        event(35, leader, "n2");
        assertThat(brief("lost write", 0, 1)).contains("on its own");
    }

    @Test
    void onlyShrinkingForThisViolationSaysWhatItNeeds() throws IOException {
        write(10, 20, "n2", 7);
        read(40, 50, "n1", null);
        TriageNotes shrunk = new TriageNotes(true, "");
        shrunk.withCheck("another check").write(new RunDirectory(folder));
        assertThat(brief("stale read", 0, 1)).doesNotContain("need");

        shrunk.write(new RunDirectory(folder));
        assertThat(brief("stale read", 0, 1)).contains("No fault is needed.");

        strike(60, "kill", "n1");
        assertThat(brief("stale read", 0, 1))
                .contains("No fault came before the violation, which showed at 0.050 s.")
                .doesNotContain("need", "killed");
    }

    @Test
    void aFaultAfterTheSecondAcquireIsNotNamed() throws IOException {
        operation(10, 20, "n1", "acquire", 1, "'type':'ok'");
        operation(30, 40, "n2", "acquire", 2, "'type':'ok'");
        strike(50, "kill", "n3");
        operation(60, 70, "n1", "release", 1, "'type':'ok'");
        assertThat(brief("two holders", 0, 1, 2))
                .contains("which showed at 0.040 s")
                .doesNotContain("killed");
    }

    @Test
    void aKillDuringARequestShowsItsLastCallAndClaimsNothing() throws IOException {
        write(10, 20, "api", 1);
        call(11, 12, 9, "db", "PUT k 1", "OK");
        call(13, 14, 8, "queue", "PUSH k 1", "OK");
        operation(30, 40, "api", "write", 2, "'type':'info'");
        call(31, 32, 9, "db", "PUT k 2", "OK");
        strike(33, "kill", "api");
        assertThat(brief("no job", 1))
                .contains("The last call for #1 was `PUT k 2` to db at 0.031 s, from api.")
                .containsSubsequence("api → db: PUT k 2 ⇒ OK", "── api was killed")
                .doesNotContain("PUSH", "It fails if");
    }

    @Test
    void manyFaultsBetweenTheCallsAreListedWithoutTheirEnds() throws IOException {
        write(10, 400, "api", 1);
        call(11, 12, 9, "db", "PUT k 1", "OK");
        for (int node = 1; node <= 4; node++) {
            strike(50L * node, "kill", "n" + node);
        }
        call(300, 301, 9, "db", "GET k", "1");

        assertThat(brief("no job", 0)).contains("── n4 was killed").doesNotContain("started again");
    }

    @Test
    void aRetryShowsBothCalls() throws IOException {
        write(10, 400, "api", 1);
        call(11, 300, 9, "db", "ADD k 1", "FIRST");
        call(200, 301, 8, "db", "ADD k 1", "SECOND");
        assertThat(brief("twice", 0)).containsSubsequence("ADD k 1 ⇒ FIRST", "ADD k 1 ⇒ SECOND");
    }

    @Test
    void oneErrorIsQuotedWithItsExceptionAndWithoutItsPage() throws IOException {
        String failed = "'type':'fail','error':'HTTP 500 <!DOCTYPE html><title>Oops'";
        operation(10, 20, "api", "write", 1, failed);
        operation(30, 40, "api", "write", 2, failed);
        operation(50, 60, "api", "write", 3, "'type':'fail','error':'HTTP 503'");
        log(
                31,
                "api",
                "Internal Server Error: /orders",
                "Traceback (most recent call last):",
                "psycopg2.InterfaceError: connection already closed");
        assertThat(brief("no answer", 0, 1))
                .startsWith(
                        "VIOLATED: no answer; the operations failed with \"HTTP 500\", and api logged \"psycopg2.InterfaceError: connection already closed\"\n")
                .doesNotContain("DOCTYPE");
        assertThat(brief("no answer", 1, 2)).startsWith("VIOLATED: no answer\n");
    }

    @Test
    void theEvidenceQuotesTheLogLinesThatAreAboutIt() throws IOException {
        write(10, 20, "n1", 7);
        log(
                8,
                "n1",
                "error before",
                "became leader",
                "stored k=7",
                "stored k=77",
                "WARN slow disk",
                "tick");
        History recorded = TinyRun.history(folder, String.join("\n", history.values()) + "\n");
        assertThat(
                        RelevantLogLines.of(
                                new RecordedLogs(new RunDirectory(folder), 0),
                                recorded,
                                List.of(0),
                                0,
                                true))
                .map(RecordedLogs.Line::text)
                .containsExactly("became leader", "stored k=7", "WARN slow disk");
    }

    @Test
    void aWorkerThatDiesWithAJobTouchedItLast() throws IOException {
        write(10, 20, "web", 7);
        strike(50, "kill", "api");
        call(30, 40, 100, "queue", "POP jobs", "7");
        assertThat(brief("lost write", 0))
                .contains("The last call for #0 was `POP jobs` to queue at 0.030 s, from api.");

        call(30, 40, 100, "queue", "POP jobs", "8");
        assertThat(brief("lost write", 0)).doesNotContain("POP jobs");
    }

    @Test
    void aWorkerThatNeverCallsAgainWentSilent() throws IOException {
        write(10, 20, "web", 7);
        call(12, 14, 40_000, "queue", "TAKE jobs", "JOB 1");
        message(25, "api", 40_000, "queue", 1, "TAKE jobs");
        strike(30, "power", "silent", "queue");
        read(60_000, 60_010, "web", null);

        assertThat(brief("stale read", 0, 1))
                .contains(
                        "api went silent: it sent nothing in the 60.0 s after `TAKE jobs` to queue at 0.025 s, which got no response.");

        call(55_000, 55_002, 40_001, "queue", "TAKE jobs", "JOB 2");
        assertThat(brief("stale read", 0, 1)).doesNotContain("went silent", "never sent it again");
    }

    @Test
    void aWorkerWhoseTimerGoesOnHasOnlyStoppedPolling() throws IOException {
        write(10, 20, "web", 7);
        call(12, 14, 40_000, "queue", "TAKE jobs", "JOB 1");
        message(25, "api", 40_000, "queue", 1, "TAKE jobs");
        strike(30, "power", "silent", "queue");
        call(55_000, 55_002, 40_001, "queue", "PING timer", "PONG");
        read(60_000, 60_010, "web", null);

        assertThat(brief("stale read", 0, 1))
                .contains(
                        "api sent `TAKE jobs` to queue at 0.025 s, which got no response, and never sent it again in the 60.0 s that followed.")
                .doesNotContain("went silent");
    }
}
