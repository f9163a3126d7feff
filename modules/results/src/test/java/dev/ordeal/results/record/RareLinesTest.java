package dev.ordeal.results.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RareLinesTest {
    @TempDir Path folder;

    @Test
    void onlyNewAndRareLinesOfThePeriodAreChosen() throws IOException {
        Map<Integer, String> others =
                Map.of(
                        3,
                        "checkpoint 1",
                        40,
                        "rolling back 7 entries",
                        45,
                        "checkpoint 2",
                        90,
                        "shutting down");
        StringBuilder log = new StringBuilder();
        StringBuilder times = new StringBuilder();
        for (int nanos = 0; nanos < 100; nanos++) {
            log.append(others.getOrDefault(nanos, "connection " + nanos + " failed")).append('\n');
            times.append(nanos).append(' ').append(log.length()).append('\n');
        }
        Path node = Files.createDirectories(folder.resolve("nodes/n1"));
        Files.writeString(node.resolve("node.log"), log);
        Files.writeString(node.resolve("node.log.times"), times);

        RareLines rare =
                RareLines.find(
                        new RecordedLogs(new RunDirectory(folder), 0),
                        30,
                        60,
                        line -> line.replaceAll("\\d", ""));

        assertThat(rare.lines())
                .map(RecordedLogs.Line::text)
                .containsExactly("rolling back 7 entries", "checkpoint 2");
        assertThat(rare.frequentKinds()).containsExactly("connection  failed");
    }
}
