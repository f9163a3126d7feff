package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Errno.EBADF;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOENT;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_EMPTY_PATH;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_SYMLINK_NOFOLLOW;
import static dev.ordeal.virtual.kernel.abi.Result.OK;
import static dev.ordeal.virtual.kernel.process.Credentials.UNCHANGED;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Inode;
import dev.ordeal.virtual.kernel.process.Credentials;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.kernel.process.RootFs.Owner;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `chown` and its relatives in an image. They change only the pretended [Owners], so they work on read-only files, too.
public final class OwnerCalls {
    private final FileView view;

    public OwnerCalls(Program program) {
        view = MachineFiles.of(program).view;
    }

    public Result chown(LinuxThread thread, long pathname, int owner, int group) {
        return fchownat(thread, AT_FDCWD, pathname, owner, group, 0);
    }

    public Result lchown(LinuxThread thread, long pathname, int owner, int group) {
        return fchownat(thread, AT_FDCWD, pathname, owner, group, AT_SYMLINK_NOFOLLOW);
    }

    public Result fchown(LinuxThread thread, int fd, int owner, int group) {
        String path = Paths.absolute(thread.process, fd, "");
        return path.isEmpty()
                ? EBADF
                : change(thread.process, path, view.changeable(thread.process, fd), owner, group);
    }

    public Result fchownat(
            LinuxThread thread, int dirfd, long pathname, int owner, int group, int flags) {
        if (thread.memory().text(pathname).isEmpty()) {
            return (flags & AT_EMPTY_PATH) == 0 ? ENOENT : fchown(thread, dirfd, owner, group);
        }
        String name = Paths.argument(thread, dirfd, pathname);
        String path = Paths.found(thread.process, name, (flags & AT_SYMLINK_NOFOLLOW) == 0);
        Inode file = view.changeable(thread, dirfd, pathname, flags);
        return path.isEmpty() ? ENOENT : change(thread.process, path, file, owner, group);
    }

    private Result change(
            LinuxProcess process, String path, @Nullable Inode file, int uid, int gid) {
        Credentials caller = Objects.requireNonNull(process.credentials);
        Owner before = Objects.requireNonNull(view.owners.of(process, path));
        Owner after =
                new Owner(
                        uid == UNCHANGED ? before.uid() : uid,
                        gid == UNCHANGED ? before.gid() : gid);
        boolean staysOwn =
                before.uid() == caller.user().effective()
                        && after.uid() == before.uid()
                        && caller.isInGroup(after.gid());
        if (!caller.isPrivileged() && !staysOwn && !after.equals(before)) {
            return EPERM;
        }
        view.owners.set(process, path, after);
        if (file != null) {
            view.times.statusChanged(file, process.program.time(CLOCK_REALTIME));
        }
        return OK;
    }
}
