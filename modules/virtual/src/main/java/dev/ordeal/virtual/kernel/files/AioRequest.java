package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Aio.IOCB_CMD_PREAD;
import static dev.ordeal.virtual.kernel.abi.Aio.IOCB_CMD_PREADV;
import static dev.ordeal.virtual.kernel.abi.Aio.IOCB_CMD_PWRITEV;
import static dev.ordeal.virtual.kernel.abi.Aio.IOCB_FLAG_RESFD;
import static dev.ordeal.virtual.kernel.abi.Errno.EBADF;
import static dev.ordeal.virtual.kernel.abi.Errno.EFAULT;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.EIO;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOSPC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_ACCMODE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDONLY;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_WRONLY;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Result.OK;
import static dev.ordeal.virtual.kernel.files.DiskAccess.BUFFER;

import dev.ordeal.virtual.kernel.abi.Aio;
import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.Iocb;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.fd.EventFd;
import dev.ordeal.virtual.kernel.fd.OpenFile;
import dev.ordeal.virtual.kernel.host.HostFiles;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One `struct iocb`. It takes effect when it completes, so a program that answers before that loses data in a crash.
final class AioRequest {
    /// Where the program has it.
    final long address;

    private final LinuxProcess process;
    private final DiskAccess access;
    private final ByteBuffer iocb;
    private final List<Iovec> buffers;

    /// Null if it is on no disk of the machine.
    private final @Nullable OpenFile file;

    private final @Nullable EventFd completions;

    /// The supervisor's copy of the file descriptor, which the program may close meanwhile.
    private final int real;

    private boolean fails;

    AioRequest(LinuxProcess process, DiskAccess access, long address) {
        this.process = process;
        this.access = access;
        this.address = address;
        iocb = process.memory.structure(address, Iocb.SIZE);
        long buf = iocb.getLong(Iocb.AIO_BUF);
        long nbytes = iocb.getLong(Iocb.AIO_NBYTES);
        boolean isVector = opcode() == IOCB_CMD_PREADV || opcode() == IOCB_CMD_PWRITEV;
        buffers = isVector ? process.memory.iovecs(buf, (int) nbytes) : Iovec.single(buf, nbytes);
        completions =
                wantsEventFd()
                                && process.fds.get(iocb.getInt(Iocb.AIO_RESFD))
                                        instanceof EventFd eventfd
                        ? eventfd
                        : null;
        real = Linux.pidfdGetfd(process.pidfd, fd());
        file = real < 0 ? null : access.file(process, fd());
    }

    long data() {
        return iocb.getLong(Iocb.AIO_DATA);
    }

    private int fd() {
        return iocb.getInt(Iocb.AIO_FILDES);
    }

    private int opcode() {
        return iocb.getShort(Iocb.AIO_LIO_OPCODE);
    }

    private int rwFlags() {
        return iocb.getInt(Iocb.AIO_RW_FLAGS);
    }

    private boolean wantsEventFd() {
        return (iocb.getInt(Iocb.AIO_FLAGS) & IOCB_FLAG_RESFD) != 0;
    }

    private boolean isRead() {
        return opcode() == IOCB_CMD_PREAD || opcode() == IOCB_CMD_PREADV;
    }

    private boolean isWrite() {
        return Aio.isWrite(opcode());
    }

    private boolean isFsync() {
        return Aio.isFsync(opcode());
    }

    /// Lets it complete with `EIO` and without an effect, unless it only reads. Returns whether it will.
    boolean failUnlessRead() {
        fails = !isRead();
        return fails;
    }

    /// Why `io_submit` does not take it; null if it does.
    @Nullable Errno rejection(LinuxThread thread) {
        int accessMode = Linux.statusFlags(real) & O_ACCMODE;
        if (real < 0
                || (isRead() && accessMode == O_WRONLY)
                || (isWrite() && accessMode == O_RDONLY)) {
            return EBADF;
        }
        if (process.fds.get(fd()) != null || !(isRead() || isWrite() || isFsync())) {
            return thread.refuse("anything but reads, writes and fsyncs of files", EINVAL);
        }
        return iocb.getLong(Iocb.AIO_OFFSET) < 0 || (wantsEventFd() && completions == null)
                ? EINVAL
                : null;
    }

    /// How long it takes. Requests overtake each other.
    long drawNanos() {
        Program program = process.program;
        boolean syncs =
                isFsync() || (isWrite() && file != null && DiskAccess.syncs(file, rwFlags()));
        return program.syncNanos() / (syncs ? 1 : 10) + (isRead() ? 0 : program.disk.extraNanos());
    }

    Result carryOut() {
        if (completions != null) {
            completions.add(1);
        }
        if (fails) {
            return EIO;
        }
        try {
            if (isFsync()) {
                return fsync();
            }
            return isRead() ? read() : write();
        } catch (Memory.BadAddress | Memory.Gone e) {
            return EFAULT;
        }
    }

    private Result fsync() {
        return file == null ? OK : access.fsync(file);
    }

    private Result read() {
        long offset = iocb.getLong(Iocb.AIO_OFFSET);
        int size = Memory.size(buffers);
        if (file != null && !file.isAligned(offset, size)) {
            return EINVAL;
        }
        int done = 0;
        while (done < size) {
            int part = Math.min(size - done, BUFFER.size());
            long count = Linux.call(SystemCall.PREAD64, real, BUFFER.address, part, offset + done);
            if (count < 0) {
                return Errno.ofRaw(count);
            }
            process.memory.scatter(Memory.behind(buffers, done), BUFFER.bytes((int) count));
            done += (int) count;
            if (count < part) {
                break;
            }
        }
        return Result.of(done);
    }

    private Result write() {
        byte[] bytes = process.memory.gather(buffers);
        long offset = iocb.getLong(Iocb.AIO_OFFSET);
        if (file != null) {
            offset = DiskAccess.appends(file, rwFlags()) ? HostFiles.size(real) : offset;
            boolean syncs = DiskAccess.syncs(file, rwFlags());
            Result allowed = access.recordWrite(file, offset, bytes.length, syncs);
            if (allowed != BY_KERNEL) {
                return allowed == ENOSPC
                        ? access.writeWhatFits(file, real, offset, bytes, syncs)
                        : allowed;
            }
        }
        return DiskAccess.pwrite(real, bytes, bytes.length, offset);
    }

    void close() {
        Linux.close(real);
    }
}
