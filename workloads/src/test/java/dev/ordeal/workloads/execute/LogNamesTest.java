package dev.ordeal.workloads.execute;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogNamesTest {
    @Test
    void aHistoryDoesNotKeepTheFolderOfItsJvm(@TempDir Path run) throws IOException {
        Path history = run.resolve(InsideRun.HISTORY);
        Files.writeString(history, "n3 says… (" + run.resolve("nodes/n3/node.log") + ")\n{\"cut");

        SimulatedJvm.nameLogsAsInRecord(run);

        assertThat(Files.readString(history)).isEqualTo("n3 says… (nodes/n3/node.log)\n{\"cut");
    }
}
