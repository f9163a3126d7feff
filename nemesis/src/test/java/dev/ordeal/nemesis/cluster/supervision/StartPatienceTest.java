package dev.ordeal.nemesis.cluster.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartPatienceTest {
    private static final long INTERVAL = Duration.ofSeconds(60).toNanos();

    @TempDir Path folder;

    private StartPatience patience() {
        return new StartPatience(Duration.ofSeconds(60), List.of(folder), 0);
    }

    private void write() throws IOException {
        Files.writeString(
                folder.resolve("node.log"),
                "loading\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    @Test
    void silentNodesGetOneInterval() {
        StartPatience patience = patience();
        assertThat(patience.isOver(INTERVAL - 1)).isFalse();
        assertThat(patience.isOver(INTERVAL)).isTrue();
        assertThat(patience.findExtendedLimit()).isEmpty();
    }

    @Test
    void nodesThatWriteGetMoreButNotForEver() throws IOException {
        StartPatience patience = patience();
        for (int i = 1; i < StartPatience.MAX_INTERVALS; i++) {
            write();
            assertThat(patience.isOver(i * INTERVAL)).as("interval %s", i).isFalse();
        }
        write();
        assertThat(patience.isOver(StartPatience.MAX_INTERVALS * INTERVAL)).isTrue();
        assertThat(patience.findExtendedLimit()).contains(Duration.ofMinutes(10));
    }

    @Test
    void aGrowingLogDoesNotCountOnceTheNodesAnswer() throws IOException {
        StartPatience patience = patience();
        write();
        patience.noteFailure("no connection: Connection refused");
        assertThat(patience.isOver(INTERVAL)).isFalse();
        assertThat(patience.toWait("n1").extendedUntilNanos()).isEqualTo(10 * INTERVAL);

        write();
        patience.noteFailure("HTTP 500: unknown read concern");
        assertThat(patience.toWait("n1").extendedUntilNanos()).isEqualTo(2 * INTERVAL);
        assertThat(patience.isOver(2 * INTERVAL)).isTrue();
    }

    @Test
    void nodesThatStopWritingGetNoMore() throws IOException {
        StartPatience patience = patience();
        write();
        assertThat(patience.isOver(INTERVAL)).isFalse();
        assertThat(patience.isOver(2 * INTERVAL)).isTrue();
    }
}
