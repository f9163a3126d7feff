package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Disk;
import dev.ordeal.virtual.world.DiskFile;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The files that a process has open, and its way to the [Disk] of its machine.
final class OpenFiles {
    private record Mapping(DiskFile file, long from, long to) {}

    /// Set while a disk, or a [FileView], itself works on files, which neither must hear of. One thread runs at a time.
    static boolean busy;

    private final Disk disk;
    private final Map<FileDescriptor, DiskFile> open = new WeakHashMap<>();

    /// Those by which each write is a sync too.
    private final Set<FileDescriptor> syncing = Collections.newSetFromMap(new WeakHashMap<>());

    /// Parts of files that are memory of the program, by their addresses.
    private final TreeMap<Long, Mapping> mappings = new TreeMap<>();

    /// Whether the file that the program opened last was to sync each write. Not all channels are told so.
    boolean lastOpenedToSync;

    private int filesOpened;
    private final List<Channel> locked = new ArrayList<>();

    OpenFiles(Disk disk) {
        this.disk = disk;
    }

    /// Whether a disk works on files, and not a program.
    static boolean isDiskBusy() {
        return busy;
    }

    /// Has the disk do something.
    <T> T ask(Function<Disk, T> what) {
        busy = true;
        try {
            return what.apply(disk);
        } finally {
            busy = false;
        }
    }

    void tell(Consumer<Disk> what) {
        Disk _ =
                ask(disk -> {
                    what.accept(disk);
                    return disk;
                });
    }

    /// A file that can be written has this descriptor.
    void opened(FileDescriptor descriptor, DiskFile file, boolean syncs) {
        // With one hash code for all, each closed file would slow down each write.
        ObjectHashes.give(descriptor, ++filesOpened);
        open.put(descriptor, file);
        if (syncs) {
            syncing.add(descriptor);
        }
    }

    boolean syncsEachWrite(FileDescriptor descriptor) {
        return syncing.contains(descriptor);
    }

    @Nullable DiskFile file(FileDescriptor descriptor) {
        return open.get(descriptor);
    }

    void maps(DiskFile file, long address, long from, long size) {
        mappings.put(address, new Mapping(file, from, from + size));
        tell(disk -> disk.beforeMmap(file, from, from + size));
    }

    void syncsMemory(long address, long length) {
        Map.Entry<Long, Mapping> entry = mappings.floorEntry(address);
        if (entry != null) {
            Mapping mapping = entry.getValue();
            long from = mapping.from + address - entry.getKey();
            if (from < mapping.to) {
                tell(disk -> disk.msync(mapping.file, from, from + length));
            }
        }
    }

    void locks(Channel channel) {
        locked.add(channel);
    }

    /// The process is gone, and its locks and open files with it.
    void close() {
        try {
            for (Channel channel : locked) {
                channel.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (FileDescriptor each : List.copyOf(open.keySet())) {
            Jdk.close(each);
        }
        locked.clear();
        open.clear();
    }
}
