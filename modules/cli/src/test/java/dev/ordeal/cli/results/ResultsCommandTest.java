package dev.ordeal.cli.results;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `results list`, `compare` and `prune`.
final class ResultsCommandTest {
    /// A stale read: process 1 reads 1 after 2 was written. Its second read shows that the write has survived.
    private static final String STALE =
            """
            {"time":10000000,"process":0,"type":"invoke","f":"write","key":"x","value":1}
            {"time":20000000,"process":0,"type":"ok","f":"write","key":"x","value":1}
            {"time":30000000,"process":0,"type":"invoke","f":"write","key":"x","value":2}
            {"time":40000000,"process":0,"type":"ok","f":"write","key":"x","value":2}
            {"time":50000000,"process":1,"type":"invoke","f":"read","key":"x","value":null}
            {"time":60000000,"process":1,"type":"ok","f":"read","key":"x","value":1}
            {"time":70000000,"process":1,"type":"invoke","f":"read","key":"x","value":null}
            {"time":80000000,"process":1,"type":"ok","f":"read","key":"x","value":2}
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
    void judgedRunsAreListedWithTheirFigures() throws IOException {
        RunDirectory run = run(STALE);
        assertThat(ordeal("results", "list", "--results", results)).isZero();
        assertThat(out.toString()).contains("unfinished");
        assertThat(ordeal("check", run.path())).isOne();
        assertThat(ordeal("results", "list", "STALE", "register", "--results", results)).isZero();
        assertThat(out.toString())
                .containsPattern("register +violated +4 .*10\\.\\d +0\\.0 +stale read");
        assertThat(ordeal("results", "list", "partition", "--results", results)).isZero();
        assertThat(out.toString()).contains("0 of 0 runs with partition");
    }

    @Test
    void aRecordCannotControlTheTerminal() throws IOException {
        RunDirectory run = run("");
        Files.writeString(
                run.verdict(), "{\"verdict\":\"valid\",\"sentence\":\"\\u001b[2J\\nhidden\"}");
        ordeal("results", "list", "--results", results);
        assertThat(out.toString()).contains("\\u001b[2J").doesNotContain("\u001b");
        ordeal("results", "compare", run.path(), run.path());
        assertThat(out.toString()).contains("\\u001b[2J").doesNotContain("\u001b");
    }

    @Test
    void twoRunsAreCompared() throws IOException {
        RunDirectory a = run(STALE);
        RunDirectory b = run(STALE.substring(0, STALE.indexOf("{\"time\":30000000")));
        ordeal("check", a.path(), b.path());
        assertThat(ordeal("results", "compare", a.path(), b.path())).isZero();
        assertThat(out.toString())
                .containsPattern("verdict +violated +undecided")
                .containsPattern("operations +4 +1 +0\\.25")
                .contains("A: violated: stale read");
    }

    @Test
    void pruneDeletesBeyondItsLimits() throws IOException {
        RunDirectory violated = run(STALE);
        RunDirectory killed = run("");
        RunDirectory latest = run("");
        latest.publish();
        ordeal("check", violated.path());
        assertThat(ordeal("results", "prune", "--results", results)).isEqualTo(254);
        ordeal("results", "prune", "--runs", "0", "--dry-run", "--results", results);
        assertThat(out.toString())
                .isEqualTo(killed.path().getFileName() + "\nwould delete 1 run\n");
        assertThat(killed.path()).exists();
        ordeal("results", "prune", "--runs", "0", "--results", results);
        assertThat(killed.path()).doesNotExist();
        assertThat(violated.path()).exists();
        assertThat(latest.path()).exists();
        assertThat(Files.readAllLines(results.resolve("runs.jsonl"))).hasSize(2);
    }
}
