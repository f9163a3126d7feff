package dev.ordeal.virtual.kernel.fd;

import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDWR;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLERR;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.world.Datagrams;
import dev.ordeal.virtual.world.Endpoint;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What a descriptor of a program stands for, where its calls are answered here. Several descriptors can share one, also of several
/// processes; it is closed with the last of them.
public abstract class FileDescription {

    private int references = 1;
    public boolean nonblocking;

    /// Grows with each change, so that edge-triggered watchers hear of each one once.
    private long changes = 1;

    private final List<Epoll> watchers = new ArrayList<>(1);
    private final Set<Runnable> waiting = new LinkedHashSet<>();

    /// What a poll would say: a sum of `POLLIN` and its relatives.
    public abstract int ready();

    /// The TCP connection behind it; null if there is none.
    public @Nullable Endpoint endpoint() {
        return null;
    }

    /// The UDP port behind it; null if there is none.
    public @Nullable Datagrams datagrams() {
        return null;
    }

    /// Where a datagram goes that is sent with this `struct sockaddr`; null if it goes nowhere.
    ///
    /// @param name 0: the call names no address
    public @Nullable InetSocketAddress destination(Memory memory, long name) {
        return null;
    }

    public boolean hasFailed() {
        return (ready() & POLLERR) != 0;
    }

    /// A descriptor of this supervisor that looks to a program's `fstat` like what this is; negative for any.
    public int lookalike() {
        return -1;
    }

    /// Whether it can be read and written, as `open` says it.
    public int accessMode() {
        return O_RDWR;
    }

    /// Reads into the memory of a program.
    ///
    /// @return the number of bytes, 0 at the end, an error, or `BLOCKED` if there is nothing yet
    public Result read(Memory memory, List<Iovec> to) {
        return EINVAL;
    }

    /// Writes from the memory of a program.
    ///
    /// @return the number of bytes, an error, or `BLOCKED` if there is no room
    public Result write(Memory memory, List<Iovec> from) {
        return EINVAL;
    }

    /// Writes bytes that the program has in a file.
    public Result writeBytes(byte[] bytes) {
        return EINVAL;
    }

    /// How many bytes can be written without waiting.
    public int room() {
        return Integer.MAX_VALUE;
    }

    /// How many bytes a read would give without waiting.
    public int available() {
        return 0;
    }

    /// How long a read waits at most; 0: as long as it takes.
    public long readTimeoutNanos() {
        return 0;
    }

    /// The same for a write.
    public long writeTimeoutNanos() {
        return 0;
    }

    /// The last descriptor is gone.
    public void close() {}

    // Who shares it

    public void share() {
        references++;
    }

    public void release() {
        references--;
        if (references == 0) {
            for (Epoll each : List.copyOf(watchers)) {
                each.forget(this);
            }
            close();
        }
    }

    public boolean isClosed() {
        return references == 0;
    }

    // Who waits for it

    long changes() {
        return changes;
    }

    void addWatcher(Epoll watcher) {
        watchers.add(watcher);
    }

    void removeWatcher(Epoll watcher) {
        watchers.remove(watcher);
    }

    public void addWaiter(Runnable waker) {
        waiting.add(waker);
    }

    /// Something became possible, or impossible: whoever waits looks again.
    public void wakeWaiters() {
        changes++;
        if (!waiting.isEmpty()) {
            List<Runnable> woken = List.copyOf(waiting);
            waiting.clear();
            woken.forEach(Runnable::run);
        }
        for (int i = 0; i < watchers.size(); i++) {
            watchers.get(i).wakeWaiters();
        }
    }
}
