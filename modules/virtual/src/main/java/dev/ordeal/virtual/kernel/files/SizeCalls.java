package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Errno.EBADF;
import static dev.ordeal.virtual.kernel.abi.Errno.EFBIG;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOSPC;
import static dev.ordeal.virtual.kernel.abi.Errno.EOPNOTSUPP;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.FALLOC_FL_KEEP_SIZE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.FALLOC_FL_PUNCH_HOLE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.FALLOC_FL_ZERO_RANGE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_ACCMODE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDONLY;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.fd.OpenFile;
import dev.ordeal.virtual.kernel.fd.Sink;
import dev.ordeal.virtual.kernel.host.HostFiles;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.world.ErrorCode;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The calls that change the size of a file, or its holes.
public final class SizeCalls {
    private static final int ZEROES = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE;

    /// The largest file of ext4.
    private static final long MOST_BYTES = (16L << 40) - 4096;

    private final Program program;
    private final DiskAccess access;
    private final FileView view;

    public SizeCalls(Program program, DiskAccess access) {
        this.program = program;
        this.access = access;
        view = MachineFiles.of(program).view;
    }

    public Result truncate(LinuxThread thread, long pathname, long length) {
        Path path =
                program.paths.onDisk(
                        Paths.resolved(
                                thread.process, Paths.argument(thread, AT_FDCWD, pathname), true));
        return path == null ? BY_KERNEL : resize(access.opened(path, 0), length);
    }

    public Result ftruncate(LinuxThread thread, int fd, long length) {
        if (thread.process.fds.get(fd) instanceof Sink) {
            return Result.OK;
        }
        return resize(access.file(thread.process, fd), length);
    }

    /// It takes no room on the real disk, which is mostly memory: each node of etcd reserves 128 MB at its start.
    public Result fallocate(LinuxThread thread, int fd, int mode, long offset, long len) {
        OpenFile file = access.file(thread.process, fd);
        long end = offset + len;
        if (file == null || offset < 0 || end <= offset) {
            return BY_KERNEL;
        }
        boolean punches = mode == (FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE);
        if (!punches && (mode & ~(FALLOC_FL_KEEP_SIZE | FALLOC_FL_ZERO_RANGE)) != 0) {
            return thread.refuse("mode " + mode, EOPNOTSUPP);
        }
        if (end > MOST_BYTES) {
            return EFBIG;
        }
        if (!punches && len > StatCalls.FREE_BYTES) {
            return ENOSPC;
        }
        int real = Linux.pidfdGetfd(thread.process.pidfd, fd);
        try {
            return allocate(file, real, mode, offset, end);
        } finally {
            Linux.close(real);
        }
    }

    private Result allocate(OpenFile file, int real, int mode, long from, long to) {
        if ((Linux.statusFlags(real) & O_ACCMODE) == O_RDONLY) {
            return EBADF;
        }
        ErrorCode error = program.disk.writeError(file.disk(), to);
        if (error != null) {
            return Errno.of(error);
        }
        if ((mode & ZEROES) != 0) {
            program.disk.beforeWrite(file.disk(), from, to);
            // tmpfs has no FALLOC_FL_ZERO_RANGE.
            long result =
                    Linux.call(
                            SystemCall.FALLOCATE,
                            real,
                            FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE,
                            from,
                            to - from);
            if (result < 0) {
                return Errno.ofRaw(result);
            }
        }
        if ((mode & FALLOC_FL_KEEP_SIZE) != 0 || to <= HostFiles.size(real)) {
            return OK;
        }
        Result allowed = resize(file, to);
        return allowed == BY_KERNEL
                ? Result.ofRaw(Linux.call(SystemCall.FTRUNCATE, real, to, 0))
                : allowed;
    }

    private Result resize(@Nullable OpenFile file, long size) {
        if (file != null && size >= 0) {
            if (size > MOST_BYTES) {
                return EFBIG;
            }
            ErrorCode error = program.disk.writeError(file.disk(), size);
            if (error != null) {
                return Errno.of(error);
            }
            program.disk.beforeTruncate(file.disk(), size);
            view.times.modified(file.inode(), program.time(CLOCK_REALTIME));
        }
        return BY_KERNEL;
    }
}
