package dev.ordeal.benchmarks.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a node restarts repeatedly with the data that the benchmark writes.
@Tag("nightly")
class RestartIT {
    @TempDir Path directory;

    @Test
    void nodeRestartsWithALog() throws Exception {
        Restart restart = new Restart(directory, 1_000);
        restart.writeLog();
        assertThatItComesBack(restart);
    }

    @Test
    void nodeRestartsWithASnapshot() throws Exception {
        Restart restart = new Restart(directory, 1_000);
        restart.writeSnapshot();
        assertThatItComesBack(restart);
    }

    private static void assertThatItComesBack(Restart restart) throws Exception {
        assertThat(restart.bytes()).isGreaterThan(100_000);
        for (int i = 0; i < 2; i++) {
            assertThat(restart.measure().time()).isPositive();
        }
    }
}
