package dev.ordeal.results.report;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.results.record.RecordedMessage;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.files.Reports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Writes the record of a system that has only logs, and judges it. Times are in milliseconds.
public final class LoggedRun {
    private static final long MILLI = 1_000_000;
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    /// Facts are dated when the log is polled.
    private static final long POLL_MILLIS = 40;

    public final RunDirectory directory;
    private final Map<Long, String> history = new TreeMap<>();
    private long endMillis = 5_000;

    public LoggedRun(Path folder) throws IOException {
        directory = new RunDirectory(folder);
        for (String node : NODES) {
            Files.createDirectories(directory.node(node));
        }
    }

    /// Adds a line to the history.
    ///
    /// @param fields JSON with single quotes
    public void event(long at, String fields) {
        history.put(at, ("{'time':" + at * MILLI + "," + fields + "}").replace('\'', '"'));
    }

    public void operation(long at, String node, String f, @Nullable Integer value) {
        String fields = "'process':%s,'f':'%s','key':'k','node':'%s',".formatted(at, f, node);
        event(at, fields + "'type':'invoke','value':" + (f.equals("read") ? null : value));
        event(at + 5, fields + "'type':'ok','value':" + value);
    }

    public void nemesis(long at, String f, String value) {
        event(at, "'process':'nemesis','type':'info','f':'%s','value':{%s}".formatted(f, value));
    }

    /// The strike lasts 10 ms, and its id is its time.
    public void strike(long at, String kind, String variant, String node) {
        String fields =
                "'strike':%s,'fault':'%s %s','nodes':['%s'],'phase':"
                        .formatted(at, kind, variant, node);
        nemesis(at, kind, fields + "'strike'");
        nemesis(at + 10, kind, fields + "'heal'");
    }

    public void log(long at, String node, String line) throws IOException {
        Path log = append(directory.node(node).resolve("node.log"), line);
        append(log.resolveSibling("node.log.times"), at * MILLI + " " + Files.size(log));
    }

    public void leads(long at, String node, int term) throws IOException {
        fact(
                at,
                node,
                "leads in term " + term,
                Map.of("event", "role", "role", "leader", "term", term));
    }

    /// The line has no term.
    public void applies(long at, String node, int index, int value) throws IOException {
        fact(
                at,
                node,
                "applies %s: k=%s".formatted(index, value),
                Map.of(
                        "kind",
                        Applied.LOGGED,
                        "index",
                        index,
                        "term",
                        0,
                        "key",
                        "k",
                        "value",
                        Integer.toString(value)));
    }

    private void fact(long at, String node, String line, Map<String, Object> fields)
            throws IOException {
        log(at, node, line);
        Map<String, Object> fact = new HashMap<>(fields);
        fact.putAll(Map.of("incarnation", 1, "nanos", (at + POLL_MILLIS) * MILLI, "line", line));
        append(
                directory.node(node).resolve(NodeStreams.LOGGED),
                StoredJson.JSON.writeValueAsString(fact));
    }

    public void message(long at, String from, String to, String text) throws IOException {
        append(
                directory.messages(),
                StoredJson.JSON.writeValueAsString(
                        new RecordedMessage(
                                at * MILLI, at * MILLI, from, 9, to, 1, 1, null, text)));
    }

    private static Path append(Path file, String line) throws IOException {
        return Files.writeString(
                file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    public LoggedRun endingAt(long at) {
        history.remove(endMillis);
        endMillis = at;
        return this;
    }

    /// Runs one check, and writes the reports.
    public ReportedRun report(String cluster, String check) {
        nemesis(endMillis, "phase", "'phase':'end'");
        RunFacts facts =
                new RunFacts(
                        "register",
                        "store",
                        cluster,
                        3,
                        3,
                        1,
                        5_000 * MILLI,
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
        History recorded =
                TinyRun.history(directory.path(), String.join("\n", history.values()) + "\n");
        RunRecord plain = new RunRecord(recorded, List.of(), List.of(check), Expectations.none());
        RunRecord record =
                new RunRecord(
                        recorded,
                        List.of(),
                        plain.checks(),
                        plain.expectations(),
                        plain.state(),
                        plain.ownChecks(),
                        NODES.stream()
                                .map(node -> NodeStreams.readLogged(node, directory.node(node)))
                                .toList());
        ReportedRun run =
                ReportedRun.in(
                        directory,
                        facts,
                        recorded,
                        List.of(),
                        new Judgement(
                                List.of(new Judge().check(check, record, Bounds.defaults()))));
        Reports.write(directory, facts, run, Guidance.NONE);
        return run;
    }

    /// n1 leads, and n2 answers a read before it has applied the last write.
    public LoggedRun withStaleRead() throws IOException {
        leads(10, "n1", 1);
        operation(100, "n1", "write", 7);
        applies(102, "n1", 1, 7);
        applies(110, "n2", 1, 7);
        operation(200, "n1", "write", 8);
        applies(202, "n1", 2, 8);
        operation(300, "n2", "read", 7);
        applies(310, "n2", 2, 8);
        return this;
    }

    public LoggedRun withFastClock() {
        strike(150, "clock", "fast", "n2");
        nemesis(159, "strike-impact", "'id':150,'clockRate':6.0,'clockOffsetNanos':50000000");
        return this;
    }
}
