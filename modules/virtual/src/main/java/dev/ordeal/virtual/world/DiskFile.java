package dev.ordeal.virtual.world;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A file that has been written to: what of it survives a loss of power. Only the part that was safe before needs a copy when it
/// changes, so appending costs nothing.
public final class DiskFile {
    static final int BLOCK = 4096;

    /// A disk writes as much at once, or nothing.
    private static final int SECTOR = 512;

    /// The kernel writes by itself what has waited for so long.
    private static final long LEAST_NANOS = 5_000_000_000L;

    private static final long MOST_NANOS = 35_000_000_000L;

    /// Stands for all blocks of zeros: mapped files are often large and nearly empty.
    private static final byte[] ZEROS = new byte[BLOCK];

    /// Logs cut off many megabytes of zeros at each start.
    private static final int BLOCKS_AT_ONCE = 16;

    private record Range(long from, long to) {}

    /// A part of the file that was safe is cut off. That reaches the disk as a change of a name does, by the [journal][Names].
    final class Cut {
        private final long length;

        private Cut(long length) {
            this.length = length;
        }

        /// Nothing is left to do if the whole file has become safe since.
        void reachesDisk() throws IOException {
            if (cuts.remove(this)) {
                safeUpTo(length);
            }
        }
    }

    private final LongSupplier nanos;
    private final SplittableRandom random;

    /// That of the disk that has used it last.
    Strictness strictness;

    /// Those whose power failure hits it. Only a [shared][SharedFiles] file has several.
    final Set<Disk> disks = new HashSet<>(2);

    /// Where it is; a rename moves it.
    Path path;

    /// As many bytes were there when it was last synced.
    private long safe;

    /// Blocks of the safe part that have changed since, as they were.
    private final SortedMap<Long, byte[]> before = new TreeMap<>();

    /// Blocks that a failed fsync has marked clean, as the disk has them. Programs read the new bytes, but no sync writes them.
    private final SortedMap<Long, byte[]> dropped = new TreeMap<>();

    private int writebackErrors;

    /// Whether it was renamed over another file since it was last safe.
    boolean replacesAnother;

    /// Those that are not safe yet, each shorter than the one before.
    private final Deque<Cut> cuts = new ArrayDeque<>(0);

    /// The length that it was given last, by a cut or in advance.
    private long sized;

    /// When the kernel writes what is not safe yet.
    private long written;

    /// Covers all parts that programs write to as to memory, which nobody sees.
    private @Nullable Range mapped;

    /// A write that is a sync too. It is told before it happens, and so becomes safe when the file is next looked at.
    private @Nullable Range writtenThrough;

    /// Stays open, because logs change the same blocks again and again.
    private @Nullable RandomAccessFile reading;

    /// Deleted, or replaced by another, while programs still write to it.
    boolean nameless;

    /// Not on this disk.
    boolean isElsewhere;

    DiskFile(Path path, LongSupplier nanos, SplittableRandom random, Strictness strictness) {
        this.strictness = strictness;
        this.path = path;
        this.nanos = nanos;
        this.random = random;
        isSafe();
    }

    /// Nothing is to be lost any more.
    private void isSafe() {
        safe = path.toFile().length();
        before.clear();
        cuts.clear();
        replacesAnother = false;
        written = nanos.getAsLong() + random.nextLong(LEAST_NANOS, MOST_NANOS);
    }

    boolean isDirty() throws IOException {
        if (path.toFile().length() != safe || !dropped.isEmpty()) {
            return true;
        }
        for (Map.Entry<Long, byte[]> block : before.entrySet()) {
            byte[] now = new byte[(int) Math.min(BLOCK, safe - block.getKey() * BLOCK)];
            read(block.getKey() * BLOCK, now);
            if (!Arrays.equals(block.getValue(), 0, now.length, now, 0, now.length)) {
                return true;
            }
        }
        return false;
    }

    boolean hasCuts() {
        return !cuts.isEmpty();
    }

    /// How often its dirty pages were dropped. Linux reports that once to each descriptor that was open then.
    public int writebackErrors() {
        return writebackErrors;
    }

    /// The disk fails to write the dirty pages, if there are any. The file's length reaches it by the journal.
    void failWriteback() throws IOException {
        settle();
        safeUpTo(path.toFile().length());
        if (before.isEmpty()) {
            return;
        }
        writebackErrors++;
        // Nobody sees whether a program writes mapped pages again, so they stay dirty.
        if (mapped == null) {
            dropped.putAll(before);
            before.clear();
            strictness.note(Strictness.Effect.PAGES_DROPPED, path);
        }
    }

    /// A page that is written to is dirty again as a whole.
    private void redirty(long from, long to) {
        if (!dropped.isEmpty() && from < to) {
            SortedMap<Long, byte[]> pages = dropped.subMap(from / BLOCK, Math.ceilDiv(to, BLOCK));
            before.putAll(pages);
            pages.clear();
        }
    }

    /// Whether the disk must hear of each change. Appending to a new file costs nothing.
    public boolean isWatched() {
        return !isElsewhere && (safe > 0 || writtenThrough != null || nanos.getAsLong() >= written);
    }

    /// Told before bytes change.
    void beforeWrite(long from, long to) throws IOException {
        if (nameless || isElsewhere) {
            return;
        }
        age();
        redirty(from, to);
        remember(from, to);
    }

    /// Told before it gets another length.
    ///
    /// @return null unless that cuts off what a loss of power would leave
    @Nullable Cut beforeTruncate(long length) throws IOException {
        if (nameless || isElsewhere) {
            return null;
        }
        beforeWrite(length, Long.MAX_VALUE);
        sized = length;
        if (length >= (cuts.isEmpty() ? safe : cuts.getLast().length)) {
            return null;
        }
        cuts.add(new Cut(length));
        return cuts.getLast();
    }

    /// Told before a write that is a sync of its own bytes, as with `O_DSYNC`.
    void beforeSyncedWrite(long from, long to) throws IOException {
        if (!nameless && !isElsewhere) {
            age();
            redirty(from, to);
            writtenThrough = new Range(from, to);
        }
    }

    private void settle() throws IOException {
        Range range = writtenThrough;
        if (range != null) {
            writtenThrough = null;
            sync(range.from, range.to);
        }
    }

    private void remember(long from, long to) throws IOException {
        long end = Math.min(to, safe);
        if (from >= end) {
            return;
        }
        byte[] part = {};
        long partFrom = 0;
        for (long block = from / BLOCK; block * BLOCK < end; block++) {
            if (before.containsKey(block)) {
                continue;
            }
            long at = block * BLOCK;
            if (at >= partFrom + part.length) {
                part =
                        part.length > 0
                                ? part
                                : new byte
                                        [BLOCK
                                                * (int)
                                                        Math.min(
                                                                BLOCKS_AT_ONCE,
                                                                Math.ceilDiv(end - at, BLOCK))];
                partFrom = at;
                read(at, part);
            }
            byte[] onDisk = dropped.remove(block);
            before.put(
                    block,
                    onDisk == null
                            ? blockIn(part, (int) (at - partFrom), (int) Math.min(BLOCK, safe - at))
                            : onDisk);
        }
    }

    private static byte[] blockIn(byte[] part, int from, int size) {
        return Arrays.equals(part, from, from + size, ZEROS, 0, BLOCK)
                ? ZEROS
                : Arrays.copyOfRange(part, from, from + size);
    }

    /// Notices that the kernel has written a mapped file. No program has run since it did.
    ///
    /// @return when it does so next
    long ageMapped() throws IOException {
        if (mapped == null) {
            return Long.MAX_VALUE;
        }
        if (nanos.getAsLong() >= written) {
            sync();
        }
        return written;
    }

    /// Notices that the kernel has written what changed. It cannot see when a program writes to memory, and so leaves that unsafe.
    void age() throws IOException {
        settle();
        if (nanos.getAsLong() >= written && mapped == null) {
            isSafe();
        }
    }

    private void read(long from, byte[] bytes) throws IOException {
        if (reading == null) {
            reading = new RandomAccessFile(path.toFile(), "r");
        }
        reading.seek(from);
        int at = 0;
        for (int count;
                at < bytes.length && (count = reading.read(bytes, at, bytes.length - at)) > 0; ) {
            at += count;
        }
        Arrays.fill(bytes, at, bytes.length, (byte) 0);
    }

    void sync() throws IOException {
        if (nameless || isElsewhere) {
            return;
        }
        writtenThrough = null;
        isSafe();
        if (mapped != null) {
            remember(mapped.from, mapped.to);
        }
    }

    /// Part of the file becomes memory that the program can write.
    void beforeMmap(long from, long to) throws IOException {
        beforeWrite(from, to);
        mapped =
                mapped == null
                        ? new Range(from, to)
                        : new Range(Math.min(from, mapped.from), Math.max(to, mapped.to));
    }

    /// The program syncs a part, after the journal. That makes a length safe, too, that was given in advance.
    void sync(long from, long to) throws IOException {
        if (nameless || isElsewhere) {
            return;
        }
        settle();
        long reach = Math.max(Math.max(to, sized), mapped == null ? 0 : mapped.to);
        safeUpTo(Math.max(safe, Math.min(reach, path.toFile().length())));
        before.subMap(from / BLOCK, Math.ceilDiv(to, BLOCK)).clear();
        if (mapped != null) {
            remember(Math.max(from / BLOCK * BLOCK, mapped.from), Math.min(to, mapped.to));
        }
    }

    /// The disk has this length now. What it grows by reads as zeros.
    private void safeUpTo(long length) throws IOException {
        if (length == safe) {
            return;
        }
        long kept = Math.min(safe, length);
        long last = kept / BLOCK;
        remember(last * BLOCK, kept);
        byte[] end = Arrays.copyOf(before.getOrDefault(last, ZEROS), (int) (kept % BLOCK));
        before.tailMap(last).clear();
        for (long block = last; block * BLOCK < length; block++) {
            before.put(block, block == last ? Arrays.copyOf(end, BLOCK) : ZEROS);
        }
        safe = length;
    }

    void close() throws IOException {
        settle();
        if (reading != null) {
            reading.close();
            reading = null;
        }
    }

    /// Gives a file with today's bytes those that a loss of power leaves.
    ///
    /// @param kept how much of what is not safe reached the disk all the same, from 0 to 1
    void restore(File file, double kept) throws IOException {
        // A program may write a file whose mode does not let an ordinary user do so.
        boolean wasReadOnly = !file.canWrite() && file.setWritable(true);
        rollBack(file, kept);
        if (wasReadOnly) {
            file.setWritable(false);
        }
    }

    private void rollBack(File file, double kept) throws IOException {
        // Nothing that followed a cut is there without it. The journal may be ahead of all data.
        boolean losesAll =
                !cuts.isEmpty()
                        || (strictness.isOn && kept < 1 && strictness.random.nextInt(4) == 0);
        double share = losesAll ? 0 : kept;
        try (RandomAccessFile writing = new RandomAccessFile(file, "rw")) {
            for (Map.Entry<Long, byte[]> block : dropped.entrySet()) {
                long start = block.getKey() * BLOCK;
                writing.seek(start);
                writing.write(
                        block.getValue(), 0, Math.clamp(safe - start, 0, block.getValue().length));
            }
            if (replacesAnother && cuts.isEmpty() && kept > 0 && strictness.random.nextInt(3) > 0) {
                return; // Its bytes went before the rename, as on ext4.
            }
            for (Map.Entry<Long, byte[]> block : before.entrySet()) {
                long start = block.getKey() * BLOCK;
                int size = (int) Math.min(block.getValue().length, safe - start);
                if (size > 0 && !has(writing, start, block.getValue(), size)) {
                    int from = share > 0 ? firstLost(share) : 0;
                    writing.seek(start + Math.min(from, size));
                    writing.write(block.getValue(), Math.min(from, size), Math.max(0, size - from));
                }
            }
            long added = Math.max(0, writing.length() - safe);
            long arrived = share > 0 ? part(added, share) : 0;
            writing.setLength(safe + arrived);
            if (replacesAnother && (arrived < added || !before.isEmpty())) {
                strictness.note(Strictness.Effect.RENAMED_WITHOUT_DATA, path);
            }
            if (strictness.isOn
                    && share > 0
                    && arrived < added
                    && strictness.random.nextBoolean()) {
                // The new length has reached the disk, but only some sectors of the data.
                writing.setLength(Math.max(safe, (safe + arrived) / SECTOR * SECTOR));
                writing.setLength(safe + added);
                strictness.note(Strictness.Effect.ZEROS_APPENDED, path);
            }
        }
    }

    private static boolean has(RandomAccessFile file, long start, byte[] bytes, int size)
            throws IOException {
        byte[] found = new byte[size];
        file.seek(start);
        return file.read(found) == size && Arrays.equals(found, 0, size, bytes, 0, size);
    }

    /// Where the old bytes of a changed block begin: mostly at its start or its end, and sometimes between two sectors.
    private int firstLost(double share) {
        double drawn = random.nextDouble();
        if (Math.abs(drawn - share) < 0.1) {
            return SECTOR * random.nextInt(BLOCK / SECTOR);
        }
        return drawn < share ? BLOCK : 0;
    }

    /// How much of the new end of the file is there. It can stop in the middle of a write.
    private long part(long added, double share) {
        return (long) (added * Math.min(1, 2 * share * random.nextDouble()));
    }
}
