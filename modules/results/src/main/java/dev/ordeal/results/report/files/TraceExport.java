package dev.ordeal.results.report.files;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.html.HtmlReport;
import dev.ordeal.results.report.timeline.Lanes;
import dev.ordeal.results.report.timeline.NodeTimelines;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes a run in the Trace Event Format, which [Perfetto](https://ui.perfetto.dev) and `chrome://tracing` open. Unlike the report
/// page, it has every operation of a long history.
public final class TraceExport {
    private static final int FAULTS = 1;
    private static final int NODES = 2;
    private static final int CLIENTS = 3;

    private final JsonGenerator json;

    private TraceExport(JsonGenerator json) {
        this.json = json;
    }

    /// Writes the whole run.
    ///
    /// @param judgement its violations are marked
    public static void write(
            RunFacts facts,
            History history,
            List<NodeStreams> nodes,
            Judgement judgement,
            OutputStream out)
            throws IOException {
        ReportedRun run = new ReportedRun(facts, history, nodes, judgement);
        try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
            TraceExport trace = new TraceExport(json);
            json.writeStartObject();
            json.writeStringField("displayTimeUnit", "ms");
            String heading = HtmlReport.heading(facts);
            String sentence = judgement.verdict().sentence();
            trace.object(
                    "otherData", "run", heading, "command", facts.command(), "verdict", sentence);
            json.writeArrayFieldStart("traceEvents");
            trace.faults(run.data().timeline.strikes());
            trace.nodes(run.data().lives);
            trace.operations(Lanes.of(history, facts.clients()), history);
            trace.violations(run);
            json.writeEndArray();
            json.writeEndObject();
        }
    }

    /// Faults that overlap are on different rows.
    private void faults(List<Timeline.Strike> strikes) throws IOException {
        name("process", FAULTS, 0, "faults", FAULTS);
        List<Long> free = new ArrayList<>();
        for (Timeline.Strike strike : strikes) {
            if (strike.skipped() != null) {
                continue;
            }
            int row = 0;
            while (row < free.size() && free.get(row) > strike.fromNanos()) {
                row++;
            }
            if (row == free.size()) {
                name("thread", FAULTS, row, "faults", row);
                free.add(0L);
            }
            free.set(row, strike.toNanos());
            span(FAULTS, row, strike.fault(), strike.fromNanos(), strike.toNanos());
            end("where", strike.where(), "effect", strike.effect());
        }
    }

    private void nodes(List<NodeTimelines> nodes) throws IOException {
        name("process", NODES, 0, "nodes", NODES);
        for (int node = 0; node < nodes.size(); node++) {
            name("thread", NODES, node, nodes.get(node).node(), node);
            for (NodeTimelines.Span span : nodes.get(node).spans()) {
                span(NODES, node, span.role(), span.fromNanos(), span.toNanos());
                end("term", span.term(), "start", span.incarnation());
            }
        }
    }

    private void operations(Lanes lanes, History history) throws IOException {
        name("process", CLIENTS, 0, "clients", CLIENTS);
        for (int lane = 0; lane < lanes.labels().size(); lane++) {
            name("thread", CLIENTS, lane, lanes.labels().get(lane), lane);
        }
        for (int i = 0; i < history.size(); i++) {
            Operation it = history.operation(i);
            int lane = lanes.of(history.processId(i));
            long end = it.returnedNanos() == Operation.NEVER ? lanes.goesOn(i) : it.returnedNanos();
            span(CLIENTS, lane, Descriptions.what(it), it.invokedNanos(), end);
            String outcome = Descriptions.outcome(it);
            end("outcome", outcome, "process", it.process(), "node", it.node(), "operation", i);
        }
    }

    private void violations(ReportedRun run) throws IOException {
        for (Finding finding : run.judgement().violated()) {
            for (Evidence piece : Findings.evidence(finding)) {
                begin("i", CLIENTS, 0, "violated: " + finding.check());
                json.writeStringField("s", "g");
                micros("ts", run.data().visible(piece));
                end("sentence", piece.sentence());
            }
        }
    }

    /// Names a `process`, which is a group of rows, or a `thread`, which is a row. Without places, viewers sort by names: clients
    /// before faults, and client 10 before client 2.
    private void name(String kind, int group, int row, String name, int place) throws IOException {
        begin("M", group, row, kind + "_name");
        end("name", name);
        begin("M", group, row, kind + "_sort_index");
        end("sort_index", place);
    }

    private void span(int group, int row, String name, long fromNanos, long toNanos)
            throws IOException {
        begin("X", group, row, name);
        micros("ts", fromNanos);
        micros("dur", Math.max(0, toNanos - fromNanos));
    }

    private void begin(String phase, int group, int row, String name) throws IOException {
        json.writeStartObject();
        json.writeStringField("ph", phase);
        json.writeNumberField("pid", group);
        // Row 0 would be shown as the group itself.
        json.writeNumberField("tid", group * 1000 + row);
        json.writeStringField("name", name);
    }

    private void end(@Nullable Object... details) throws IOException {
        object("args", details);
        json.writeEndObject();
    }

    /// @param fields names and values; those with null are left out
    private void object(String name, @Nullable Object... fields) throws IOException {
        json.writeObjectFieldStart(name);
        for (int i = 0; i < fields.length; i += 2) {
            if (fields[i + 1] != null) {
                json.writeObjectField(String.valueOf(fields[i]), fields[i + 1]);
            }
        }
        json.writeEndObject();
    }

    /// The format has microseconds, with decimals.
    private void micros(String name, long nanos) throws IOException {
        json.writeFieldName(name);
        json.writeNumber(nanos / 1000 + "." + String.valueOf(1000 + nanos % 1000).substring(1));
    }
}
