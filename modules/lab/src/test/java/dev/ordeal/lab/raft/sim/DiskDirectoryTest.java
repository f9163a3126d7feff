package dev.ordeal.lab.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.simulated.SimulatedDisk;
import dev.ordeal.node.store.Directory;
import dev.ordeal.node.store.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DiskDirectoryTest {
    private final List<String> wastes = new ArrayList<>();
    private final Directory directory =
            new DiskDirectory(
                    "n1", new SimulatedDisk("n1"), 100, () -> {}, moment -> {}, wastes::add);

    @Test
    void aSyncWithoutAChangeIsWaste() throws IOException {
        try (Directory.File file = directory.create("log")) {
            file.sync(); // what an earlier process may have written
            file.write(ByteBuffer.wrap(new byte[] {1}), 0);
            file.sync();
            assertThat(wastes).isEmpty();
            file.sync();
        }
        assertThat(wastes).containsExactly("syncs log again, which has not changed");
    }

    @Test
    void theSameVoteIsStoredOnce() throws IOException {
        directory.replace(
                Disk.VOTE, ByteBuffer.wrap(new byte[] {1, 2}), ByteBuffer.wrap(new byte[] {3}));
        directory.replace(
                Disk.VOTE, ByteBuffer.wrap(new byte[] {1, 2}), ByteBuffer.wrap(new byte[] {4}));
        directory.replace(Disk.VOTE, ByteBuffer.wrap(new byte[] {1, 2}));
        directory.replace(Disk.VOTE, ByteBuffer.wrap(new byte[] {1, 2, 3}));
        assertThat(wastes).isEmpty();
        directory.replace(
                Disk.VOTE, ByteBuffer.wrap(new byte[] {1}), ByteBuffer.wrap(new byte[] {2, 3}));
        assertThat(wastes).containsExactly("stores the same term and vote again");
    }

    @Test
    void aFullLogFileEnds() throws IOException {
        try (Directory.File file = directory.create("log-0000000000000001")) {
            file.write(ByteBuffer.wrap(new byte[120]), 0);
            assertThat(wastes).isEmpty();
            file.write(ByteBuffer.wrap(new byte[1]), 120);
        }
        assertThat(wastes).singleElement().asString().startsWith("writes at byte 120 of log-");
    }

    @Test
    void filesAreClosed() throws IOException {
        for (int i = 0; i < 10; i++) {
            directory.create("closed").close();
        }
        assertThat(wastes).isEmpty();
        for (int i = 0; i < 5; i++) {
            var _ = directory.create("open");
        }
        assertThat(wastes).containsExactly("has 5 open files, and needs 2");
    }
}
