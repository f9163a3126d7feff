package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Errno.EOPNOTSUPP;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.FALLOC_FL_KEEP_SIZE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.FALLOC_FL_PUNCH_HOLE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.FALLOC_FL_ZERO_RANGE;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.fd.OpenFile;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.world.ErrorCode;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The calls that change the size of a file, or its holes.
public final class SizeCalls {
    private static final int ZEROES = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE;

    private final Program program;
    private final DiskAccess access;
    private final FileView view;

    public SizeCalls(Program program, DiskAccess access) {
        this.program = program;
        this.access = access;
        view = MachineFiles.of(program.host).view;
    }

    public Result truncate(LinuxThread thread, long pathname, long length) {
        Path path =
                program.paths.onDisk(
                        Paths.resolved(
                                thread.process, Paths.argument(thread, AT_FDCWD, pathname), true));
        return path == null ? BY_KERNEL : resize(access.opened(path, 0), length);
    }

    public Result ftruncate(LinuxThread thread, int fd, long length) {
        return resize(access.file(thread.process, fd), length);
    }

    public Result fallocate(LinuxThread thread, int fd, int mode, long from, long len) {
        long to = from + len;
        OpenFile file = access.file(thread.process, fd);
        if (file == null || from < 0 || to <= from) {
            return BY_KERNEL;
        }
        if ((mode & ~(FALLOC_FL_KEEP_SIZE | ZEROES)) != 0) {
            return thread.refuse("mode " + mode, EOPNOTSUPP);
        }
        ErrorCode error = program.disk.writeError(file.disk(), to);
        if (error != null) {
            return Errno.of(error);
        }
        if ((mode & ZEROES) != 0) {
            program.disk.beforeWrite(file.disk(), from, to);
        }
        boolean grows =
                (mode & FALLOC_FL_KEEP_SIZE) == 0
                        && to > DiskAccess.position(thread.process, fd, true);
        Result answer = grows ? resize(file, to) : BY_KERNEL;
        boolean isPlain = answer == BY_KERNEL && grows && mode == 0;
        return isPlain && extend(thread.process, fd, to) ? OK : answer;
    }

    /// Makes a file longer without room on the real disk, which is mostly memory: each node of etcd reserves 128 MB at its start.
    private static boolean extend(LinuxProcess process, int fd, long size) {
        int copy = Linux.pidfdGetfd(process.pidfd, fd);
        long failure = Linux.call(SystemCall.FTRUNCATE, copy, size, 0);
        Linux.close(copy);
        return failure == 0;
    }

    private Result resize(@Nullable OpenFile file, long size) {
        if (file != null && size >= 0) {
            ErrorCode error = program.disk.writeError(file.disk(), size);
            if (error != null) {
                return Errno.of(error);
            }
            program.disk.beforeTruncate(file.disk(), size);
            view.touch(file.inode(), program.time(CLOCK_REALTIME));
        }
        return BY_KERNEL;
    }
}
