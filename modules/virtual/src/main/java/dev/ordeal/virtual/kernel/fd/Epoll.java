package dev.ordeal.virtual.kernel.fd;

import static dev.ordeal.virtual.kernel.abi.Errno.EEXIST;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOENT;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static dev.ordeal.virtual.kernel.abi.Poll.EPOLLET;
import static dev.ordeal.virtual.kernel.abi.Poll.EPOLLONESHOT;
import static dev.ordeal.virtual.kernel.abi.Poll.EPOLL_CTL_ADD;
import static dev.ordeal.virtual.kernel.abi.Poll.EPOLL_CTL_DEL;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLERR;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLHUP;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.EpollEvent;
import dev.ordeal.virtual.kernel.host.Memory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// A set of descriptors that a program watches (`epoll`).
public final class Epoll extends FileDescription {
    private static final int MOST_EVENTS = 256;
    private static final ByteBuffer EVENTS =
            ByteBuffer.allocate(EpollEvent.SIZE * MOST_EVENTS).order(ByteOrder.LITTLE_ENDIAN);

    private static final class Interest {
        final FileDescription in;
        int events;
        long data;

        /// The change that an edge-triggered interest has heard of.
        long heard;

        boolean over;

        Interest(FileDescription in) {
            this.in = in;
        }

        int ready() {
            if (over || ((events & EPOLLET) != 0 && heard == in.changes())) {
                return 0;
            }
            return in.ready() & (events | POLLERR | POLLHUP);
        }
    }

    /// An interest outlives its descriptor while another process has a copy, and the number may mean something else by then.
    private record Key(int fd, FileDescription in) {}

    private final SequencedMap<Key, Interest> interests = new LinkedHashMap<>();

    /// Adds, changes or removes an interest.
    ///
    /// @param event where the program has it
    public Result control(
            int operation, int fd, @Nullable FileDescription in, Memory memory, long event) {
        if (in == null) {
            return EPERM; // A regular file, which is always ready.
        }
        Key key = new Key(fd, in);
        Interest interest = interests.get(key);
        if (operation == EPOLL_CTL_DEL) {
            if (interest == null) {
                return ENOENT;
            }
            interests.remove(key);
            interest.in.removeWatcher(this);
            return OK;
        }
        if (operation == EPOLL_CTL_ADD) {
            if (interest != null) {
                return EEXIST;
            }
            interest = new Interest(in);
            interests.put(key, interest);
            in.addWatcher(this);
        } else if (interest == null) {
            return ENOENT;
        }
        ByteBuffer wanted = memory.structure(event, EpollEvent.SIZE);
        interest.events = wanted.getInt(EpollEvent.EVENTS);
        interest.data = wanted.getLong(EpollEvent.DATA);
        interest.heard = 0;
        interest.over = false;
        if (interest.ready() != 0) {
            wakeWaiters();
        }
        return OK;
    }

    /// Writes what is ready now.
    ///
    /// @return the number of events
    public long take(Memory memory, long to, int most) {
        ByteBuffer events = EVENTS.clear().limit(EpollEvent.SIZE * Math.min(most, MOST_EVENTS));
        int passed = 0;
        for (Interest each : interests.values()) {
            passed++;
            int ready = each.ready();
            if (ready != 0) {
                each.heard = each.in.changes();
                each.over = (each.events & EPOLLONESHOT) != 0;
                int at = events.position();
                events.putInt(at + EpollEvent.EVENTS, ready)
                        .putLong(at + EpollEvent.DATA, each.data);
                events.position(at + EpollEvent.SIZE);
                if (!events.hasRemaining()) {
                    break;
                }
            }
        }
        if (!events.hasRemaining()) {
            putLast(passed);
        }
        if (events.position() > 0) {
            memory.put(to, events.array(), events.arrayOffset(), events.position());
        }
        return events.position() / EpollEvent.SIZE;
    }

    /// Those that found no room come first next time. Otherwise busy descriptors would keep them out for ever.
    private void putLast(int count) {
        for (int i = 0; i < count; i++) {
            Map.Entry<Key, Interest> first = interests.firstEntry();
            interests.putLast(first.getKey(), first.getValue());
        }
    }

    /// The descriptor is closed, and the description may live on: Linux forgets an interest with the last descriptor.
    void forget(FileDescription closed) {
        interests.values().removeIf(each -> Objects.equals(each.in, closed));
        closed.removeWatcher(this);
    }

    @Override
    public int ready() {
        for (Interest each : interests.values()) {
            if (each.ready() != 0) {
                return POLLIN;
            }
        }
        return 0;
    }

    @Override
    public void close() {
        interests.values().forEach(each -> each.in.removeWatcher(this));
        interests.clear();
    }
}
