package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplayComparisonTest {
    private static final String HISTORY =
"""
{"process":0,"type":"invoke","f":"read"}
{"process":1,"type":"invoke","f":"read"}
{"process":"nemesis","type":"info","f":"kill"}
{"process":1,"type":"ok","f":"read","value":7}
""";

    @TempDir private Path folder;

    private RunDirectory run(String history) throws IOException {
        RunDirectory run = new RunDirectory(Files.createTempDirectory(folder, "run"));
        Files.writeString(run.history(), history);
        return run;
    }

    private ReplayComparison with(String history) throws IOException {
        return new ReplayComparison(run(HISTORY), run(history));
    }

    @Test
    void namesTheFirstOperationThatDiffers() throws IOException {
        assertThat(with(HISTORY).sentence()).contains("is the same");
        assertThat(with(HISTORY.replace("7", "8")).sentence())
                .contains("differs from operation 1 on");
        assertThat(with(HISTORY.replace("kill", "pause")).sentence())
                .contains("differs from operation 2 on");
    }

    @Test
    void aBeginningIsNotTheWholeRun() throws IOException {
        ReplayComparison runs = with(HISTORY.lines().findFirst().orElseThrow());

        assertThat(runs.difference(/* isBeginning= */ true)).isEmpty();
        assertThat(runs.sentence()).contains("differs from operation 1 on");
    }

    @Test
    void ofAnotherUserOnlyTheNamesOfVariablesAreCompared() {
        RunInputs earlier =
                new RunInputs(
                        Map.of("Ordeal", "1"), Map.of("/a/node", "x"), Map.of("PATH", "a"), "one");
        RunInputs later =
                new RunInputs(
                        Map.of("Ordeal", "2"),
                        Map.of("/b/node", "y"),
                        Map.of("PATH", "b", "NEW", "c"),
                        "other");

        assertThat(later.changesSince(earlier))
                .startsWith(
                        "Ordeal (1, now 2)",
                        "variables (NEW)",
                        "used only now (/b/node)",
                        "used only then (/a/node)")
                .last()
                .asString()
                .startsWith("perhaps the values");
    }
}
