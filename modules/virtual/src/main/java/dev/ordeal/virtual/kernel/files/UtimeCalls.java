package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.UTIME_NOW;
import static dev.ordeal.virtual.kernel.abi.Fcntl.UTIME_OMIT;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.files.FileTimes.OMITTED;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.Timespec;
import dev.ordeal.virtual.kernel.abi.Structs.Timeval;
import dev.ordeal.virtual.kernel.abi.Structs.Utimbuf;
import dev.ordeal.virtual.kernel.host.Inode;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import org.jspecify.annotations.Nullable;

/// The calls that set the times of access and modification of a file.
public final class UtimeCalls {

    private final Program program;
    private final FileView view;

    public UtimeCalls(Program program) {
        this.program = program;
        view = MachineFiles.of(program).view;
    }

    public Result utimensat(LinuxThread thread, int dirfd, long pathname, long times, int flags) {
        Inode file = file(thread, dirfd, pathname, flags);
        return times == 0
                ? touch(file)
                : set(file, timespec(thread, times), timespec(thread, times + Timespec.SIZE));
    }

    public Result futimesat(LinuxThread thread, int dirfd, long pathname, long times) {
        Inode file = file(thread, dirfd, pathname, 0);
        return times == 0
                ? touch(file)
                : set(file, timeval(thread, times), timeval(thread, times + Timeval.SIZE));
    }

    public Result utimes(LinuxThread thread, long filename, long times) {
        return futimesat(thread, AT_FDCWD, filename, times);
    }

    public Result utime(LinuxThread thread, long filename, long times) {
        Inode file = file(thread, AT_FDCWD, filename, 0);
        return times == 0
                ? touch(file)
                : set(file, seconds(thread, times), seconds(thread, times + Utimbuf.MODTIME));
    }

    private @Nullable Inode file(LinuxThread thread, int dirfd, long pathname, int flags) {
        return pathname == 0
                ? view.changeable(thread.process, dirfd)
                : view.changeable(thread, dirfd, pathname, flags);
    }

    private long timespec(LinuxThread thread, long address) {
        long nsec = thread.memory().i64(address + Timespec.TV_NSEC);
        if (nsec == UTIME_OMIT) {
            return OMITTED;
        }
        return nsec == UTIME_NOW ? program.time(CLOCK_REALTIME) : seconds(thread, address) + nsec;
    }

    private static long timeval(LinuxThread thread, long address) {
        return seconds(thread, address) + 1_000 * thread.memory().i64(address + Timeval.TV_USEC);
    }

    /// A `time_t`, in nanoseconds.
    private static long seconds(LinuxThread thread, long address) {
        return thread.memory().i64(address) * 1_000_000_000L;
    }

    private Result touch(@Nullable Inode file) {
        long now = program.time(CLOCK_REALTIME);
        return set(file, now, now);
    }

    private Result set(@Nullable Inode file, long atime, long mtime) {
        if (file != null && (atime != OMITTED || mtime != OMITTED)) {
            view.times.set(file, atime, mtime, program.time(CLOCK_REALTIME));
        }
        return BY_KERNEL;
    }
}
