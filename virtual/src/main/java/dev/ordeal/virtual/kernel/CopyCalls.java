package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Fcntl.SEEK_CUR;
import static dev.ordeal.virtual.kernel.abi.Fcntl.SPLICE_F_NONBLOCK;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLERR;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Copies from one descriptor to another without the memory of the program: `sendfile`, `splice`, `copy_file_range`.
final class CopyCalls {
    private static final int AT_ONCE = 64 << 10;
    private static final long MOST = 0x7fff_f000;
    private static final Scratch BYTES = new Scratch(AT_ONCE);

    /// The memory of this supervisor, for descriptions that read into that of a program.
    private static final Memory HERE = new Memory(Linux.ownNumber());

    /// One side of a copy.
    ///
    /// @param in what is answered here; null for a file
    /// @param place where the program has the position in a file, and wants the next one; 0: the descriptor has it
    private record Side(int descriptor, @Nullable Description in, long place) {}

    private final DescriptorCalls descriptors;
    private final FileCalls files;

    CopyCalls(DescriptorCalls descriptors, FileCalls files) {
        this.descriptors = descriptors;
        this.files = files;
    }

    long answer(LinuxThread thread) {
        long[] a = thread.arguments;
        return switch (thread.call) {
            case SystemCall.SENDFILE -> {
                Side from = side(thread, a[1], a[2]);
                yield from.in != null
                        ? LinuxError.INVALID
                        : copy(thread, from, side(thread, a[0], 0), a[3], false);
            }
            case SystemCall.SPLICE -> {
                Side from = side(thread, a[0], a[1]);
                Side to = side(thread, a[2], a[3]);
                yield from.in instanceof PipeEnd || to.in instanceof PipeEnd
                        ? copy(thread, from, to, a[4], (a[5] & SPLICE_F_NONBLOCK) != 0)
                        : LinuxError.INVALID;
            }
            case SystemCall.COPY_FILE_RANGE -> {
                Side from = side(thread, a[0], a[1]);
                Side to = side(thread, a[2], a[3]);
                yield from.in != null || to.in != null
                        ? LinuxError.INVALID
                        : copy(thread, from, to, a[4], false);
            }
            default -> LinuxError.INVALID; // Programs read and write instead.
        };
    }

    private static Side side(LinuxThread thread, long descriptor, long place) {
        return new Side((int) descriptor, thread.process.descriptors.get(descriptor), place);
    }

    private long copy(LinuxThread thread, Side from, Side to, long most, boolean doesNotWait) {
        long size = Math.min(most, MOST);
        if (from.in == null && to.in == null) {
            long there = Math.min(size, left(thread, from));
            return files.writes(thread, to.descriptor, position(thread, to), there);
        }
        boolean takesAll = from.in == null && thread.call == SystemCall.SENDFILE;
        while (thread.transferred < size) {
            int part = (int) Math.min(size - thread.transferred, AT_ONCE);
            long moved =
                    to.in == null
                            ? toFile(thread, from, to, part)
                            : toDescription(thread, from, to.in, part, doesNotWait);
            if (moved <= 0) {
                boolean isPartDone = thread.transferred > 0 && moved != Calls.WAITS;
                return isPartDone ? thread.transferred : moved;
            }
            thread.transferred += (int) moved;
            if (!takesAll) {
                break;
            }
        }
        return thread.transferred;
    }

    private long toDescription(
            LinuxThread thread, Side from, Description to, int size, boolean doesNotWait) {
        if ((to.ready() & (POLLOUT | POLLERR)) == 0) {
            return descriptors.waits(thread, to, doesNotWait);
        }
        int part = Math.min(size, Math.max(1, to.room()));
        long read =
                from.in == null
                        ? transfer(thread, from, SystemCall.READ, SystemCall.PREAD64, part)
                        : read(from.in, part);
        if (read == Calls.WAITS && from.in != null) {
            return descriptors.waits(thread, from.in, doesNotWait);
        }
        return read <= 0 ? read : to.writeBytes(BYTES.bytes((int) read));
    }

    private long toFile(LinuxThread thread, Side from, Side to, int size) {
        Description in = Objects.requireNonNull(from.in);
        if (in.available() == 0) {
            long end = read(in, 1);
            return end == Calls.WAITS ? descriptors.waits(thread, in, false) : end;
        }
        int part = Math.min(size, in.available());
        long answer = files.writes(thread, to.descriptor, position(thread, to), part);
        if (answer != Calls.BY_KERNEL) {
            return answer;
        }
        long read = read(in, part);
        return transfer(thread, to, SystemCall.WRITE, SystemCall.PWRITE64, read);
    }

    private static long read(Description in, int size) {
        return in.read(HERE, List.of(new Memory.Piece(BYTES.address, size)));
    }

    /// Reads from a file, or writes to it.
    ///
    /// @param call where the descriptor has the position
    /// @param callAt the same call with a position
    private static long transfer(LinuxThread thread, Side side, int call, int callAt, long size) {
        int file = Linux.copy(thread.process.handle, side.descriptor);
        if (file < 0) {
            return LinuxError.BAD_DESCRIPTOR;
        }
        long at = position(thread, side);
        long moved =
                at < 0
                        ? Linux.call(call, file, BYTES.address, size)
                        : Linux.call(callAt, file, BYTES.address, size, at);
        Linux.close(file);
        moves(thread, side, moved);
        return moved;
    }

    /// Negative if the descriptor has it.
    private static long position(LinuxThread thread, Side side) {
        return side.place == 0 ? -1 : thread.memory().i64(side.place);
    }

    private static void moves(LinuxThread thread, Side side, long bytes) {
        if (side.place != 0 && bytes > 0) {
            thread.memory().putLongs(side.place, position(thread, side) + bytes);
        }
    }

    /// How much of a file is behind the position.
    private static long left(LinuxThread thread, Side from) {
        int file = Linux.copy(thread.process.handle, from.descriptor);
        if (file < 0) {
            return 0;
        }
        long at = position(thread, from);
        long here = at < 0 ? Linux.call(SystemCall.LSEEK, file, 0, SEEK_CUR) : at;
        long left = Math.max(0, FileView.size(file) - here);
        Linux.close(file);
        return left;
    }
}
