package dev.ordeal.workloads.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.cluster.KeptData;
import dev.ordeal.results.record.RunDirectory;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeDataLimitTest {
    @TempDir Path folder;

    private Path writeData(String node, long bytes) throws IOException {
        Path file =
                Files.createDirectories(folder.resolve("nodes/" + node + "/data")).resolve("wal");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(bytes);
        }
        return file;
    }

    @Test
    void onlyTheNodeWithTooMuchDataLosesIt() throws IOException {
        Path small = writeData("n1", KeptData.MAX_BYTES);
        Path large = writeData("n2", KeptData.MAX_BYTES + 1);

        assertThat(NodeDataLimit.apply(new RunDirectory(folder)))
                .hasValue(
                        "note: the data of n2 is not kept, because it has more than 20 MB; --keep keeps all");
        assertThat(small).exists();
        assertThat(large).doesNotExist();
        assertThat(KeptData.isDropped(folder.resolve("nodes/n2"))).isTrue();
    }
}
