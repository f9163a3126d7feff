package dev.ordeal.results.report.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.SampleRun;
import dev.ordeal.results.report.nodes.MessageDiagramTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

public final class TimelineRowsTest {
    @TempDir private Path folder;

    /// Writes a log whose lines are a millisecond apart.
    public static void log(Path run, String node, long firstNanos, List<String> lines)
            throws IOException {
        Path directory = Files.createDirectories(new RunDirectory(run).node(node));
        long nanos = SampleRun.facts(SampleRun.Shape.small()).originNanos() + firstNanos;
        List<String> times = new ArrayList<>();
        int length = 0;
        for (String line : lines) {
            length += line.getBytes(StandardCharsets.UTF_8).length + 1;
            times.add((nanos + 1_000_000L * times.size()) + " " + length);
        }
        Files.write(directory.resolve("node.log"), lines);
        Files.write(directory.resolve("node.log.times"), times);
    }

    private List<String> rows() throws IOException {
        return TimelineRows.of(MessageDiagramTest.run(folder, "")).rows().stream()
                .map(row -> (row.node() + " " + row.text()).strip())
                .toList();
    }

    @Test
    void linesOfAllNodesAreMergedByTime() throws IOException {
        log(folder, "n2", 900_500_000, List.of("größer", "\u001b[32mstored\u001b[0m"));
        log(folder, "n1", 901_000_000, List.of("alone"));

        assertThat(rows()).containsSequence("n2 größer", "n1 alone", "n2 stored");
    }

    @Test
    void neitherAFloodNorADamagedLogHidesAnotherNode() throws IOException {
        log(folder, "n1", 0, IntStream.range(0, 9_000).mapToObj(i -> "at " + i).toList());
        log(folder, "n2", 0, List.of("lost"));
        Files.writeString(folder.resolve("nodes/n2/node.log.times"), "12");
        log(folder, "n3", 400_000_000, List.of("quiet"));

        assertThat(rows())
                .contains("n3 quiet", "n1 at 950")
                .doesNotContain("n1 at 8000")
                .doesNotHaveDuplicates();
    }
}
