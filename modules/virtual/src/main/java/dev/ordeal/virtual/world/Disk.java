package dev.ordeal.virtual.world;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The disk of one machine. Its files are real files; it remembers what a loss of power would undo: bytes ([DiskFile]) and names
/// ([Names]) that were not synced, and not old enough for the kernel to write them by itself. Processes that follow each other on the machine share it. Whoever lets them in tells it what they are
/// about to do, by absolute paths without `.` and `..`. Names of the same file share what is known of it.
public final class Disk {
    public final DiskLog log;

    private final LongSupplier nanos;
    private final SplittableRandom random;
    private SharedFiles shared = new SharedFiles(List.of());
    private Map<Path, DiskFile> files = shared.files;
    private final Strictness strictness;
    final Names names;

    Supplier<Set<String>> openFiles = Set::of;
    private Predicate<Path> isDurable = path -> false;
    private final Set<Path> syncedDurable = new TreeSet<>();

    /// Files that only seem to be on it.
    private final Set<Path> elsewhere = new HashSet<>();

    /// A folder that the machine has in its memory; null if it has none.
    private @Nullable Path memory;

    /// When the kernel next writes a mapped file by itself, at the earliest.
    private long mappedWritten = Long.MAX_VALUE;

    /// Whether it hears of each moment at which a program [runs][#beforeTurn].
    private boolean hearsOfRuns;

    private final CrashPoint crashPoint = new CrashPoint();
    private Duration extra = Duration.ZERO;
    private boolean full;
    private boolean failing;

    /// Whether a strict disk that is full has one block left.
    private boolean hasLastBlock;

    /// @param nanos the time since the start of the run
    Disk(LongSupplier nanos, long seed) {
        this.nanos = nanos;
        this.log = new DiskLog(nanos);
        this.random = new SplittableRandom(seed);
        this.strictness = new Strictness(seed);
        this.names = new Names(strictness);
    }

    /// From now on it leaves what ext4, XFS or btrfs can leave. A disk is lenient at first.
    public void makeStrict() {
        strictness.isOn = true;
    }

    /// What it has done that a lenient disk never does, in sentences that name the real file systems that do it.
    public List<String> strictEffects() {
        return strictness.effects();
    }

    Stream<SplittableRandom> generators() {
        return Stream.of(random, strictness.random);
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void work(Work work) {
        try {
            work.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // Faults

    /// Makes each write and each sync take this much longer; zero ends it.
    public void slow(Duration longer) {
        extra = longer;
    }

    /// Whether there is no room for more: files cannot grow.
    public void full(boolean on) {
        full = on;
        hasLastBlock = on && strictness.random.nextBoolean();
    }

    /// Whether writes and syncs fail, as on a broken disk. On a strict one, only what must reach the disk fails.
    public void failing(boolean on) {
        failing = on;
    }

    public boolean isSlow() {
        return !extra.isZero();
    }

    public boolean isFull() {
        return full;
    }

    public boolean isFailing() {
        return failing;
    }

    /// Lets a file survive what happens to this disk: what a program writes there is for whoever tests it.
    public void spare(Path path) {
        elsewhere.add(path);
    }

    /// Leaves a folder to the memory of the machine: the faults of the disk spare it, and a loss of power empties it.
    public void keepInMemory(Path folder) {
        memory = folder;
    }

    /// Makes each change of these files durable at once. The faults of the disk spare them.
    public void keepDurable(Predicate<Path> paths) {
        isDurable = paths;
    }

    /// Those of the [durable][#keepDurable] files that a program has synced, and so takes for data.
    public List<Path> syncedDurableFiles() {
        return List.copyOf(syncedDurable);
    }

    /// Whether a path is in memory, or durable.
    public boolean isOffDisk(Path path) {
        return isInMemory(path) || isDurable.test(path);
    }

    private boolean isInMemory(Path path) {
        return memory != null && path.startsWith(memory);
    }

    private boolean isElsewhere(Path path) {
        return elsewhere.contains(path) || isOffDisk(path);
    }

    void share(SharedFiles with) {
        shared = with;
        files = with.files;
    }

    public boolean sharesFiles() {
        return !shared.isEmpty();
    }

    /// Says who knows the paths that the machine's programs have open, for the power failure of a machine that [shares][SharedFiles] them.
    public void askForOpenFiles(Supplier<Set<String>> paths) {
        openFiles = paths;
    }

    private List<DiskFile> ownFiles() {
        return files.values().stream()
                .filter(file -> file.disks.contains(this))
                .distinct()
                .toList();
    }

    /// Whether writes need [#checkWrite], or take longer.
    public boolean isSick() {
        return full || failing || isSlow();
    }

    /// How much longer each write and each sync takes than usual.
    public long extraNanos() {
        return extra.toNanos();
    }

    /// From now on a program that has made a name safe is held before its next sync, until [#losePower].
    public void seekBadMoment() {
        crashPoint.seek();
    }

    /// Whether a program is held.
    public boolean isAtBadMoment() {
        return crashPoint.isReached();
    }

    /// Lets the program go on if it is not held yet.
    public void stopSeeking() {
        crashPoint.stopSeeking();
    }

    /// What the machine finds when it starts again after a loss of power. Its processes have ended before. Half of the losses undo everything
    /// that was not safe; the others leave a part of it, whose last write can be torn.
    public UndoneChanges losePower() {
        return losePower(random.nextBoolean() ? 0 : random.nextDouble());
    }

    /// The same with a given share.
    ///
    /// @param kept how much of what was not safe has reached the disk all the same, from 0 to 1
    public UndoneChanges losePower(double kept) {
        crashPoint.over();
        if (hearsOfRuns) {
            beforeTurn();
        }
        Map<Path, Long> sizes = new TreeMap<>();
        List<UndoneChanges.File> undone = new ArrayList<>();
        int[] changedNames = {0};
        work(() -> {
            shared.beforePowerFailure(this);
            names.writePart(nanos.getAsLong(), kept, random);
            for (DiskFile file : ownFiles()) {
                file.age();
                if (Files.isRegularFile(file.path) && file.isDirty()) {
                    sizes.put(file.path, Files.size(file.path));
                    file.restore(file.path.toFile(), kept);
                }
                file.close();
            }
            files.values().removeIf(file -> file.disks.contains(this));
            emptyMemory();
            changedNames[0] = names.undo(kept);
            // Without its name, nothing of a file is left.
            sizes.forEach((path, size) ->
                    undone.add(
                            new UndoneChanges.File(
                                    String.valueOf(path.getFileName()),
                                    size,
                                    path.toFile().length())));
        });
        return new UndoneChanges(undone, changedNames[0]);
    }

    private void emptyMemory() throws IOException {
        if (memory != null) {
            try (Stream<Path> all = Files.list(memory)) {
                for (Path each : all.toList()) {
                    Names.delete(each);
                }
            }
        }
    }

    // What programs do; each is told before it happens

    /// A program goes on, and may write to mapped files unseen. Those that the kernel has written meanwhile are safe as they are now. Where
    /// nobody tells the disk of this, mapped files are safe only after a sync.
    public void beforeTurn() {
        hearsOfRuns = true;
        if (nanos.getAsLong() >= mappedWritten) {
            mappedWritten = Long.MAX_VALUE;
            work(() -> {
                for (DiskFile file : files.values()) {
                    mappedWritten = Math.min(mappedWritten, file.ageMapped());
                }
            });
        }
    }

    private DiskFile file(Path path) {
        DiskFile known = files.get(path);
        if (known == null) {
            known = sameFile(path);
            if (known == null) {
                known = new DiskFile(path, nanos, random, strictness);
            }
            files.put(path, known);
        }
        known.disks.add(this);
        known.strictness = strictness;
        return known;
    }

    /// What is known of a file by another name.
    private @Nullable DiskFile sameFile(Path path) {
        try {
            if (Files.isRegularFile(path) && (int) Files.getAttribute(path, "unix:nlink") > 1) {
                for (DiskFile each : files.values()) {
                    if (Files.isRegularFile(each.path) && Files.isSameFile(each.path, path)) {
                        return each;
                    }
                }
            }
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A file is opened to be written.
    public void beforeOpen(Path path, boolean creates, boolean truncates) {
        if (isElsewhere(path)) {
            return;
        }
        work(() -> {
            shared.beforeUse(this, path);
            if (Files.isRegularFile(path)) {
                DiskFile file = file(path);
                if (truncates) {
                    beforeTruncate(file, 0);
                }
            } else if (creates && !Files.exists(path)) {
                files.remove(path);
                names.create(nanos.getAsLong(), path);
            }
        });
    }

    /// A file was opened to be written. What is written to it is told with what this returns, because its name can change.
    public DiskFile opened(Path path) {
        if (isElsewhere(path)) {
            DiskFile file = new DiskFile(path, nanos, random, strictness);
            file.isElsewhere = true;
            return file;
        }
        return file(path);
    }

    /// Why bytes cannot be written up to this position; null if they can.
    ///
    /// @param file null: it is not there yet
    public @Nullable ErrorCode writeError(@Nullable DiskFile file, long to) {
        if (file != null && file.isElsewhere) {
            return null;
        }
        if (failing && !strictness.isOn) {
            return ErrorCode.EIO;
        }
        return full && (file == null || to > file.path.toFile().length()) ? ErrorCode.ENOSPC : null;
    }

    /// Takes room for a write for which a full disk has none. A strict disk fills the file's last block, and perhaps its own.
    ///
    /// @return how many of the bytes fit
    public long takeLastRoom(DiskFile file, long from, long to) {
        if (!strictness.isOn) {
            return 0;
        }
        long end = Math.ceilDiv(file.path.toFile().length(), DiskFile.BLOCK) * DiskFile.BLOCK;
        if (hasLastBlock && from <= end && end < to) {
            hasLastBlock = false;
            end += DiskFile.BLOCK;
        }
        if (from < end && end < to) {
            strictness.note(Strictness.Effect.SHORT_WRITE, file.path);
        }
        return Math.clamp(end - from, 0, to - from);
    }

    /// Whether a write to this file fails if it bypasses the page cache, or is a sync too.
    public boolean failsWriteThrough(DiskFile file) {
        return failing && !file.isElsewhere;
    }

    /// Whether an [#fsync] of this file drops its dirty pages now, and counts that as a [DiskFile#writebackErrors()].
    public boolean dropsPagesOf(DiskFile file) {
        return failing
                && strictness.isOn
                && !file.nameless
                && !file.isElsewhere
                && Files.isRegularFile(file.path);
    }

    /// Throws the [#writeError] as the JDK does.
    public void checkWrite(@Nullable DiskFile file, long to) throws IOException {
        ErrorCode error = writeError(file, to);
        if (error != null) {
            throw new IOException(error.message);
        }
    }

    /// Whether a program that is about to sync has to wait: look again after a moment. It waits for a loss of power.
    public boolean holds() {
        return crashPoint.holds();
    }

    public void checkSync() throws IOException {
        if (failing) {
            throw new IOException(ErrorCode.EIO.message);
        }
    }

    /// Bytes of a file are about to change; `to` is exclusive.
    public void beforeWrite(DiskFile file, long from, long to) {
        log.add("write", file);
        work(() -> file.beforeWrite(from, to));
    }

    /// A file is about to be cut, or to grow by zeros.
    public void beforeTruncate(DiskFile file, long length) {
        log.add("truncate", file);
        work(() -> {
            shared.beforeUse(this, file.path);
            DiskFile.Cut cut = file.beforeTruncate(length);
            if (cut != null) {
                names.truncate(nanos.getAsLong(), file.path, cut);
            }
        });
    }

    /// Bytes are about to change by a write that is a sync of its own bytes, as with `O_DSYNC`.
    public void beforeSyncedWrite(DiskFile file, long from, long to) {
        log.add("synced write", file);
        work(() -> {
            file.beforeSyncedWrite(from, to);
            noteIfDurable(file);
            if (!file.isElsewhere) {
                syncNames(file);
            }
        });
    }

    /// Everything is synced.
    public void sync() {
        log.add("sync", (Path) null);
        work(() -> {
            for (DiskFile file : files.values()) {
                if (file.disks.contains(this) || shared.contains(file.path)) {
                    file.sync();
                }
            }
            shared.commitOthers(this, shared::contains);
            syncNames();
        });
    }

    public void fsync(DiskFile file) {
        log.add("fsync", file);
        noteIfDurable(file);
        if (isInMemory(file.path)) {
            return;
        }
        work(() -> {
            if (dropsPagesOf(file)) {
                syncNames(file);
                file.failWriteback();
            } else {
                file.sync();
                syncNames(file);
            }
        });
    }

    /// A file or a folder is synced that was opened to be read. Only for a lenient disk.
    public void fsync(Path path) {
        log.add("fsync", path);
        work(() -> {
            DiskFile file = files.get(path);
            if (file != null) {
                file.sync();
            }
            syncNames();
        });
    }

    private void noteIfDurable(DiskFile file) {
        if (file.isElsewhere && isDurable.test(file.path)) {
            syncedDurable.add(file.path);
        }
    }

    private void syncNames() throws IOException {
        if (names.sync()) {
            crashPoint.comes();
        }
    }

    /// Makes the names safe that a sync of this file or directory covers.
    private void syncNames(DiskFile file) throws IOException {
        shared.beforeUse(this, file.path);
        if (!strictness.isOn || names.isEmpty()) {
            syncNames();
            return;
        }
        List<Path> links = new ArrayList<>(List.of(file.path));
        files.forEach((name, other) -> {
            if (other.equals(file) && !name.equals(file.path)) {
                links.add(name);
            }
        });
        if (names.sync(nanos.getAsLong(), links)) {
            crashPoint.comes();
        }
        names.commitCuts(file);
    }

    /// A part of a file becomes memory of a program, which writes to it as it likes.
    public void beforeMmap(DiskFile file, long from, long to) {
        work(() -> file.beforeMmap(from, to));
        mappedWritten = 0; // It is looked up when a program goes on.
    }

    /// A program syncs a part of a file that is its memory.
    public void msync(DiskFile file, long from, long to) {
        log.add("msync", file);
        noteIfDurable(file);
        if (isInMemory(file.path)) {
            return;
        }
        work(() -> {
            syncNames(file);
            file.sync(from, to);
        });
    }

    /// A file, a link or a folder is about to be created.
    public void beforeCreate(Path path) {
        work(() -> {
            if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS) && !isElsewhere(path)) {
                shared.beforeUse(this, path);
                names.create(nanos.getAsLong(), path);
            }
        });
    }

    /// A Unix socket is about to get a name. That is in no journal, because programs make it anew.
    public void beforeBind(Path path) {
        work(() -> shared.beforeUse(this, path));
    }

    /// A file is about to get another name.
    public void beforeLink(Path from, Path to) {
        boolean isNew = !Files.exists(to, LinkOption.NOFOLLOW_LINKS);
        beforeCreate(to);
        if (isNew
                && Files.isRegularFile(from, LinkOption.NOFOLLOW_LINKS)
                && !isElsewhere(from)
                && !isOffDisk(to)) {
            files.put(to, file(from));
        }
    }

    public void beforeUnlink(Path path) {
        work(() -> {
            if (Files.exists(path, LinkOption.NOFOLLOW_LINKS) && !isOffDisk(path)) {
                shared.beforeUse(this, path);
                log.add("unlink", path);
                names.unlink(nanos.getAsLong(), path, takeName(path));
            }
        });
    }

    private @Nullable DiskFile takeName(Path path) throws IOException {
        DiskFile file = files.remove(path);
        if (file == null) {
            return null;
        }
        for (Map.Entry<Path, DiskFile> each : files.entrySet()) {
            if (each.getValue().equals(file)) {
                file.path = each.getKey();
                return file;
            }
        }
        file.close();
        file.nameless = true;
        return file;
    }

    /// Whether these are two names of one file: then a rename does nothing.
    private static boolean areOneFile(Path one, Path other) throws IOException {
        return Files.isRegularFile(one, LinkOption.NOFOLLOW_LINKS)
                && Files.isRegularFile(other, LinkOption.NOFOLLOW_LINKS)
                && Files.isSameFile(one, other);
    }

    public void beforeRename(Path from, Path to) {
        work(() -> {
            if (!Files.exists(from, LinkOption.NOFOLLOW_LINKS)
                    || from.equals(to)
                    || isInMemory(from)
                    || areOneFile(from, to)) {
                return;
            }
            shared.beforeUse(this, from);
            shared.beforeUse(this, to);
            if (isDurable.test(to)) {
                leaveDisk(from, to);
                return;
            }
            DiskFile moved = files.get(from);
            if (moved != null && Files.exists(to)) {
                if (strictness.isOn) {
                    moved.replacesAnother = true;
                } else {
                    moved.sync(); // As ext4 does with auto_da_alloc.
                }
            }
            log.add("rename to", to);
            names.rename(nanos.getAsLong(), from, to, moved, takeName(to));
            files.putAll(move(from, to));
        });
    }

    /// A file or a folder moves to where everything is durable.
    private void leaveDisk(Path from, Path to) throws IOException {
        names.commitUpToLast(changed -> changed.startsWith(from));
        for (DiskFile file : move(from, to).values()) {
            file.close();
            file.isElsewhere = true;
        }
        files.values().removeIf(file -> file.isElsewhere);
    }

    /// Two files or folders have changed places. Unlike a rename, that does not bring their bytes to the disk first.
    public void afterExchange(Path one, Path other) {
        if (isOffDisk(one) || isOffDisk(other)) {
            work(() -> {
                leaveDisk(one, other);
                leaveDisk(other, one);
            });
        } else {
            work(() -> {
                shared.beforeUse(this, one);
                shared.beforeUse(this, other);
                names.afterExchange(nanos.getAsLong(), one, other);
            });
            Map<Path, DiskFile> moved = move(one, other);
            moved.putAll(move(other, one));
            files.putAll(moved);
        }
    }

    /// Takes out what is known of the files at a name and below it.
    ///
    /// @return the same by their new names
    private Map<Path, DiskFile> move(Path from, Path to) {
        Map<Path, DiskFile> moved = new TreeMap<>();
        for (Path name : List.copyOf(files.keySet())) {
            if (name.startsWith(from)) {
                DiskFile file = Objects.requireNonNull(files.remove(name));
                Path next = name.equals(from) ? to : to.resolve(from.relativize(name));
                if (file.path.equals(name)) {
                    file.path = next;
                }
                moved.put(next, file);
            }
        }
        return moved;
    }

    /// Forgets the files that were deleted from outside, after a [#sync] and while no program ran.
    public void forgetDeletedFiles() {
        work(() -> {
            for (Path path : List.copyOf(files.keySet())) {
                if (Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
                    var _ = takeName(path);
                }
            }
        });
    }

    /// The run is over. Closes all real files, also the deleted ones that a power failure might have brought back.
    public void release() {
        work(names::discard);
        closeFiles();
    }

    /// The processes that wrote are gone.
    public void closeFiles() {
        work(() -> {
            for (DiskFile file : ownFiles()) {
                file.close();
            }
        });
    }
}
