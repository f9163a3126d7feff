package dev.ordeal.results.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A record of two overlapping purchases, #0 and #1, to which a test adds calls. Times are in milliseconds, and each hop takes one.
final class TracedRun {
    private static final long MILLI = 1_000_000;

    final List<String> lines = new ArrayList<>(List.of("{\"credential\":\"t0ken-of-the-buyer\"}"));

    private String laterOperations = "";
    private List<Integer> evidence = List.of(0, 1);

    /// The service `web` reads them with these threads.
    TracedRun(int firstThread, int secondThread) {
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
    TracedRun withRace(int firstThread, int secondThread, String secondResponse) {
        query(12, 30, "web", firstThread, "SELECT event", "sold=2");
        query(22, 40, "web", secondThread, "SELECT event", "sold=2");
        query(31, 50, "web", firstThread, "UPDATE event SET sold = 3", "UPDATE 1");
        query(41, 60, "web", secondThread, "UPDATE event SET sold = 3", secondResponse);
        return this;
    }

    void query(long sent, long received, String from, int thread, String request, String response) {
        exchange(sent, received, from, thread, "db", 50, request, response);
    }

    /// A publish without confirms, as the recorder writes it.
    void publish(long sent, int thread, boolean isRead) {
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
    TracedRun withEvidenceReading(String table) {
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

    ReportedRun report(Path folder, String sentence) throws IOException {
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
                new Verdict.Violated(sentence, List.of(new Evidence("", sentence, evidence)));
        return ReportedRun.in(
                directory,
                SampleRun.facts(SampleRun.Shape.small()),
                TinyRun.history(folder, history + laterOperations),
                List.of(),
                new Judgement(List.of(new Finding("seats", verdict, Map.of()))));
    }
}
