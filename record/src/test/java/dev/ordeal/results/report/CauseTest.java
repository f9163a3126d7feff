package dev.ordeal.results.report;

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
                        "run");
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
        assertThat(ReportedRun.in(run, facts, recorded, List.of(), reported.judgement()).brief())
                .as("reported again")
                .isEqualTo(reported.brief());
        assertThat(reported.text()).doesNotContain("proves nothing", "run longer");
        assertThat(reported.brief().lines()).hasSizeLessThanOrEqualTo(BriefReport.MAX_LINES);
        return reported.brief();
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
        assertThat(brief("stale read", 0, 1))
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
        assertThat(brief("lost write", 0, 1))
                .startsWith("VIOLATED: stale read")
                .contains(
                        "n1 answered #1 (read k → absent) on its own",
                        "`leads in term 2`",
                        "No fault is needed.");

        message(42, "n2", 9, "n1", 1, "beat");
        assertThat(brief("lost write", 0, 1))
                .startsWith("VIOLATED: lost write")
                .doesNotContain("on its own");
    }

    @Test
    void aKillBetweenTwoCallsNamesBoth() throws IOException {
        write(10, 20, "api", 1);
        call(11, 12, 9, "db", "PUT k 1", "OK");
        call(13, 14, 8, "queue", "PUSH k 1", "OK");
        operation(30, 40, "api", "write", 2, "'type':'info'");
        call(31, 32, 9, "db", "PUT k 2", "OK");
        strike(33, "kill", "api");
        call(45, 46, 7, "db", "WARM k", "OK");
        read(50, 60, "api", 2);
        assertThat(brief("no job", 1, 2))
                .contains(
                        "api was killed during #1 (write k = 2), after its `PUT k 2` to db, before it sent anything to queue.");
    }

    @Test
    void aCallWithoutAResponseNamesTheCallThatDidNotFollow() throws IOException {
        write(10, 20, "api", 1);
        call(11, 12, 9, "db", "PUT k 1", "OK");
        call(13, 14, 8, "queue", "PUSH k 1", "OK");
        operation(30, 40, "api", "write", 2, "'type':'info'");
        message(31, "api", 9, "db", 1, "PUT k 2");
        assertThat(brief("no job", 1))
                .contains(
                        "api got no response to its `PUT k 2` to db",
                        "goes on with `PUSH` to queue");
    }

    @Test
    void aRetryAndTheReuseOfItsConnectionAreTold() throws IOException {
        write(10, 400, "api", 1);
        call(11, 300, 9, "db", "ADD k 1", "FIRST");
        call(200, 301, 8, "db", "ADD k 1", "SECOND");
        read(500, 510, "api", 2);
        call(501, 502, 8, "db", "GET k", "2");
        assertThat(brief("twice", 0, 1))
                .contains(
                        "api sent `ADD k 1` to db, got no response, and then sent the same request again 189 ms later")
                .doesNotContain("reused");

        call(501, 502, 9, "db", "GET k", "2");
        assertThat(brief("mixed up", 1))
                .contains("reused it for `GET k` of #1", "The previous response on it was `FIRST`");
    }

    @Test
    void aPipelinedConnectionIsNotReused() throws IOException {
        write(10, 100, "api", 1);
        read(500, 510, "api", 2);
        Files.createDirectories(folder.resolve("nodes/api"));
        Files.createDirectories(folder.resolve("nodes/db"));
        for (long lateResponseRead : List.of(301L, 503L)) {
            Files.write(
                    new RunDirectory(folder).requests(),
                    List.of(
                            exchange("ordeal", "api", "PUT /k 1", 11, 98, 99),
                                    exchange("api", "db", "SET k 1", 12, 300, lateResponseRead),
                            exchange("ordeal", "api", "GET /k", 501, 508, 509),
                                    exchange("api", "db", "GET k", 502, 504, 505)));
            assertThat(brief("mixed up", 1).contains("reused it for `GET k`"))
                    .isEqualTo(lateResponseRead > 502);
        }
    }

    /// Each machine has one thread, numbered by the length of its name.
    private static String exchange(
            String from, String to, String request, long sent, long answered, long received) {
        return StoredJson.JSON
                .createObjectNode()
                .put("protocol", to.equals("api") ? "http" : "resp")
                .put("from", from)
                .put("fromPort", 9)
                .put("to", to)
                .put("toPort", 1)
                .put("name", request)
                .put("request", request)
                .put("response", "OK")
                .put("sentBy", from.length())
                .put("receivedBy", from.length())
                .put("readBy", to.length())
                .put("answeredBy", to.length())
                .put("sent", sent * MILLI)
                .put("read", sent * MILLI)
                .put("answered", answered * MILLI)
                .put("received", received * MILLI)
                .toString();
    }

    @Test
    void aReadThatAWriteOvertookIsToldThoughItIsNotInTheEvidence() throws IOException {
        read(10, 50, "api", 1);
        call(11, 12, 9, "db", "GET k", "1");
        write(20, 30, "api", 2);
        call(21, 22, 9, "db", "SET k 2", "OK");
        call(23, 24, 8, "cache", "EVICT k 2", "OK");
        read(60, 70, "api", 1);
        assertThat(brief("stale", 1, 2)).doesNotContain("Only after");

        call(40, 41, 8, "cache", "FILL k 1", "OK");
        assertThat(brief("stale", 1, 2))
                .contains("Only after that did cache handle `FILL k 1` of #0");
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
                                0))
                .map(RecordedLogs.Line::text)
                .containsExactly("became leader", "stored k=7", "WARN slow disk");
    }

    @Test
    void aWorkerThatDiesWithAJobOfTheEvidenceIsNamed() throws IOException {
        write(10, 20, "web", 7);
        strike(50, "kill", "api");
        read(60, 70, "web", null);
        call(30, 40, 100, "queue", "POP jobs", "7");
        assertThat(brief("lost write", 0, 1))
                .contains(
                        "api was killed 10.0 ms after it got `7` from queue for `POP jobs`",
                        "a job of #0");

        call(30, 40, 100, "queue", "POP jobs", "8");
        assertThat(brief("lost write", 0, 1)).doesNotContain("a job of");
    }

    @Test
    void aCallThatASilentPowerFailureLeftOpenMayLackATimeout() throws IOException {
        write(10, 20, "api", 7);
        call(12, 14, 40_000, "queue", "TAKE jobs", "JOB 1");
        message(25, "api", 40_000, "queue", 1, "TAKE jobs");
        strike(30, "power", "silent", "queue");
        read(60_000, 60_010, "api", null);

        assertThat(brief("stale read", 0, 1))
                .contains(
                        "api sent `TAKE jobs` to queue, and queue lost power", "without a timeout");

        call(5_000, 5_002, 40_001, "queue", "TAKE jobs", "JOB 2");
        assertThat(brief("stale read", 0, 1)).doesNotContain("without a timeout");
    }
}
