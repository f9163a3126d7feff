package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Errno.EBADF;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.ERESTARTNOHAND;
import static dev.ordeal.virtual.kernel.abi.Poll.EPOLL_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Poll.FD_SETSIZE;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLERR;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLHUP;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLNVAL;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.Pollfd;
import dev.ordeal.virtual.kernel.fd.Epoll;
import dev.ordeal.virtual.kernel.fd.FdTable;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/// Waiting for several descriptors: `epoll`, `poll`, `select`.
public final class PollCalls {
    private final Program program;

    public PollCalls(Program program) {
        this.program = program;
    }

    public Result epoll_create(LinuxThread thread) {
        return epoll_create1(thread, 0);
    }

    public Result epoll_create1(LinuxThread thread, int flags) {
        return program.open(thread, new Epoll(), (flags & EPOLL_CLOEXEC) != 0);
    }

    public Result epoll_ctl(LinuxThread thread, int epfd, int op, int fd, long event) {
        FdTable table = thread.process.fds;
        return table.get(epfd) instanceof Epoll epoll && thread.process.hasOpen(fd)
                ? epoll.control(op, fd, table.get(fd), thread.memory(), event)
                : EBADF;
    }

    public Result epoll_wait(
            LinuxThread thread, int epfd, long events, int maxevents, int timeout) {
        return awaitEvents(thread, epfd, events, maxevents, millis(timeout));
    }

    public Result epoll_pwait(
            LinuxThread thread, int epfd, long events, int maxevents, int timeout, long sigmask) {
        thread.sigmask = sigmask;
        return epoll_wait(thread, epfd, events, maxevents, timeout);
    }

    public Result epoll_pwait2(
            LinuxThread thread, int epfd, long events, int maxevents, long timeout, long sigmask) {
        thread.sigmask = sigmask;
        return awaitEvents(thread, epfd, events, maxevents, nanos(thread, timeout));
    }

    public Result poll(LinuxThread thread, long fds, int nfds, int timeout) {
        return awaitPollfds(thread, fds, nfds, millis(timeout));
    }

    public Result ppoll(LinuxThread thread, long fds, int nfds, long timeout, long sigmask) {
        thread.sigmask = sigmask;
        thread.timeLeft = left -> thread.memory().putNanos(timeout, left);
        return awaitPollfds(thread, fds, nfds, nanos(thread, timeout));
    }

    public Result select(
            LinuxThread thread,
            int nfds,
            long readfds,
            long writefds,
            long exceptfds,
            long timeout) {
        thread.timeLeft = left -> thread.memory().putMicros(timeout, left);
        long nanos = timeout == 0 ? LinuxThread.NEVER : thread.memory().micros(timeout);
        return awaitFdSets(thread, nfds, new long[] {readfds, writefds, exceptfds}, nanos);
    }

    public Result pselect6(
            LinuxThread thread,
            int nfds,
            long readfds,
            long writefds,
            long exceptfds,
            long timeout,
            long sigmaskAndSize) {
        thread.sigmask = sigmaskAndSize == 0 ? 0 : thread.memory().i64(sigmaskAndSize);
        thread.timeLeft = left -> thread.memory().putNanos(timeout, left);
        return awaitFdSets(
                thread, nfds, new long[] {readfds, writefds, exceptfds}, nanos(thread, timeout));
    }

    private static long millis(int time) {
        return time < 0 ? LinuxThread.NEVER : time * 1_000_000L;
    }

    static long nanos(LinuxThread thread, long at) {
        return at == 0 ? LinuxThread.NEVER : thread.memory().nanos(at);
    }

    /// Nothing is ready: waits, unless the time is over.
    static Result awaitAny(LinuxThread thread, long time, List<FileDescription> watched) {
        if (time == 0 || thread.hasTimedOut()) {
            return OK;
        }
        if (time != LinuxThread.NEVER) {
            thread.setDeadline(thread.process.program.nanos() + time);
        }
        thread.onSignal = ERESTARTNOHAND;
        watched.forEach(each -> each.addWaiter(thread.waker));
        return BLOCKED;
    }

    private Result awaitEvents(
            LinuxThread thread, int epfd, long events, int maxevents, long time) {
        if (!(thread.process.fds.get(epfd) instanceof Epoll poll)) {
            return EBADF;
        }
        if (maxevents <= 0) {
            return EINVAL;
        }
        long count = poll.take(thread.memory(), events, maxevents);
        return count > 0 ? Result.of(count) : awaitAny(thread, time, List.of(poll));
    }

    private Result awaitPollfds(LinuxThread thread, long fds, int count, long time) {
        byte[] bytes = thread.copyIn(fds, Pollfd.SIZE * count);
        ByteBuffer list = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        List<FileDescription> watched = new ArrayList<>();
        int ready = 0;
        for (int at = 0; at < Pollfd.SIZE * count; at += Pollfd.SIZE) {
            int fd = list.getInt(at);
            int wanted = list.getShort(at + Pollfd.EVENTS);
            int found = 0;
            FileDescription in = thread.process.fds.get(fd);
            if (in != null) {
                found = in.ready() & (wanted | POLLERR | POLLHUP);
                watched.add(in);
            } else if (fd >= 0) {
                found = wanted & (POLLIN | POLLOUT); // A file is always ready.
                if (!thread.process.hasOpen(fd)) {
                    found = POLLNVAL;
                }
            }
            list.putShort(at + Pollfd.REVENTS, (short) found);
            ready += found == 0 ? 0 : 1;
        }
        if (ready > 0 || time == 0 || thread.hasTimedOut()) {
            thread.memory().put(fds, bytes);
            thread.writeTimeLeft();
            return Result.of(ready);
        }
        return awaitAny(thread, time, watched);
    }

    private Result awaitFdSets(LinuxThread thread, int nfds, long[] sets, long time) {
        Memory memory = thread.memory();
        int count = Math.min(nfds, FD_SETSIZE);
        int size = (count + 63) / 64 * 8;
        byte[][] wanted = new byte[3][];
        byte[][] found = new byte[3][size];
        for (int set = 0; set < 3; set++) {
            wanted[set] = sets[set] == 0 ? new byte[size] : memory.bytes(sets[set], size);
        }
        List<FileDescription> watched = new ArrayList<>();
        int ready = 0;
        for (int fd = 0; fd < count; fd++) {
            int at = fd >> 3;
            int bit = 1 << (fd & 7);
            boolean toRead = (wanted[0][at] & bit) != 0;
            boolean toWrite = (wanted[1][at] & bit) != 0;
            if (!toRead && !toWrite) {
                continue;
            }
            FileDescription in = thread.process.fds.get(fd);
            int state = POLLIN | POLLOUT;
            if (in != null) {
                state = in.ready();
                watched.add(in);
            } else if (!thread.hasWaited() && !thread.process.hasOpen(fd)) {
                return EBADF;
            }
            int readable = POLLIN | POLLHUP | POLLERR;
            if (toRead && (state & readable) != 0) {
                found[0][at] |= (byte) bit;
                ready++;
            }
            if (toWrite && (state & (POLLOUT | POLLERR)) != 0) {
                found[1][at] |= (byte) bit;
                ready++;
            }
        }

        if (ready > 0 || time == 0 || thread.hasTimedOut()) {
            for (int set = 0; set < 3; set++) {
                if (sets[set] != 0) {
                    memory.put(sets[set], found[set]);
                }
            }
            thread.writeTimeLeft();
            return Result.of(ready);
        }
        return awaitAny(thread, time, watched);
    }
}
