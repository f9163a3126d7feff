package dev.ordeal.nemesis.cluster.disks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LoopDiskIT {
    private static final byte[] ONES = new byte[1 << 16];
    private static final int BLOCK = 4_096;
    private static final int TAIL = 100;

    static {
        Arrays.fill(ONES, (byte) 1);
    }

    @TempDir Path cluster;
    private Path folder = Path.of("");

    @BeforeEach
    void needsRoot() {
        LoopDisk.whyNot().ifPresent(Assumptions::abort);
        folder = cluster.resolve("n1");
    }

    @Test
    void aPowerLossLosesWhatWasNotSynced() throws IOException {
        try (LoopDisk disk = LoopDisk.open(cluster, "n1")) {
            Path file = folder.resolve("data/log");
            try (FileChannel log =
                            FileChannel.open(
                                    file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileChannel parent = FileChannel.open(folder.resolve("data"))) {
                log.write(ByteBuffer.wrap(new byte[1_000]));
                log.force(true);
                parent.force(true);
                log.write(ByteBuffer.wrap(new byte[1_000]));
            }
            disk.losePower(() -> assertThat(file).hasSize(2_000));
            assertThat(file).hasSize(1_000);
        }
        assertThat(folder.resolve("data/log")).hasSize(1_000);
        assertThat(folder).isDirectoryNotContaining("glob:**disk*");
    }

    @Test
    void aFullDiskTakesNothingUntilThereIsRoomAgain() throws Exception {
        try (LoopDisk disk = LoopDisk.open(cluster, "n1")) {
            Path file = folder.resolve("data/log");
            disk.fill();
            assertThat(disk.isFull()).isTrue();
            assertThatThrownBy(() -> Files.write(file, new byte[1 << 20]))
                    .isInstanceOf(IOException.class);
            disk.losePower(() -> {});
            assertThat(disk.isFull()).isTrue();
            assertThat(
                            new ProcessBuilder("sync", "-f", folder.resolve("disk").toString())
                                    .start()
                                    .waitFor())
                    .isZero();
            disk.empty();
            disk.losePower(() -> {});
            assertThat(disk.isFull()).isFalse();
            Files.write(file, new byte[1 << 20]);
        }
    }

    @Test
    void whatCouldNotBeSyncedIsThereUntilTheDiskIsRepaired() throws IOException {
        try (LoopDisk disk = LoopDisk.open(cluster, "n1")) {
            Path file = folder.resolve("data/log");
            assertThat(disk.syncFailure()).isEmpty();
            try (FileChannel log =
                    FileChannel.open(
                            file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                log.write(ByteBuffer.wrap(ONES, 0, ONES.length - TAIL));
                log.force(true);
                disk.failSyncs();
                assertThat(disk.syncFailure()).isPresent();
                // This begins in a block that is on the disk already.
                log.write(ByteBuffer.wrap(ONES));
                assertThatThrownBy(() -> log.force(true)).isInstanceOf(IOException.class);
                // The kernel reports the loss once.
                log.force(true);
            }
            assertThat(ones(file)).isEqualTo(2 * ONES.length - TAIL);
            disk.losePower(() -> {});
            assertThat(disk.syncFailure()).isPresent();
            disk.repair(() -> {});
            assertThat(disk.syncFailure()).isEmpty();
            assertThat(ones(file)).isBetween(ONES.length - TAIL, ONES.length);
        }
    }

    /// As in the logs of etcd, whose blocks are reserved and lie side by side. The kernel then writes both with one request.
    @Test
    void aSyncFailsIfOnlyTheBeginningOfItsDataCanBeWritten() throws Exception {
        try (LoopDisk disk = LoopDisk.open(cluster, "n1")) {
            Path file = folder.resolve("data/log");
            Process reserved = new ProcessBuilder("fallocate", "-l", "1M", file.toString()).start();
            assertThat(reserved.waitFor()).isZero();
            try (FileChannel log = FileChannel.open(file, StandardOpenOption.WRITE)) {
                log.write(ByteBuffer.wrap(ONES, 0, BLOCK - TAIL));
                log.force(true);
                disk.failSyncs();
                log.write(ByteBuffer.wrap(ONES, 0, 2 * TAIL));
                assertThatThrownBy(() -> log.force(true)).isInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void aSlowDiskLetsSyncsWaitAndIsFastAgainWhenTheScriptWasKilled() {
        try (LoopDisk disk = LoopDisk.open(cluster, "n1")) {
            disk.slowSyncs(Duration.ofMillis(300));
            assertThat(disk.slowSync())
                    .hasValueSatisfying(
                            took -> assertThat(took).isGreaterThan(Duration.ofMillis(150)));
            disk.fill();
            assertThat(disk.slowSync()).isPresent();
            disk.empty();
            ProcessHandle.current()
                    .children()
                    .filter(child -> child.info().command().orElse("").endsWith("bash"))
                    .forEach(ProcessHandle::destroyForcibly);
            disk.slowSyncs(Duration.ZERO);
            assertThat(disk.slowSync()).isEmpty();
            assertThat(disk.syncFailure()).isEmpty();
        }
    }

    private static int ones(Path file) throws IOException {
        int ones = 0;
        for (byte each : Files.readAllBytes(file)) {
            ones += each;
        }
        return ones;
    }
}
