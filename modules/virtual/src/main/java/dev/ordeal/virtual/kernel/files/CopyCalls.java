package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Errno.EBADF;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Fcntl.SEEK_CUR;
import static dev.ordeal.virtual.kernel.abi.Fcntl.SPLICE_F_NONBLOCK;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLERR;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Result.Value;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.fd.PipeEnd;
import dev.ordeal.virtual.kernel.host.HostFiles;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.kernel.host.Scratch;
import dev.ordeal.virtual.kernel.process.BlockingIo;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Copies from one descriptor to another without the memory of the program: `sendfile`, `splice`, `copy_file_range`.
public final class CopyCalls {
    private static final int AT_ONCE = 64 << 10;
    private static final Scratch BYTES = new Scratch(AT_ONCE);

    /// The memory of this supervisor, for descriptions that read into that of a program.
    private static final Memory HERE = new Memory(Linux.getpid());

    /// One side of a copy.
    ///
    /// @param in what is answered here; null for a file
    /// @param place where the program has the position in a file, and wants the next one; 0: the descriptor has it
    private record Side(int fd, @Nullable FileDescription in, long place) {}

    private final DiskAccess access;

    public CopyCalls(DiskAccess access) {
        this.access = access;
    }

    public Result sendfile(LinuxThread thread, int outFd, int inFd, long offset, long count) {
        Side from = side(thread, inFd, offset);
        return from.in != null ? EINVAL : copy(thread, from, side(thread, outFd, 0), count, false);
    }

    public Result splice(
            LinuxThread thread, int fdIn, long offIn, int fdOut, long offOut, long len, int flags) {
        Side from = side(thread, fdIn, offIn);
        Side to = side(thread, fdOut, offOut);
        return from.in instanceof PipeEnd || to.in instanceof PipeEnd
                ? copy(thread, from, to, len, (flags & SPLICE_F_NONBLOCK) != 0)
                : EINVAL;
    }

    public Result copy_file_range(
            LinuxThread thread, int fdIn, long offIn, int fdOut, long offOut, long len) {
        Side from = side(thread, fdIn, offIn);
        Side to = side(thread, fdOut, offOut);
        return from.in != null || to.in != null ? EINVAL : copy(thread, from, to, len, false);
    }

    private static Side side(LinuxThread thread, int fd, long place) {
        return new Side(fd, thread.process.fds.get(fd), place);
    }

    private Result copy(LinuxThread thread, Side from, Side to, long most, boolean dontWait) {
        if (isNegative(thread, from) || isNegative(thread, to)) {
            return EINVAL;
        }
        long size = Math.min(most, Iovec.MAX_RW_COUNT);
        if (from.in == null && to.in == null) {
            long there = Math.min(size, left(thread, from));
            return access.beforeWrite(thread, to.fd, position(thread, to), there, 0);
        }
        boolean takesAll = from.in == null && thread.call == SystemCall.SENDFILE;
        while (thread.transferred < size) {
            int part = (int) Math.min(size - thread.transferred, AT_ONCE);
            Result moved =
                    to.in == null
                            ? toFile(thread, from, to, part)
                            : toDescription(thread, from, to.in, part, dontWait);
            if (!(moved instanceof Value(long count)) || count == 0) {
                return moved == BLOCKED ? BLOCKED : thread.transferredOr(moved);
            }
            thread.transferred += (int) count;
            if (!takesAll) {
                break;
            }
        }
        return Result.of(thread.transferred);
    }

    private Result toDescription(
            LinuxThread thread, Side from, FileDescription to, int size, boolean dontWait) {
        if ((to.ready() & (POLLOUT | POLLERR)) == 0) {
            return BlockingIo.awaitWritable(thread, to, dontWait);
        }
        int part = Math.min(size, Math.max(1, to.room()));
        Result read =
                from.in == null
                        ? transfer(thread, from, SystemCall.READ, SystemCall.PREAD64, part)
                        : read(from.in, part);
        if (read == BLOCKED && from.in != null) {
            return BlockingIo.awaitReadable(thread, from.in, dontWait);
        }
        return read instanceof Value(long count) && count > 0
                ? to.writeBytes(BYTES.bytes((int) count))
                : read;
    }

    private Result toFile(LinuxThread thread, Side from, Side to, int size) {
        FileDescription in = Objects.requireNonNull(from.in);
        if (in.available() == 0) {
            Result end = read(in, 1);
            return end == BLOCKED ? BlockingIo.awaitReadable(thread, in, false) : end;
        }
        int part = Math.min(size, in.available());
        Result answer = access.beforeWrite(thread, to.fd, position(thread, to), part, 0);
        if (answer != BY_KERNEL) {
            return answer;
        }
        Result read = read(in, part);
        return transfer(thread, to, SystemCall.WRITE, SystemCall.PWRITE64, read.raw());
    }

    private static Result read(FileDescription in, int size) {
        return in.read(HERE, List.of(new Iovec(BYTES.address, size)));
    }

    /// Reads from a file, or writes to it.
    ///
    /// @param call where the descriptor has the position
    /// @param callAt the same call with a position
    private static Result transfer(
            LinuxThread thread, Side side, SystemCall call, SystemCall callAt, long size) {
        int file = Linux.pidfdGetfd(thread.process.pidfd, side.fd);
        if (file < 0) {
            return EBADF;
        }
        long at = position(thread, side);
        long moved =
                at < 0
                        ? Linux.call(call, file, BYTES.address, size)
                        : Linux.call(callAt, file, BYTES.address, size, at);
        Linux.close(file);
        advance(thread, side, moved);
        return Result.ofRaw(moved);
    }

    private static boolean isNegative(LinuxThread thread, Side side) {
        return side.place != 0 && position(thread, side) < 0;
    }

    /// Negative if the descriptor has it.
    private static long position(LinuxThread thread, Side side) {
        return side.place == 0 ? -1 : thread.memory().i64(side.place);
    }

    private static void advance(LinuxThread thread, Side side, long bytes) {
        if (side.place != 0 && bytes > 0) {
            thread.memory().putLongs(side.place, position(thread, side) + bytes);
        }
    }

    /// How much of a file is behind the position.
    private static long left(LinuxThread thread, Side from) {
        int file = Linux.pidfdGetfd(thread.process.pidfd, from.fd);
        if (file < 0) {
            return 0;
        }
        long at = position(thread, from);
        long here = at < 0 ? Linux.call(SystemCall.LSEEK, file, 0, SEEK_CUR) : at;
        long left = Math.max(0, HostFiles.size(file) - here);
        Linux.close(file);
        return left;
    }
}
