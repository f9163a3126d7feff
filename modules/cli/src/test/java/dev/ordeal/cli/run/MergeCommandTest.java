package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `--shard` and `./ordeal merge`.
final class MergeCommandTest {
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

    /// The output without what differs between two runs: durations, and the names of files.
    private List<String> lines() {
        return out.toString()
                .lines()
                .map(line -> line.replaceAll(" +(ms|\\d+)$", ""))
                .filter(line -> !line.contains("report: ") && !line.startsWith("shard "))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "[1]",
                "{\"command\":\"sim\",\"shard\":null,\"work\":{},\"results\":{}}"
            })
    void namesAFileThatNoShardWrote(String content) throws IOException {
        Path file = Files.writeString(results.resolve("other.json"), content);
        assertThat(ordeal("merge " + file)).isEqualTo(254);
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .contains("other.json is not the result of a shard");
    }

    @Test
    void mergedShardsPrintTheTableOfAllHistories() throws IOException {
        Path folder = Files.createDirectory(results.resolve("histories"));
        for (int i = 0; i < 7; i++) {
            Files.writeString(
                    folder.resolve(i + ".jsonl"),
                    """
                    {"time":1000,"process":0,"type":"invoke","f":"write","key":"x","value":1}
                    {"time":2000,"process":0,"type":"ok","f":"write","key":"x"}
                    {"time":3000,"process":1,"type":"invoke","f":"read","key":"x"}
                    {"time":4000,"process":1,"type":"ok","f":"read","key":"x","value":%s}
                    """
                            .formatted(i % 3));
        }
        String check = "check " + folder + " --model register";
        assertThat(ordeal(check)).isEqualTo(1);
        List<String> whole = lines();
        assertThat(whole).endsWith("2 valid, 5 violated, 0 undecided");
        for (int shard = 1; shard <= 3; shard++) {
            ordeal(check + " --shard " + shard + "/3");
        }
        assertThat(ordeal("merge")).isEqualTo(1);
        assertThat(lines()).isEqualTo(whole);
    }

    @Test
    void missingShardIsUndecided() {
        String run = "run register --system primary-backup --cluster sim --time 2s";
        assertThat(ordeal(run + " --seeds 1..2 --shard 1/2")).isZero();
        assertThat(ordeal("merge")).isEqualTo(2);
        assertThat(lines()).endsWith("UNDECIDED: shard 2 of 2 is missing");
    }

    @Test
    void refusesFolderWithoutResults() {
        assertThat(ordeal("merge " + results)).isEqualTo(254);
        assertThat(err.toString()).contains("has no results of shards");
    }
}
