package dev.ordeal.virtual.world;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Files that were created, deleted, renamed or cut, as long as that is not safe, the oldest first, as in a journal. A loss of power
/// undoes the newest changes. On a lenient disk any sync commits the whole journal. On a strict one it does so only up to the last change of
/// the synced file or directory.
final class Names {
    /// ext4 commits its journal by itself after this time.
    private static final long COMMIT_NANOS = 5_000_000_000L;

    /// The same for XFS and btrfs.
    private static final long STRICT_COMMIT_NANOS = 30_000_000_000L;

    /// The journal has been written when this many changes have come after one.
    private static final int MOST = 10_000;

    private sealed interface Change {
        long nanos();

        /// The name that it changed; of two, the new one.
        Path path();

        /// What lost its name by it; null if there was nothing, or a pipe or a socket, which programs make anew.
        default @Nullable Kept gone() {
            return null;
        }
    }

    private record Created(long nanos, Path path) implements Change {}

    private record Deleted(long nanos, Path path, @Nullable Kept gone) implements Change {}

    private record Renamed(
            long nanos, Path from, Path path, @Nullable Kept gone, @Nullable DiskFile moved)
            implements Change {}

    private record Exchanged(long nanos, Path path, Path other) implements Change {}

    private record Shortened(long nanos, Path path, DiskFile.Cut cut) implements Change {}

    /// What has lost its name, and may get it back.
    private sealed interface Kept {}

    private record Folder() implements Kept {}

    private record SymbolicLink(Path target) implements Kept {}

    /// The bytes of a file without a name: they stay as long as it is open.
    private record Content(RandomAccessFile bytes, @Nullable DiskFile state) implements Kept {
        void writeTo(Path path, double kept) throws IOException {
            bytes.seek(0);
            // Not closed, because it may be needed again.
            @SuppressWarnings("resource")
            InputStream in = Channels.newInputStream(bytes.getChannel());
            Files.copy(in, path, StandardCopyOption.REPLACE_EXISTING);
            if (state != null) {
                state.restore(path.toFile(), kept);
            }
        }
    }

    private final Deque<Change> changes = new ArrayDeque<>();
    private final Strictness strictness;

    /// When a sync last committed only a part of the journal.
    private long passedOverNanos = -1;

    Names(Strictness strictness) {
        this.strictness = strictness;
    }

    private void add(Change change) throws IOException {
        age(change.nanos());
        changes.add(change);
        if (changes.size() > MOST) {
            writeOldest();
        }
    }

    private void writeOldest() throws IOException {
        Change oldest = changes.removeFirst();
        if (oldest instanceof Shortened shortened) {
            shortened.cut.reachesDisk();
        }
        forget(oldest);
    }

    private static void forget(Change change) throws IOException {
        if (change.gone() instanceof Content content) {
            content.bytes.close();
        }
    }

    void discard() throws IOException {
        while (!changes.isEmpty()) {
            forget(changes.removeFirst());
        }
    }

    /// Notices that the journal has been written.
    private void age(long now) throws IOException {
        long committed = now - (strictness.isOn ? STRICT_COMMIT_NANOS : COMMIT_NANOS);
        while (!changes.isEmpty() && changes.getFirst().nanos() <= committed) {
            writeOldest();
        }
    }

    void create(long now, Path path) throws IOException {
        add(new Created(now, path));
    }

    /// Told before a file or an empty folder is deleted.
    void unlink(long now, Path path, @Nullable DiskFile state) throws IOException {
        for (Iterator<Change> newest = changes.descendingIterator(); newest.hasNext(); ) {
            if (!(newest.next() instanceof Created created)) {
                break;
            }
            if (created.path.equals(path)) {
                // It was never safe.
                newest.remove();
                return;
            }
        }
        add(new Deleted(now, path, kept(path, state)));
    }

    void rename(long now, Path from, Path to, @Nullable DiskFile moved, @Nullable DiskFile replaced)
            throws IOException {
        add(new Renamed(now, from, to, kept(to, replaced), moved));
    }

    void afterExchange(long now, Path one, Path other) throws IOException {
        add(new Exchanged(now, one, other));
    }

    void truncate(long now, Path path, DiskFile.Cut cut) throws IOException {
        add(new Shortened(now, path, cut));
    }

    private static @Nullable Kept kept(Path path, @Nullable DiskFile state) throws IOException {
        if (Files.isSymbolicLink(path)) {
            return new SymbolicLink(Files.readSymbolicLink(path));
        }
        if (Files.isRegularFile(path)) {
            return new Content(new RandomAccessFile(path.toFile(), "r"), state);
        }
        return Files.isDirectory(path) ? new Folder() : null;
    }

    boolean isEmpty() {
        return changes.isEmpty();
    }

    /// Commits the whole journal.
    ///
    /// @return whether a name has become safe by it
    boolean sync() throws IOException {
        return commit(changes.size());
    }

    /// The same up to the last change of a file with these names, or of a directory or its entries.
    boolean sync(long now, List<Path> names) throws IOException {
        passedOverNanos = now;
        return commit(names.stream().mapToInt(this::changesUpToLastOf).max().orElse(0));
    }

    private int changesUpToLastOf(Path path) {
        Path name = path;
        int count = changes.size();
        for (Change change : changes.reversed()) {
            if (concerns(change, name)) {
                break;
            }
            name = nameBefore(change, name);
            count--;
        }
        return count;
    }

    private static boolean concerns(Change change, Path name) {
        Predicate<Path> isOwn = changed -> name.equals(changed) || name.equals(changed.getParent());
        return switch (change) {
            case Created created -> isOwn.test(created.path);
            case Deleted deleted -> isOwn.test(deleted.path);
            case Renamed renamed -> isOwn.test(renamed.path) || isOwn.test(renamed.from);
            case Exchanged exchanged -> isOwn.test(exchanged.path) || isOwn.test(exchanged.other);
            case Shortened shortened -> name.equals(shortened.path);
        };
    }

    /// A directory above the name may have moved.
    private static Path nameBefore(Change change, Path name) {
        if (change instanceof Renamed renamed && name.startsWith(renamed.path)) {
            return renamed.from.resolve(renamed.path.relativize(name));
        }
        if (change instanceof Exchanged exchanged && name.startsWith(exchanged.path)) {
            return exchanged.other.resolve(exchanged.path.relativize(name));
        }
        if (change instanceof Exchanged exchanged && name.startsWith(exchanged.other)) {
            return exchanged.path.resolve(exchanged.other.relativize(name));
        }
        return name;
    }

    /// Commits the journal up to the last change of one of these names.
    void commitUpToLast(Predicate<Path> names) throws IOException {
        int count = changes.size();
        for (Change change : changes.reversed()) {
            if (names.test(change.path())
                    || (change instanceof Renamed renamed && names.test(renamed.from))
                    || (change instanceof Exchanged exchanged && names.test(exchanged.other))) {
                break;
            }
            count--;
        }
        var _ = commit(count);
    }

    /// Commits the journal up to the last truncation of a file, under whichever name that was.
    void commitCuts(DiskFile file) throws IOException {
        while (file.hasCuts() && !changes.isEmpty()) {
            writeOldest();
        }
    }

    private boolean commit(int count) throws IOException {
        boolean hasNames = false;
        for (int i = 0; i < count; i++) {
            hasNames |= !(changes.getFirst() instanceof Shortened);
            writeOldest();
        }
        return hasNames;
    }

    /// The power fails while the journal is being written.
    ///
    /// @param kept how much of what is not safe reaches the disk all the same, from 0 to 1
    void writePart(long now, double kept, SplittableRandom random) throws IOException {
        age(now);
        for (int left = (int) (changes.size() * kept + random.nextDouble()); left > 0; left--) {
            writeOldest();
        }
        for (Change lost : changes) {
            if (lost.nanos() <= passedOverNanos) {
                strictness.note(Strictness.Effect.UNDONE_AFTER_OTHER_SYNC, lost.path());
            } else if (lost.nanos() <= now - COMMIT_NANOS) {
                strictness.note(Strictness.Effect.UNDONE_AFTER_SECONDS, lost.path());
            }
            if (lost instanceof Renamed renamed && renamed.moved != null) {
                renamed.moved.replacesAnother = false;
            }
        }
    }

    /// Undoes the rest, after the files have got their bytes back.
    ///
    /// @return how many changes of names were undone
    int undo(double kept) throws IOException {
        int undone = 0;
        while (!changes.isEmpty()) {
            Change newest = changes.removeLast();
            undo(newest, kept);
            forget(newest);
            undone += newest instanceof Shortened ? 0 : 1;
        }
        return undone;
    }

    private static void undo(Change change, double kept) throws IOException {
        switch (change) {
            case Created created -> delete(created.path);
            case Deleted deleted -> restore(deleted.path, deleted.gone, kept);
            case Renamed renamed -> {
                move(renamed.path, renamed.from);
                restore(renamed.path, renamed.gone, kept);
            }
            case Exchanged exchanged -> exchange(exchanged.path, exchanged.other);
            case Shortened shortened -> {} // The file has its old end again.
        }
    }

    /// One of them may be missing: a pipe or a socket that was deleted later does not return.
    private static void exchange(Path one, Path other) throws IOException {
        Path aside = one.resolveSibling(".ordeal-exchanged");
        move(one, aside);
        move(other, one);
        move(aside, other);
    }

    private static void move(Path from, Path to) throws IOException {
        if (exists(from) && !exists(to)) {
            Files.move(from, to);
        }
    }

    private static boolean exists(Path path) {
        return Files.exists(path, NOFOLLOW_LINKS);
    }

    private static void restore(Path path, @Nullable Kept gone, double kept) throws IOException {
        Path folder = path.getParent();
        if (gone == null || folder == null || exists(path) || !Files.isDirectory(folder)) {
            return;
        }
        switch (gone) {
            case Folder empty -> Files.createDirectory(path);
            case SymbolicLink link -> Files.createSymbolicLink(path, link.target);
            case Content file -> {
                if (file.state != null
                        && !file.state.nameless
                        && Files.isRegularFile(file.state.path)) {
                    Files.createLink(path, file.state.path); // It has lost only one of its names.
                } else {
                    file.writeTo(path, kept);
                }
            }
        }
    }

    /// Deletes a file, or a folder with all in it.
    static void delete(@Nullable Path path) throws IOException {
        if (path != null && exists(path)) {
            try (Stream<Path> all = Files.walk(path)) {
                all.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            }
        }
    }
}
