package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_SYMLINK_NOFOLLOW;
import static dev.ordeal.virtual.kernel.abi.Fcntl.UTIME_NOW;
import static dev.ordeal.virtual.kernel.abi.Fcntl.UTIME_OMIT;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.Timespec;
import dev.ordeal.virtual.kernel.abi.Structs.Timeval;
import dev.ordeal.virtual.kernel.abi.Structs.Utimbuf;
import dev.ordeal.virtual.kernel.host.HostFiles;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.kernel.process.Program;

/// The calls that set the times of a file. Only the time of modification is kept.
public final class UtimeCalls {

    private final Program program;
    private final FileView view;

    public UtimeCalls(Program program) {
        this.program = program;
        view = MachineFiles.of(program).view;
    }

    public Result utimensat(LinuxThread thread, int dirfd, long pathname, long times, int flags) {
        long nsec =
                times == 0
                        ? UTIME_NOW
                        : thread.memory().i64(times + Timespec.SIZE + Timespec.TV_NSEC);
        if (nsec == UTIME_OMIT) {
            return BY_KERNEL;
        }
        long mtime =
                nsec == UTIME_NOW
                        ? program.time(CLOCK_REALTIME)
                        : seconds(thread, times + Timespec.SIZE) + nsec;
        return setMtime(thread, dirfd, pathname, flags, mtime);
    }

    public Result futimesat(LinuxThread thread, int dirfd, long pathname, long times) {
        long mtime =
                times == 0
                        ? program.time(CLOCK_REALTIME)
                        : seconds(thread, times + Timeval.SIZE)
                                + 1_000
                                        * thread.memory()
                                                .i64(times + Timeval.SIZE + Timeval.TV_USEC);
        return setMtime(thread, dirfd, pathname, 0, mtime);
    }

    public Result utimes(LinuxThread thread, long filename, long times) {
        return futimesat(thread, AT_FDCWD, filename, times);
    }

    public Result utime(LinuxThread thread, long filename, long times) {
        long mtime =
                times == 0
                        ? program.time(CLOCK_REALTIME)
                        : seconds(thread, times + Utimbuf.MODTIME);
        return setMtime(thread, AT_FDCWD, filename, 0, mtime);
    }

    /// A `time_t`, in nanoseconds.
    private static long seconds(LinuxThread thread, long address) {
        return thread.memory().i64(address) * 1_000_000_000L;
    }

    private Result setMtime(LinuxThread thread, int dirfd, long pathname, int flags, long mtime) {
        boolean follows = (flags & AT_SYMLINK_NOFOLLOW) == 0;
        int file =
                pathname == 0
                        ? Linux.pidfdGetfd(thread.process.pidfd, dirfd)
                        : Paths.find(
                                thread.process, Paths.argument(thread, dirfd, pathname), follows);
        if (file >= 0) {
            String path = Linux.readlink("/proc/self/fd/" + file);
            view.setMtime(
                    view.inodes.of(program.paths, path, HostFiles.inode(file)),
                    mtime,
                    program.time(CLOCK_REALTIME));
            Linux.close(file);
        }
        return BY_KERNEL;
    }
}
