package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Errno.EBADF;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOSPC;
import static dev.ordeal.virtual.kernel.abi.Errno.ESPIPE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDONLY;
import static dev.ordeal.virtual.kernel.abi.Fcntl.SPLICE_F_NONBLOCK;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.fd.PipeEnd;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.kernel.process.BlockingIo;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import java.util.List;

/// Reading and writing. The kernel does it for files, after the disk has heard of a write.
public final class IoCalls {

    private final Program program;
    private final DiskAccess access;

    public IoCalls(Program program, DiskAccess access) {
        this.program = program;
        this.access = access;
    }

    public Result read(LinuxThread thread, int fd, long buf, long count) {
        FileDescription description = thread.process.fds.get(fd);
        return description == null
                ? BY_KERNEL
                : BlockingIo.read(thread, description, BlockingIo.part(Iovec.single(buf, count)));
    }

    public Result readv(LinuxThread thread, int fd, long iov, int iovcnt) {
        FileDescription description = thread.process.fds.get(fd);
        return description == null
                ? BY_KERNEL
                : BlockingIo.read(thread, description, thread.memory().iovecs(iov, iovcnt));
    }

    public Result preadv(LinuxThread thread, int fd) {
        return thread.process.fds.get(fd) == null ? BY_KERNEL : ESPIPE;
    }

    public Result preadv2(LinuxThread thread, int fd) {
        return preadv(thread, fd);
    }

    public Result write(LinuxThread thread, int fd, long buf, long count) {
        return writeAtPosition(thread, fd, Iovec.single(buf, count));
    }

    public Result writev(LinuxThread thread, int fd, long iov, int iovcnt) {
        return writeAtPosition(thread, fd, thread.memory().iovecs(iov, iovcnt));
    }

    public Result pwrite64(LinuxThread thread, int fd, long buf, long count, long offset) {
        return writeFile(thread, fd, Iovec.single(buf, count), offset, 0);
    }

    public Result pwritev(LinuxThread thread, int fd, long iov, int iovcnt, long offset) {
        return pwritev2(thread, fd, iov, iovcnt, offset, 0, 0);
    }

    public Result pwritev2(
            LinuxThread thread,
            int fd,
            long iov,
            int iovcnt,
            long offset,
            long offsetHigh,
            int flags) {
        return writeFile(thread, fd, thread.memory().iovecs(iov, iovcnt), offset, flags);
    }

    public Result vmsplice(LinuxThread thread, int fd, long iov, int nrSegs, int flags) {
        if (!(thread.process.fds.get(fd) instanceof PipeEnd pipe)) {
            return EBADF;
        }
        List<Iovec> iovecs = thread.memory().iovecs(iov, nrSegs);
        Result result =
                pipe.accessMode() == O_RDONLY
                        ? pipe.read(thread.memory(), iovecs)
                        : pipe.write(thread.memory(), BlockingIo.part(iovecs));
        return result == BLOCKED
                ? BlockingIo.awaitWritable(thread, pipe, (flags & SPLICE_F_NONBLOCK) != 0)
                : result;
    }

    private Result writeAtPosition(LinuxThread thread, int fd, List<Iovec> from) {
        FileDescription description = thread.process.fds.get(fd);
        return description == null
                ? writeFile(thread, fd, from, -1, 0)
                : BlockingIo.write(thread, description, from, false);
    }

    private Result writeFile(LinuxThread thread, int fd, List<Iovec> from, long offset, int flags) {
        if (thread.process.fds.get(fd) != null) {
            return ESPIPE;
        }
        Result result = access.beforeWrite(thread, fd, offset, Memory.size(from), flags);
        if (result == ENOSPC) {
            result =
                    access.writeWhatFits(
                            thread.process, fd, offset, thread.memory().gather(from), flags);
        }
        program.advanceClock(DiskAccess.NANOS);
        return result;
    }
}
