package dev.ordeal.workloads.execute;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GrowingRecordTest {
    @Test
    void historyAndLogsGrowByWhatIsNewAndDataStayBehind(@TempDir Path source, @TempDir Path target)
            throws IOException {
        Files.createDirectories(source.resolve("nodes/n1/data"));
        List<String> files = List.of("history.jsonl", "nodes/n1/node.log", "nodes/n1/data/wal.log");

        try (GrowingRecord record = new GrowingRecord(source, target, () -> {})) {
            for (String text : List.of("one ", "two")) {
                for (String file : files) {
                    Files.writeString(
                            source.resolve(file),
                            text,
                            StandardOpenOption.CREATE,
                            StandardOpenOption.APPEND);
                }
                record.update();
            }
        }

        assertThat(target.resolve("history.jsonl")).hasContent("one two");
        assertThat(target.resolve("nodes/n1/node.log")).hasContent("one two");
        assertThat(target.resolve("nodes/n1/data")).doesNotExist();
    }
}
