package dev.ordeal.results.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecordedLogsTest {
    private static final String LINE =
            "the power failed and undid wal (0 of its 9 bytes are left), a, b (4 of its 4 bytes are left), changed names: 2\n";

    @TempDir private Path directory;

    private List<PowerLoss> losses() {
        return new RecordedLogs(new RunDirectory(directory), 0)
                .nearest(new TreeSet<>(List.of(0L)), 10).lines().stream()
                        .flatMap(line -> line.undone().stream())
                        .toList();
    }

    @Test
    void theLogIsParsedOnlyIfTheRecordLacksThePowerFailures() throws IOException {
        Path node = Files.createDirectories(directory.resolve("nodes/db"));
        Files.writeString(node.resolve("node.log"), LINE + LINE);
        Files.writeString(
                node.resolve("node.log.times"),
                "1 %s\n2 %s\n".formatted(LINE.length(), 2 * LINE.length()));
        PowerLoss parsed =
                new PowerLoss(
                        List.of(new PowerLoss.File("wal", 9, 0), new PowerLoss.File("a, b", 4, 4)),
                        2);
        assertThat(losses()).containsExactly(parsed, parsed);
        assertThat(parsed.inWords())
                .isEqualTo("wal (0 of its 9 bytes are left), a, b, changed names: 2");

        Files.writeString(
                node.resolve(PowerLoss.FILE),
                "{\"logOffset\":0,\"files\":[{\"name\":\"db\",\"bytes\":7,\"bytesLeft\":3}],\"changedNames\":0}\n");
        assertThat(losses())
                .containsExactly(new PowerLoss(List.of(new PowerLoss.File("db", 7, 3)), 0));
    }
}
