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
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Files that were created, deleted, renamed or cut, as long as that is not safe, the oldest first, as in the journal of ext4: whatever is synced
/// makes all of it safe, and the journal is written every few seconds anyway. A loss of power undoes the newest changes.
///
/// A file that replaces another by a rename gets its bytes to the disk before its name (`auto_da_alloc`), so that either the old or the new
/// file is there; other files may have their name and no bytes.
final class Names {
    private static final long COMMIT_NANOS = 5_000_000_000L;

    /// The journal has been written when this many changes have come after one.
    private static final int MOST = 10_000;

    private sealed interface Change {
        long nanos();

        /// What lost its name by it; null if there was nothing, or a pipe or a socket, which programs make anew.
        default @Nullable Kept gone() {
            return null;
        }
    }

    private record Created(long nanos, Path path) implements Change {}

    private record Deleted(long nanos, Path path, @Nullable Kept gone) implements Change {}

    private record Renamed(long nanos, Path from, Path to, @Nullable Kept gone) implements Change {}

    private record Exchanged(long nanos, Path one, Path other) implements Change {}

    private record Shortened(long nanos, DiskFile.Cut cut) implements Change {}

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

    /// Notices that the journal has been written.
    private void age(long now) throws IOException {
        while (!changes.isEmpty() && changes.getFirst().nanos() <= now - COMMIT_NANOS) {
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

    void rename(long now, Path from, Path to, @Nullable DiskFile replaced) throws IOException {
        add(new Renamed(now, from, to, kept(to, replaced)));
    }

    void afterExchange(long now, Path one, Path other) throws IOException {
        add(new Exchanged(now, one, other));
    }

    void truncate(long now, DiskFile.Cut cut) throws IOException {
        add(new Shortened(now, cut));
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

    /// Something was synced.
    ///
    /// @return whether a name has become safe by it
    boolean sync() throws IOException {
        boolean hasNames = false;
        while (!changes.isEmpty()) {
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
                move(renamed.to, renamed.from);
                restore(renamed.to, renamed.gone, kept);
            }
            case Exchanged exchanged -> exchange(exchanged.one, exchanged.other);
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
