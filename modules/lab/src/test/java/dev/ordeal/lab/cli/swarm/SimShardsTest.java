package dev.ordeal.lab.cli.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `ordeal sim --shard`, and what `ordeal merge` makes of its results.
@Tag("landing")
final class SimShardsTest {
    /// The third of these seeds is the first with a violation.
    private static final String SIM = "sim register --seeds 53..58 --bug local-read --time 4s";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir Path results;

    private int ordeal(String line) {
        out.getBuffer().setLength(0);
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute((line + " --results " + results).split(" "));
    }

    /// The output without what differs between two runs: speeds, progress, and the names of files.
    private List<String> lines() {
        List<String> lines =
                out.toString()
                        .lines()
                        .map(line ->
                                line.replaceAll(
                                        "[\\d.]+ a second[^;]*;|, \\d+ times real time| +(ms|\\d+)$",
                                        ""))
                        .filter(line -> !line.contains("report: ") && !line.startsWith("shard "))
                        .toList();
        int totals = lines.size() - 2;
        return IntStream.range(0, lines.size())
                .filter(i -> i >= totals || !lines.get(i).contains("simulated hours"))
                .mapToObj(lines::get)
                .toList();
    }

    @Test
    void mergedShardsPrintWhatOneProcessPrints() throws IOException {
        int code = ordeal(SIM);
        List<String> whole = lines();
        assertThat(whole).anyMatch(line -> line.matches("seed \\d+ is violated: .+"));
        assertThat(code).isEqualTo(1);
        for (int shard = 3; shard >= 1; shard--) {
            ordeal(SIM + " --shard " + shard + "/3");
        }
        assertThat(ordeal("merge")).isEqualTo(1);
        assertThat(lines()).isEqualTo(whole);

        Files.delete(results.resolve("shards/sim-register-53-58-3-of-3.json"));
        ordeal("merge");
        assertThat(out.toString()).contains("VIOLATED: shard 3 of 3 is missing");
    }

    @Test
    void missingShardIsUndecided() {
        assertThat(ordeal("sim register --seeds 1..2 --time 1s --shard 1/2")).isZero();
        assertThat(ordeal("merge")).isEqualTo(2);
        assertThat(lines()).endsWith("UNDECIDED: shard 2 of 2 is missing");
    }
}
