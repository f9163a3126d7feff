package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Fcntl.F_DUPFD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_DUPFD_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_GETFL;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_SETFD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_SETFL;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_NONBLOCK;
import static dev.ordeal.virtual.kernel.abi.Ioctl.FIOCLEX;
import static dev.ordeal.virtual.kernel.abi.Ioctl.FIONBIO;
import static dev.ordeal.virtual.kernel.abi.Ioctl.FIONCLEX;
import static dev.ordeal.virtual.kernel.abi.Ioctl.FIONREAD;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reading, writing, and the table of descriptors.
final class DescriptorCalls {
    /// Linux reads and writes no more.
    private static final int MOST_OF_A_CALL = 0x7fff_f000;

    private static final int MOST_AT_ONCE = 1 << 20;

    private final LinuxProgram program;
    private final FileCalls files;
    private final CopyCalls copies;

    DescriptorCalls(LinuxProgram program, FileCalls files) {
        this.program = program;
        this.files = files;
        copies = new CopyCalls(this, files);
    }

    long answer(LinuxThread thread) {
        long[] a = thread.arguments;
        Descriptors table = thread.process.descriptors;
        Description in = table.get(a[0]);
        return switch (thread.call) {
            case SystemCall.READ ->
                    in == null ? Calls.BY_KERNEL : read(thread, in, part(piece(a)), false);
            case SystemCall.WRITE ->
                    in == null ? files.answer(thread) : write(thread, in, piece(a), false);
            case SystemCall.READV ->
                    in == null
                            ? Calls.BY_KERNEL
                            : read(thread, in, thread.memory().pieces(a[1], (int) a[2]), false);
            case SystemCall.WRITEV ->
                    in == null
                            ? files.answer(thread)
                            : write(thread, in, thread.memory().pieces(a[1], (int) a[2]), false);
            case SystemCall.PWRITE64,
                    SystemCall.PWRITEV,
                    SystemCall.PWRITEV2,
                    SystemCall.PREADV,
                    SystemCall.PREADV2 -> // ESPIPE
                    in == null ? files.answer(thread) : -29;
            case SystemCall.CLOSE -> {
                table.close((int) a[0]);
                files.locks().givenBack();
                yield Calls.BY_KERNEL;
            }
            case SystemCall.CLOSE_RANGE -> {
                long last = a[1] & 0xffff_ffffL;
                boolean marks = (a[2] & 4) != 0;
                for (int each : table.between(a[0], last)) {
                    if (marks) {
                        table.closesOnExec(each, true);
                    } else {
                        table.close(each);
                    }
                }
                if (!marks) {
                    table.closeFiles(a[0], last);
                    files.locks().givenBack();
                }
                yield Calls.BY_KERNEL;
            }
            case SystemCall.DUP -> in == null ? Calls.BY_KERNEL : duplicate(thread, in, false, -1);
            case SystemCall.DUP2, SystemCall.DUP3 -> duplicateTo(thread, in);
            case SystemCall.FCNTL -> in == null ? files.answer(thread) : control(thread, in);
            case SystemCall.IOCTL -> in == null ? Calls.BY_KERNEL : settings(thread, in);
            case SystemCall.PIPE, SystemCall.PIPE2 -> {
                long flags = thread.call == SystemCall.PIPE2 ? a[1] : 0;
                PipeEnd[] ends = PipeEnd.pair((flags & O_NONBLOCK) != 0);
                yield pair(thread, ends[0], ends[1], (flags & O_CLOEXEC) != 0, a[0]);
            }
            case SystemCall.EVENTFD, SystemCall.EVENTFD2 -> {
                long flags = thread.call == SystemCall.EVENTFD2 ? a[1] : 0;
                Counter counter = new Counter(a[0] & 0xffff_ffffL, (flags & 1) != 0);
                counter.nonblocking = (flags & O_NONBLOCK) != 0;
                yield program.open(thread, counter, (flags & O_CLOEXEC) != 0);
            }
            default -> copies.answer(thread);
        };
    }

    /// The memory that a call with one address and one size reads from or writes to.
    static List<Memory.Piece> piece(long[] a) {
        return List.of(new Memory.Piece(a[1], Math.clamp(a[2], 0, MOST_OF_A_CALL)));
    }

    /// What of a large piece is copied in one step.
    static List<Memory.Piece> part(List<Memory.Piece> pieces) {
        return pieces.size() == 1 && pieces.getFirst().size() > MOST_AT_ONCE
                ? List.of(new Memory.Piece(pieces.getFirst().address(), MOST_AT_ONCE))
                : pieces;
    }

    /// Opens two descriptors and writes their numbers.
    long pair(LinuxThread thread, Description one, Description other, boolean closes, long to) {
        if (!thread.process.hasRoomFor(2)) {
            one.release();
            other.release();
            return LinuxError.TOO_MANY_DESCRIPTORS;
        }
        int first = program.open(thread, one, closes);
        int second = program.open(thread, other, closes);
        thread.memory().putInts(to, first, second);
        return 0;
    }

    // Reading and writing

    long read(LinuxThread thread, Description from, List<Memory.Piece> to, boolean doesNotWait) {
        long result = from.read(thread.memory(), to);
        return result == Calls.WAITS ? waits(thread, from, doesNotWait) : result;
    }

    /// Writes all of it, in several steps if there is no room: a program that waits expects no less.
    long write(LinuxThread thread, Description to, List<Memory.Piece> from, boolean doesNotWait) {
        int size = Memory.size(from);
        while (true) {
            if (thread.transferred > 0 && to.hasFailed()) {
                return thread.transferred; // The next call hears why.
            }
            List<Memory.Piece> rest = Memory.behind(from, thread.transferred);
            long result = to.write(thread.memory(), part(rest));
            if (result == Calls.WAITS) {
                result = waits(thread, to, doesNotWait);
                if (result == Calls.WAITS) {
                    return result;
                }
            }
            if (result < 0) {
                return thread.transferred > 0 ? thread.transferred : result;
            }
            thread.transferred += (int) result;
            if (thread.transferred >= size || to.nonblocking || doesNotWait) {
                return thread.transferred;
            }
        }
    }

    long waits(LinuxThread thread, Description in, boolean doesNotWait) {
        if (in.nonblocking || doesNotWait || thread.isLate()) {
            return LinuxError.AGAIN;
        }
        if (in instanceof Socket socket) {
            long patience = socket.patience(thread.call);
            if (patience > 0) {
                thread.waitsUntil(program.nanos() + patience);
            }
        }
        in.wakes(thread);
        return Calls.WAITS;
    }

    // The table

    private long duplicate(LinuxThread thread, Description in, boolean closes, int at) {
        in.share();
        return program.open(thread, in, closes, at);
    }

    private long duplicateTo(LinuxThread thread, @Nullable Description from) {
        long[] a = thread.arguments;
        if (a[0] != a[1]) {
            Descriptors table = thread.process.descriptors;
            boolean closes = thread.call == SystemCall.DUP3 && (a[2] & O_CLOEXEC) != 0;
            if (from != null) {
                from.share();
                table.put((int) a[1], from, closes);
            } else {
                table.close((int) a[1]);
            }
            files.locks().givenBack();
        }
        return Calls.BY_KERNEL;
    }

    private long control(LinuxThread thread, Description in) {
        long[] a = thread.arguments;
        return switch ((int) a[1]) {
            case F_GETFL -> in.directions() | (in.nonblocking ? O_NONBLOCK : 0);
            case F_SETFL -> {
                in.nonblocking = (a[2] & O_NONBLOCK) != 0;
                yield 0;
            }
            case F_DUPFD, F_DUPFD_CLOEXEC -> {
                int to = thread.process.freeDescriptor((int) a[2]);
                yield to < Linux.mostDescriptors(thread.process.id)
                        ? duplicate(thread, in, a[1] == F_DUPFD_CLOEXEC, to)
                        : LinuxError.TOO_MANY_DESCRIPTORS;
            }
            case F_SETFD -> {
                thread.process.descriptors.closesOnExec((int) a[0], (a[2] & 1) != 0);
                yield Calls.BY_KERNEL;
            }
            default -> Calls.BY_KERNEL;
        };
    }

    private long settings(LinuxThread thread, Description in) {
        long[] a = thread.arguments;
        return switch ((int) a[1]) {
            case FIONBIO -> {
                in.nonblocking = thread.memory().i32(a[2]) != 0;
                yield 0;
            }
            case FIOCLEX, FIONCLEX -> {
                thread.process.descriptors.closesOnExec((int) a[0], a[1] == FIOCLEX);
                yield Calls.BY_KERNEL;
            }
            case FIONREAD -> {
                thread.memory().putInt(a[2], in.available());
                yield 0;
            }
            default -> {
                // Names of interfaces, for example, are asked at any socket.
                yield in instanceof Socket || in instanceof Netlink
                        ? Calls.BY_KERNEL
                        : LinuxError.NOT_A_TERMINAL;
            }
        };
    }
}
