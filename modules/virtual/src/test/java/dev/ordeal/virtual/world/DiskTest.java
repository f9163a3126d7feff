package dev.ordeal.virtual.world;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tells disks what programs would do, and does it.
final class DiskTest {
    private static final long SECOND = 1_000_000_000;
    private static final int BLOCK = 4096;

    @TempDir private Path folder;
    private long nanos;
    private Disk disk = new Disk(() -> nanos, 1);

    private void append(Path path, String text) throws IOException {
        DiskFile file = opened(path);
        long length = Files.size(path);
        if (file.isWatched()) {
            disk.beforeWrite(file, length, length + text.length());
        }
        Files.writeString(path, text, APPEND);
    }

    private DiskFile opened(Path path) throws IOException {
        disk.beforeOpen(path, true, false);
        if (!Files.exists(path)) {
            Files.createFile(path);
        }
        return disk.opened(path);
    }

    private void replaceBlocks(Path path, int count, byte by) throws IOException {
        disk.beforeWrite(opened(path), 0, (long) count * BLOCK);
        try (FileChannel channel = FileChannel.open(path, CREATE, WRITE)) {
            channel.write(ByteBuffer.wrap(bytes(count, by)));
        }
    }

    private static byte[] bytes(int blocks, byte value) {
        byte[] bytes = new byte[blocks * BLOCK];
        java.util.Arrays.fill(bytes, value);
        return bytes;
    }

    @Test
    void onlyWhatWasSyncedIsSureToSurvive() throws IOException {
        Path log = folder.resolve("log");
        append(log, "safe");
        disk.fsync(opened(log));
        append(log, " lost");
        assertThat(disk.losePower(0).inWords()).isEqualTo("log (4 of its 9 bytes are left)");
        assertThat(log).hasContent("safe");
    }

    @Test
    void aWriteCanBeTorn() throws IOException {
        Set<String> left = new TreeSet<>();
        for (int seed = 0; seed < 200; seed++) {
            disk = new Disk(() -> nanos, seed);
            Path log = folder.resolve("log" + seed);
            append(log, "safe");
            disk.fsync(opened(log));
            append(log, " new");
            disk.losePower();
            left.add(Files.readString(log));
        }
        assertThat(left).containsExactly("safe", "safe ", "safe n", "safe ne", "safe new");
    }

    @Test
    void eachChangedBlockIsOldOrNewOrTornBetweenSectors() throws IOException {
        int blocks = 50;
        Path table = folder.resolve("table");
        replaceBlocks(table, blocks, (byte) 'o');
        disk.fsync(opened(table));
        replaceBlocks(table, blocks, (byte) 'n');
        disk.losePower(0.5);
        byte[] left = Files.readAllBytes(table);
        assertThat(left).hasSize(blocks * BLOCK);
        int changes = 0;
        for (int at = 1; at < left.length; at++) {
            if (left[at] != left[at - 1]) {
                changes++;
                assertThat(at % 512).isZero();
            }
        }
        assertThat(changes).isBetween(5, 2 * blocks);
    }

    @Test
    void aFileThatWasCutIsOldOrShort() throws IOException {
        Set<String> left = new TreeSet<>();
        for (int seed = 0; seed < 100; seed++) {
            disk = new Disk(() -> nanos, seed);
            Path file = folder.resolve("settings" + seed);
            append(file, "old");
            disk.fsync(opened(file));
            disk.beforeOpen(file, true, true);
            Files.writeString(file, "NEW!");
            disk.losePower();
            left.add(Files.readString(file));
        }
        assertThat(left).containsExactly("", "N", "NE", "NEW", "NEW!", "old");
    }

    private Path cut(String name) throws IOException {
        Path log = folder.resolve(name);
        append(log, "kept, cut off");
        disk.fsync(opened(log));
        disk.beforeTruncate(opened(log), 4);
        try (FileChannel channel = FileChannel.open(log, WRITE)) {
            channel.truncate(4);
        }
        return log;
    }

    @Test
    void whateverIsSyncedMakesAnEarlierCutSafe() throws IOException {
        Path log = cut("log");
        append(log, ", lost");
        disk.fsync(opened(folder.resolve("other")));
        disk.losePower(0);
        assertThat(log).hasContent("kept");
    }

    @Test
    void aCutIsSafeAfterSeconds() throws IOException {
        Path log = cut("log");
        nanos += 5 * SECOND;
        disk.losePower(0);
        assertThat(log).hasContent("kept");
    }

    @Test
    void aFileThatWasCutAndThenRenamedNeverHasTheNewNameAndTheOldEnd() throws IOException {
        Set<String> left = new TreeSet<>();
        for (int seed = 0; seed < 100; seed++) {
            disk = new Disk(() -> nanos, seed);
            Path open = cut("open" + seed);
            Path closed = folder.resolve("closed" + seed);
            disk.beforeRename(open, closed);
            Files.move(open, closed);
            disk.losePower();
            left.add(
                    Files.exists(open)
                            ? "open: " + Files.readString(open)
                            : "closed: " + Files.readString(closed));
        }
        assertThat(left).containsExactly("closed: kept", "open: kept", "open: kept, cut off");
    }

    @Test
    void aWriteThatSyncsItselfSurvivesAfterACut() throws IOException {
        Path log = cut("log");
        disk.beforeSyncedWrite(opened(log), 4, 10);
        Files.writeString(log, ", safe", APPEND);
        disk.losePower(0);
        assertThat(log).hasContent("kept, safe");
    }

    @Test
    void theKernelWritesWhatHasWaitedForLong() throws IOException {
        Path log = folder.resolve("log");
        append(log, "old enough");
        nanos += 36 * SECOND;
        append(log, ", too new");
        nanos += 4 * SECOND;
        disk.losePower(0);
        assertThat(log).hasContent("old enough");
    }

    @Test
    void whateverIsSyncedMakesAllEarlierNamesSafe() throws IOException {
        append(folder.resolve("first"), "lost");
        append(folder.resolve("second"), "safe");
        disk.fsync(opened(folder.resolve("second")));
        append(folder.resolve("third"), "lost");
        assertThat(disk.losePower(0).changedNames()).isOne();
        assertThat(folder.resolve("first")).isEmptyFile();
        assertThat(folder.resolve("second")).hasContent("safe");
        assertThat(folder.resolve("third")).doesNotExist();
    }

    @Test
    void namesAreSafeAfterSecondsAndLostInTheirOrder() throws IOException {
        append(folder.resolve("a"), "");
        nanos += 5 * SECOND;
        for (String name : new String[] {"b", "c", "d", "e"}) {
            append(folder.resolve(name), "");
        }
        disk.losePower(0.5);
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void aReplacedFileIsTheOldOneOrTheNewOne() throws IOException {
        Set<String> left = new TreeSet<>();
        for (int seed = 0; seed < 50; seed++) {
            disk = new Disk(() -> nanos, seed);
            Path file = folder.resolve("settings" + seed);
            Path next = folder.resolve("next" + seed);
            append(file, "old");
            disk.fsync(opened(file));
            append(next, "new");
            disk.beforeRename(next, file);
            Files.move(next, file, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
            disk.losePower();
            left.add(Files.readString(file));
        }
        assertThat(left).containsExactly("new", "old");
    }

    private Path link(Path file, String name) throws IOException {
        Path link = folder.resolve(name);
        disk.beforeLink(file, link);
        return Files.createLink(link, file);
    }

    @Test
    void whatIsSyncedByOneNameIsSafeByAll() throws IOException {
        Path log = folder.resolve("log");
        append(log, "one");
        disk.fsync(opened(log));
        Path link = link(log, "link");
        append(link, ",two");
        disk.fsync(opened(link));
        append(log, ",lost");
        disk.losePower(0);
        assertThat(log).hasContent("one,two");
        assertThat(link).hasContent("one,two");
    }

    @Test
    void aFileLivesOnByItsOtherName() throws IOException {
        Path temporary = folder.resolve("log.new");
        append(temporary, "one");
        DiskFile open = opened(temporary);
        disk.fsync(open);
        Path log = link(temporary, "log");
        disk.beforeUnlink(temporary);
        Files.delete(temporary);
        disk.fsync(open);
        append(log, ",lost");
        disk.losePower(0);
        assertThat(log).hasContent("one");
        assertThat(temporary).doesNotExist();
    }

    @Test
    void whatIsForTheTesterSurvives() throws IOException {
        Path notes = folder.resolve("notes");
        disk.spare(notes);
        append(notes, "for you");
        disk.failing(true);
        disk.checkWrite(opened(notes), 100);
        assertThat(disk.losePower(0).inWords()).isEmpty();
        assertThat(notes).hasContent("for you");
    }
}
