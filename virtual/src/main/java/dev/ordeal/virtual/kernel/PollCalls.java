package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLERR;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLHUP;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLNVAL;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/// Waiting for several descriptors: `epoll`, `poll`, `select`.
final class PollCalls {

    private final LinuxProgram program;

    PollCalls(LinuxProgram program) {
        this.program = program;
    }

    long answer(LinuxThread thread) {
        long[] a = thread.arguments;
        return switch (thread.call) {
            case SystemCall.EPOLL_CREATE -> program.open(thread, new EventPoll(), false);
            case SystemCall.EPOLL_CREATE1 ->
                    program.open(thread, new EventPoll(), (a[0] & O_CLOEXEC) != 0);
            case SystemCall.EPOLL_CTL ->
                    thread.process.descriptors.get(a[0]) instanceof EventPoll poll
                                    && thread.process.hasOpen((int) a[2])
                            ? poll.control(
                                    (int) a[1],
                                    (int) a[2],
                                    thread.process.descriptors.get(a[2]),
                                    thread.memory(),
                                    a[3])
                            : LinuxError.BAD_DESCRIPTOR;
            case SystemCall.EPOLL_WAIT, SystemCall.EPOLL_PWAIT -> events(thread, millis(a[3]));
            case SystemCall.EPOLL_PWAIT2 -> events(thread, nanos(thread, a[3]));
            case SystemCall.POLL -> poll(thread, millis(a[2]));
            case SystemCall.PPOLL -> poll(thread, nanos(thread, a[2]));
            default -> select(thread);
        };
    }

    private static long millis(long time) {
        return (int) time < 0 ? LinuxThread.NEVER : (int) time * 1_000_000L;
    }

    private static long nanos(LinuxThread thread, long at) {
        return at == 0 ? LinuxThread.NEVER : thread.memory().nanos(at);
    }

    /// Nothing is ready: waits, unless the time is over.
    private long nothing(LinuxThread thread, long time, List<Description> watched) {
        if (time == 0 || thread.isLate()) {
            return 0;
        }
        if (time != LinuxThread.NEVER) {
            thread.waitsUntil(program.nanos() + time);
        }
        watched.forEach(each -> each.wakes(thread));
        return Calls.WAITS;
    }

    private long events(LinuxThread thread, long time) {
        long[] a = thread.arguments;
        if (!(thread.process.descriptors.get(a[0]) instanceof EventPoll poll)) {
            return LinuxError.BAD_DESCRIPTOR;
        }
        if ((int) a[2] <= 0) {
            return LinuxError.INVALID;
        }
        long count = poll.take(thread.memory(), a[1], (int) a[2]);
        return count > 0 ? count : nothing(thread, time, List.of(poll));
    }

    private long poll(LinuxThread thread, long time) {
        long[] a = thread.arguments;
        int count = (int) a[1];
        byte[] bytes = thread.memory().bytes(a[0], 8 * count);
        ByteBuffer list = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        List<Description> watched = new ArrayList<>();
        int ready = 0;
        for (int at = 0; at < 8 * count; at += 8) {
            int descriptor = list.getInt(at);
            int wanted = list.getShort(at + 4);
            int found = 0;
            Description in = thread.process.descriptors.get(descriptor);
            if (in != null) {
                found = in.ready() & (wanted | POLLERR | POLLHUP);
                watched.add(in);
            } else if (descriptor >= 0) {
                found = wanted & (POLLIN | POLLOUT); // A file is always ready.
                if (!thread.process.hasOpen(descriptor)) {
                    found = POLLNVAL;
                }
            }
            list.putShort(at + 6, (short) found);
            ready += found == 0 ? 0 : 1;
        }
        if (ready > 0 || time == 0 || thread.isLate()) {
            thread.memory().put(a[0], bytes);
            TimeLeft.tell(thread);
            return ready;
        }
        return nothing(thread, time, watched);
    }

    private long select(LinuxThread thread) {
        long[] a = thread.arguments;
        Memory memory = thread.memory();
        int count = Math.min((int) a[0], 1024);
        int size = (count + 63) / 64 * 8;
        byte[][] wanted = new byte[3][];
        byte[][] found = new byte[3][size];
        for (int set = 0; set < 3; set++) {
            wanted[set] = a[set + 1] == 0 ? new byte[size] : memory.bytes(a[set + 1], size);
        }
        List<Description> watched = new ArrayList<>();
        int ready = 0;
        for (int descriptor = 0; descriptor < count; descriptor++) {
            int at = descriptor >> 3;
            int bit = 1 << (descriptor & 7);
            boolean toRead = (wanted[0][at] & bit) != 0;
            boolean toWrite = (wanted[1][at] & bit) != 0;
            if (!toRead && !toWrite) {
                continue;
            }
            Description in = thread.process.descriptors.get(descriptor);
            int state = POLLIN | POLLOUT;
            if (in != null) {
                state = in.ready();
                watched.add(in);
            } else if (!thread.hasWaited() && !thread.process.hasOpen(descriptor)) {
                return LinuxError.BAD_DESCRIPTOR;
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
        long time = LinuxThread.NEVER;
        if (a[4] != 0) {
            time = thread.call == SystemCall.SELECT ? memory.micros(a[4]) : memory.nanos(a[4]);
        }
        if (ready > 0 || time == 0 || thread.isLate()) {
            for (int set = 0; set < 3; set++) {
                if (a[set + 1] != 0) {
                    memory.put(a[set + 1], found[set]);
                }
            }
            TimeLeft.tell(thread);
            return ready;
        }
        return nothing(thread, time, watched);
    }
}
