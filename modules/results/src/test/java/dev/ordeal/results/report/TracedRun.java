package dev.ordeal.results.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.OffendingRows;
import dev.ordeal.checker.Verdict;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.files.Reports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A record of two overlapping purchases, #0 and #1, to which a test adds calls. Times are in milliseconds, and each hop takes one.
public final class TracedRun {
    private static final long MILLI = 1_000_000;

    public final List<String> lines =
            new ArrayList<>(List.of("{\"credential\":\"t0ken-of-the-buyer\"}"));

    private final List<Finding> otherFindings = new ArrayList<>();
    private String violatedCheck = "seats";
    private boolean isApplication;
    private String laterOperations = "";
    private List<Integer> evidence = List.of(0, 1);
    private @Nullable OffendingRows rows;

    /// The service `web` reads them with these threads.
    public TracedRun(int firstThread, int secondThread) {
        exchange(
                10,
                90,
                "client",
                100,
                "web",
                firstThread,
                "POST /orders",
                "201 {\"id\":\"order-0001\"}");
        exchange(
                20,
                95,
                "client",
                101,
                "web",
                secondThread,
                "POST /orders",
                "201 {\"id\":\"order-0002\"}");
    }

    /// Both read the same count, and write it back.
    public TracedRun withRace(int firstThread, int secondThread, String secondResponse) {
        query(12, 30, "web", firstThread, "SELECT event", "sold=2");
        query(22, 40, "web", secondThread, "SELECT event", "sold=2");
        query(31, 50, "web", firstThread, "UPDATE event SET sold = 3", "UPDATE 1");
        query(41, 60, "web", secondThread, "UPDATE event SET sold = 3", secondResponse);
        return this;
    }

    public void query(
            long sent, long received, String from, int thread, String request, String response) {
        exchange(sent, received, from, thread, "db", 50, request, response);
    }

    /// A query of `web` that the database reads late.
    public void heldQuery(long sent, long read, int thread, String request, String response) {
        query(sent, read + 4, "web", thread, request, response);
        lines.add(lines.removeLast().replace("\"read\":" + (sent + 1), "\"read\":" + read));
    }

    /// A publish without confirms, as the recorder writes it.
    public void publish(long sent, int thread, boolean isRead) {
        ObjectNode line = StoredJson.JSON.createObjectNode();
        line.put("protocol", "amqp").put("from", "web").put("to", "broker");
        line.put("sent", sent * MILLI).put("sentBy", thread).put("oneWay", true);
        if (isRead) {
            line.put("read", (sent + 1) * MILLI).put("readBy", 60);
        }
        line.put("effect", "publish").put("name", "basic.publish orders");
        lines.add(line.put("request", "basic.publish orders").toString());
    }

    private void exchange(
            long sent,
            long received,
            String from,
            int caller,
            String to,
            int server,
            String request,
            String response) {
        ObjectNode line = StoredJson.JSON.createObjectNode();
        line.put("protocol", to.equals("db") ? "postgresql" : "http")
                .put("from", from)
                .put("to", to);
        line.put("sent", sent * MILLI).put("sentBy", caller);
        line.put("read", (sent + 1) * MILLI).put("readBy", server);
        line.put("answered", (received - 1) * MILLI).put("answeredBy", server);
        line.put("received", received * MILLI).put("receivedBy", caller);
        line.put("name", request.replaceFirst("^(\\S+ \\S+).*", "$1"));
        lines.add(line.put("request", request).put("response", response).toString());
    }

    /// Adds #2, which writes to the event, and #3, which reads this table. Only these two are then the evidence.
    public TracedRun withEvidenceReading(String table) {
        exchange(110, 130, "client", 100, "web", 1, "POST /close", "200");
        query(112, 120, "web", 1, "UPDATE event SET open = false", "UPDATE 1");
        exchange(210, 230, "client", 100, "web", 1, "GET /count", "200 3");
        query(212, 220, "web", 1, "SELECT " + table, "sold=3");
        laterOperations =
                """
                {"time":109000000,"process":0,"type":"invoke","f":"close","node":"web"}
                {"time":130000001,"process":0,"type":"ok","f":"close"}
                {"time":209000000,"process":0,"type":"invoke","f":"count","node":"web"}
                {"time":230000001,"process":0,"type":"ok","f":"count"}
                """;
        evidence = List.of(2, 3);
        return this;
    }

    /// Adds a check that reads this table and finds this row, which is then the only evidence. It also makes the run one of an application.
    public TracedRun withRowIn(String table, String row) {
        query(212, 220, "client", 100, "SELECT " + table, "1 row");
        laterOperations +=
                """
                {"time":209000000,"process":1260,"type":"invoke","f":"check:seats","node":"db"}
                {"time":220000001,"process":1260,"type":"ok","f":"check:seats"}
                """;
        evidence = List.of(2);
        isApplication = true;
        rows = OffendingRows.of("no rows", "the query found 1 row", List.of(row));
        return this;
    }

    /// Adds #2, which gets no answer, and makes the violation an application's lack of progress.
    public TracedRun withStuckPurchase() {
        laterOperations +=
                """
                {"time":209000000,"process":0,"type":"invoke","f":"buy","node":"web"}
                {"time":309000000,"process":0,"type":"info","f":"buy"}
                """;
        evidence = List.of(2);
        violatedCheck = "progress of operations";
        isApplication = true;
        return this;
    }

    /// Adds a second check that is violated.
    public TracedRun alsoViolating(String check) {
        otherFindings.add(
                new Finding(
                        check,
                        new Verdict.Violated(check, List.of(new Evidence("", check, List.of()))),
                        Map.of()));
        return this;
    }

    /// Adds a fault of `web`.
    public TracedRun withFault(String fault, long from, long to) {
        String event =
                "{\"time\":%s,\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"%s\",\"value\":{\"strike\":%s,\"phase\":\"%s\",\"fault\":\"%s\",\"nodes\":[\"web\"]}}\n";
        String kind = fault.split(" ", 2)[0];
        laterOperations +=
                event.formatted(from * MILLI, kind, from, "strike", fault)
                        + event.formatted(to * MILLI, kind, from, "heal", fault);
        return this;
    }

    /// The seat 3 sold twice: #0 is held back before its INSERT, and #1 overtakes it.
    public static TracedRun ofSeatSoldTwice(String event) {
        TracedRun run = new TracedRun(1, 2);
        run.query(12, 14, "web", 1, "SELECT seats WHERE event = '" + event + "'", "max=2");
        run.query(22, 25, "web", 2, "SELECT seats WHERE event = '" + event + "'", "max=2");
        String insert = "INSERT seats (event, seat) VALUES ('" + event + "', 3)";
        run.heldQuery(17, 46, 1, insert, "INSERT 1");
        run.query(26, 30, "web", 2, insert, "INSERT 1");
        for (int i = 0; i < 10; i++) {
            run.query(
                    52 + 3 * i,
                    54 + 3 * i,
                    "web",
                    1,
                    "UPDATE options SET visits = 3 WHERE id = " + i,
                    "UPDATE 1");
        }
        return run.withFault("hold message", 17, 45);
    }

    /// Writes the reports too.
    public ReportedRun report(Path folder, String sentence) throws IOException {
        RunDirectory directory = new RunDirectory(folder);
        for (String node : List.of("web", "db", "worker")) {
            Files.createDirectories(directory.node(node));
        }
        Files.write(directory.requests(), lines);
        String history =
                """
                {"time":9000000,"process":0,"type":"invoke","f":"buy","value":"v1","node":"web"}
                {"time":9000001,"process":1,"type":"invoke","f":"buy","node":"web"}
                {"time":90000001,"process":0,"type":"ok","f":"buy"}
                {"time":95000001,"process":1,"type":"ok","f":"buy"}
                """;
        Verdict verdict =
                new Verdict.Violated(
                        sentence, List.of(new Evidence("", sentence, evidence).withRows(rows)));
        ObjectNode spec = StoredJson.JSON.valueToTree(SampleRun.facts(SampleRun.Shape.small()));
        if (isApplication) {
            spec.put("workload", "operations")
                    .put("system", "box office")
                    .put("cluster", "virtual");
        }
        RunFacts facts = StoredJson.JSON.treeToValue(spec, RunFacts.class);
        String inOrder =
                (history + laterOperations)
                        .lines()
                        .sorted(
                                Comparator.comparingLong(
                                        line -> Long.parseLong(line.replaceAll("^\\D+|,.*", ""))))
                        .collect(Collectors.joining("\n", "", "\n"));
        ReportedRun run =
                ReportedRun.in(
                        directory,
                        facts,
                        TinyRun.history(folder, inOrder),
                        List.of(),
                        new Judgement(
                                Stream.concat(
                                                Stream.of(
                                                        new Finding(
                                                                violatedCheck, verdict, Map.of())),
                                                otherFindings.stream())
                                        .toList()));
        directory.write(facts);
        Reports.write(directory, facts, run, Guidance.NONE);
        return run;
    }
}
