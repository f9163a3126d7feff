package dev.ordeal.virtual.kernel.sockets;

import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.Linux;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Descriptors that travel with bytes over a Unix socket. Whoever reads the first of those bytes gets them.
final class ScmRights {
    /// What one descriptor stands for: something that is answered here, or a copy of the kernel's.
    record Content(@Nullable FileDescription description, int file) {
        void drop() {
            if (description != null) {
                description.release();
            } else {
                Linux.close(file);
            }
        }
    }

    /// @param from the place of the first byte that it travels with, since the beginning
    private record Parcel(long from, int size, List<Content> contents) {}

    private final ArrayDeque<Parcel> underway = new ArrayDeque<>();
    private long added;
    private long taken;
    private List<Content> arrived = List.of();

    /// Bytes were written, with these descriptors.
    void add(int size, List<Content> contents) {
        if (!contents.isEmpty()) {
            underway.add(new Parcel(added, size, contents));
        }
        added += size;
    }

    /// How many bytes can be read at once: not those of two parcels, and none that came before one.
    int readable(int most) {
        Parcel next = underway.peek();
        if (next == null) {
            return most;
        }
        long end = next.from > taken ? next.from : next.from + next.size;
        return (int) Math.min(most, end - taken);
    }

    /// Bytes were read. What came with earlier ones is lost.
    void take(int size) {
        dropArrived();
        Parcel next = underway.peek();
        if (next != null && next.from <= taken) {
            underway.remove();
            arrived = next.contents;
            if (size < next.size) { // The rest of its bytes comes without it.
                underway.addFirst(new Parcel(taken + size, next.size - size, List.of()));
            }
        }
        taken += size;
    }

    /// What came with the bytes that were read last; the caller has it now.
    List<Content> arrived() {
        List<Content> contents = arrived;
        arrived = List.of();
        return contents;
    }

    private void dropArrived() {
        arrived.forEach(Content::drop);
        arrived = List.of();
    }

    void dropAll() {
        dropArrived();
        underway.forEach(each -> each.contents.forEach(Content::drop));
        underway.clear();
    }
}
