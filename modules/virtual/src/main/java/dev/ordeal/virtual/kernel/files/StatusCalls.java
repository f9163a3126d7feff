package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_SYMLINK_NOFOLLOW;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Inode;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import org.jspecify.annotations.Nullable;

/// The calls that change the mode, owner or extended attributes of a file. The kernel makes the change, and the file gets a new virtual
/// `st_ctime`, which gunicorn's workers, for example, use as their heartbeat.
public final class StatusCalls {
    private final Program program;
    private final FileView view;

    public StatusCalls(Program program) {
        this.program = program;
        view = MachineFiles.of(program).view;
    }

    public Result chmod(LinuxThread thread, long pathname) {
        return fchmodat(thread, AT_FDCWD, pathname);
    }

    public Result fchmod(LinuxThread thread, int fd) {
        return change(view.changeable(thread.process, fd));
    }

    public Result fchmodat(LinuxThread thread, int dirfd, long pathname) {
        return change(view.changeable(thread, dirfd, pathname, 0));
    }

    public Result chown(LinuxThread thread, long pathname) {
        return chmod(thread, pathname);
    }

    public Result lchown(LinuxThread thread, long pathname) {
        return change(view.changeable(thread, AT_FDCWD, pathname, AT_SYMLINK_NOFOLLOW));
    }

    public Result fchown(LinuxThread thread, int fd) {
        return fchmod(thread, fd);
    }

    public Result fchownat(
            LinuxThread thread, int dirfd, long pathname, int owner, int group, int flags) {
        return change(view.changeable(thread, dirfd, pathname, flags));
    }

    public Result setxattr(LinuxThread thread, long path) {
        return chmod(thread, path);
    }

    public Result lsetxattr(LinuxThread thread, long path) {
        return lchown(thread, path);
    }

    public Result fsetxattr(LinuxThread thread, int fd) {
        return fchmod(thread, fd);
    }

    public Result removexattr(LinuxThread thread, long path) {
        return chmod(thread, path);
    }

    public Result lremovexattr(LinuxThread thread, long path) {
        return lchown(thread, path);
    }

    public Result fremovexattr(LinuxThread thread, int fd) {
        return fchmod(thread, fd);
    }

    private Result change(@Nullable Inode inode) {
        if (inode != null) {
            view.times.statusChanged(inode, program.time(CLOCK_REALTIME));
        }
        return BY_KERNEL;
    }
}
