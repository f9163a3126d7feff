package dev.ordeal.cli.results;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.cli.Main;
import dev.ordeal.results.record.Records;
import dev.ordeal.results.record.RunDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExportCommandTest {
    /// A stale read: process 1 reads 1 after 2 was written.
    private static final String STALE =
            """
            {"time":10000000,"process":0,"type":"invoke","f":"write","key":"x","value":1}
            {"time":20000000,"process":0,"type":"ok","f":"write","key":"x","value":1}
            {"time":30000000,"process":0,"type":"invoke","f":"write","key":"x","value":2}
            {"time":40000000,"process":0,"type":"ok","f":"write","key":"x","value":2}
            {"time":50000000,"process":1,"type":"invoke","f":"read","key":"x","value":null}
            {"time":60000000,"process":1,"type":"ok","f":"read","key":"x","value":1}
            """;

    @TempDir Path results;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private RunDirectory run(String history) throws IOException {
        return Records.register(
                results, List.of("linearizable cas-register"), "ordeal run", history);
    }

    private int ordeal(Object... arguments) {
        out.getBuffer().setLength(0);
        List<String> all = new ArrayList<>();
        for (Object argument : arguments) {
            all.add(argument.toString());
        }
        return Main.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(all.toArray(String[]::new));
    }

    @Test
    void aTraceHasEveryOperationAndTheViolation() throws IOException {
        RunDirectory run = run(STALE);
        ordeal("check", run.path());
        assertThat(ordeal("export", run.path(), "--as", "perfetto")).isZero();
        JsonNode trace;
        try (var in =
                new GZIPInputStream(Files.newInputStream(run.path().resolve("trace.json.gz")))) {
            trace = new ObjectMapper().readTree(in);
        }
        List<String> events = new ArrayList<>();
        for (JsonNode event : trace.path("traceEvents")) {
            if (!event.path("ph").asText().equals("M")) {
                events.add(
                        event.path("name").asText()
                                + " "
                                + event.path("ts").asText()
                                + " "
                                + event.path("dur").asText());
            }
        }
        assertThat(events)
                .containsExactly(
                        "write x = 1 10000.0 10000.0",
                        "write x = 2 30000.0 10000.0",
                        "read x → 1 50000.0 10000.0",
                        "violated: linearizable cas-register 60000.0 ");
    }
}
