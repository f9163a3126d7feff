package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Errno.EBUSY;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.ENXIO;
import static dev.ordeal.virtual.kernel.abi.Errno.EOPNOTSUPP;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static dev.ordeal.virtual.kernel.abi.Errno.EROFS;
import static dev.ordeal.virtual.kernel.abi.Errno.EXDEV;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_REMOVEDIR;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_SYMLINK_FOLLOW;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_ACCMODE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CREAT;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_EXCL;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_NOFOLLOW;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_PATH;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_TMPFILE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_TRUNC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.RENAME_EXCHANGE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.RENAME_NOREPLACE;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.fd.Pipe;
import dev.ordeal.virtual.kernel.host.HostFiles;
import dev.ordeal.virtual.kernel.host.Inode;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.kernel.process.RootFs;
import dev.ordeal.virtual.world.Disk;
import dev.ordeal.virtual.world.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The names that programs make, change and delete on the disk of their machine. The disk is told before the kernel does it, and so must
/// not hear of a call that is going to fail.
public final class NameCalls {
    private static final int CHANGES = O_ACCMODE | O_CREAT | O_TRUNC;

    private final Program program;
    private final Paths paths;
    private final FileView view;
    private final Fifos pipes;
    private final Disk disk;

    public NameCalls(Program program) {
        this.program = program;
        paths = program.paths;
        MachineFiles machine = MachineFiles.of(program);
        view = machine.view;
        pipes = machine.pipes;
        disk = program.disk;
    }

    public Result mkdir(LinuxThread thread, long pathname) {
        return mkdirat(thread, AT_FDCWD, pathname);
    }

    public Result mkdirat(LinuxThread thread, int dirfd, long pathname) {
        return create(thread, name(thread, dirfd, pathname));
    }

    public Result mknod(LinuxThread thread, long pathname) {
        return mknodat(thread, AT_FDCWD, pathname);
    }

    public Result mknodat(LinuxThread thread, int dirfd, long pathname) {
        return create(thread, name(thread, dirfd, pathname));
    }

    public Result symlink(LinuxThread thread, long target, long linkpath) {
        return symlinkat(thread, target, AT_FDCWD, linkpath);
    }

    public Result symlinkat(LinuxThread thread, long target, int newdirfd, long linkpath) {
        return create(thread, name(thread, newdirfd, linkpath));
    }

    public Result link(LinuxThread thread, long oldpath, long newpath) {
        return linkat(thread, AT_FDCWD, oldpath, AT_FDCWD, newpath, 0);
    }

    public Result linkat(
            LinuxThread thread, int olddirfd, long oldpath, int newdirfd, long newpath, int flags) {
        boolean follows = (flags & AT_SYMLINK_FOLLOW) != 0;
        String from =
                Paths.resolved(thread.process, Paths.argument(thread, olddirfd, oldpath), follows);
        return addName(thread, from, name(thread, newdirfd, newpath));
    }

    public Result unlink(LinuxThread thread, long pathname) {
        return unlinkat(thread, AT_FDCWD, pathname, 0);
    }

    public Result rmdir(LinuxThread thread, long pathname) {
        return unlinkat(thread, AT_FDCWD, pathname, AT_REMOVEDIR);
    }

    public Result unlinkat(LinuxThread thread, int dirfd, long pathname, int flags) {
        return delete(thread, name(thread, dirfd, pathname), (flags & AT_REMOVEDIR) != 0);
    }

    public Result rename(LinuxThread thread, long oldpath, long newpath) {
        return renameat(thread, AT_FDCWD, oldpath, AT_FDCWD, newpath);
    }

    public Result renameat(
            LinuxThread thread, int olddirfd, long oldpath, int newdirfd, long newpath) {
        return renameat2(thread, olddirfd, oldpath, newdirfd, newpath, 0);
    }

    public Result renameat2(
            LinuxThread thread, int olddirfd, long oldpath, int newdirfd, long newpath, int flags) {
        return move(
                thread, name(thread, olddirfd, oldpath), name(thread, newdirfd, newpath), flags);
    }

    private static String name(LinuxThread thread, int dirfd, long pathname) {
        return Paths.resolved(thread.process, Paths.argument(thread, dirfd, pathname), false);
    }

    Result open(LinuxThread thread, String name, long flags) {
        boolean changes = (flags & CHANGES) != 0;
        if (!changes
                && pipes.isEmpty()
                && !HostFiles.isPipeOrDevice(thread.process.hostPid, name)) {
            return BY_KERNEL;
        }
        if ((flags & (O_TMPFILE | O_EXCL)) == O_TMPFILE) {
            return thread.refuse("O_TMPFILE for files that get a name later", EOPNOTSUPP);
        }
        boolean creates = (flags & O_CREAT) != 0;
        boolean onlyNew = creates && (flags & O_EXCL) != 0;
        String found = Paths.resolved(thread.process, name, !onlyNew && (flags & O_NOFOLLOW) == 0);
        boolean isSpecial = HostFiles.isPipeOrDevice(thread.process.hostPid, found);
        if (!changes && !isSpecial && paths.isOnDisk(found)) {
            return BY_KERNEL;
        }
        // A FIFO works in a read-only volume, too.
        Path path =
                isSpecial && paths.isInImageOrVolume(found)
                        ? Path.of(paths.real(found))
                        : paths.onDisk(found);
        if (path == null) {
            return outside(thread, found, flags);
        }
        HostFiles.Kind kind = HostFiles.kind(path);
        Pipe pipe =
                kind == HostFiles.Kind.FIFO && !onlyNew ? pipes.get(view.inodes.of(path)) : null;
        if (pipe != null) {
            return pipes.open(thread, pipe, path.toString(), flags);
        }
        boolean isNew = creates && kind == HostFiles.Kind.MISSING;
        boolean truncates = (flags & O_TRUNC) != 0;
        if (!changes || !(isNew || (kind == HostFiles.Kind.FILE && !onlyNew))) {
            return BY_KERNEL;
        }
        program.advanceClock(DiskAccess.NANOS);
        ErrorCode error = isNew ? createError(path) : null;
        if (error != null) {
            return Errno.of(error);
        }
        disk.beforeOpen(path, creates, truncates);
        if (isNew) {
            view.owners.created(thread.process, found);
            thread.afterwards(() -> created(path));
        } else if (truncates) {
            touch(path);
        }
        return BY_KERNEL;
    }

    /// The machine is read-only outside of the program's directories. The kernel sees to that, but would let root write to its settings, and
    /// anybody use pipes and devices, behind which is the real machine.
    private Result outside(LinuxThread thread, String name, long flags) {
        boolean isFile = name.startsWith("/") && !name.endsWith(" (deleted)");
        if (!isFile || (flags & O_PATH) != 0 || ProcFs.isWritable(name)) {
            return BY_KERNEL;
        }
        if (name.equals("/dev/tty")) {
            return ENXIO; // Shells try it. A node has no terminal.
        }
        if (name.equals("/dev/ptmx") || name.equals("/dev/pts/ptmx")) {
            // Whoever read one would wait in the real kernel.
            return thread.refuse("terminals", EPERM);
        }
        if (HostFiles.isPipeOrDevice(thread.process.hostPid, name)) {
            return thread.refuse("pipes and devices of the real machine, such as " + name, EPERM);
        }
        if ((flags & CHANGES) == 0) {
            return BY_KERNEL;
        }
        program.logRefusedWrite(name);
        return Paths.isKernels(name) ? EROFS : BY_KERNEL;
    }

    /// Why a name cannot be added; null if it can.
    private @Nullable ErrorCode createError(Path path) {
        return disk.isOffDisk(path) ? null : disk.writeError(null, 0);
    }

    private void touch(@Nullable Path path) {
        if (path != null && HostFiles.kind(path) != HostFiles.Kind.MISSING) {
            view.times.modified(view.inodes.of(path), program.time(CLOCK_REALTIME));
        }
    }

    /// A file gains or loses a name.
    private void touchStatus(Path path) {
        if (HostFiles.kind(path) != HostFiles.Kind.MISSING) {
            view.times.statusChanged(view.inodes.of(path), program.time(CLOCK_REALTIME));
        }
    }

    private void created(Path path) {
        HostFiles.Kind kind = HostFiles.kind(path);
        if (kind != HostFiles.Kind.MISSING) {
            view.created(view.inodes.of(path), program.time(CLOCK_REALTIME));
        }
        if (kind == HostFiles.Kind.FIFO) {
            pipes.add(view.inodes.of(path));
        }
        touch(path.getParent());
    }

    private Result create(LinuxThread thread, String name) {
        Path path = paths.onDisk(name);
        if (path == null || HostFiles.kind(path) != HostFiles.Kind.MISSING) {
            return BY_KERNEL;
        }
        ErrorCode error = createError(path);
        if (error != null) {
            return Errno.of(error);
        }
        disk.beforeCreate(path);
        view.owners.created(thread.process, name);
        thread.afterwards(() -> created(path));
        return BY_KERNEL;
    }

    /// Names cannot move from one of the program's directories to another.
    private boolean areApart(String one, String other) {
        return !Objects.equals(paths.mount(one), paths.mount(other));
    }

    private Result addName(LinuxThread thread, String fromName, String toName) {
        Path from = paths.onDisk(fromName);
        Path to = paths.onDisk(toName);
        if (from == null
                || to == null
                || areApart(fromName, toName)
                || HostFiles.kind(to) != HostFiles.Kind.MISSING) {
            return BY_KERNEL;
        }
        ErrorCode error = createError(to);
        if (error != null) {
            return Errno.of(error);
        }
        disk.beforeLink(from, to);
        view.owners.named(thread.process, fromName, toName);
        thread.afterwards(() -> {
            if (HostFiles.kind(to) != HostFiles.Kind.MISSING) {
                view.inodes.link(from, to);
            }
            view.addName(to);
            touchStatus(to);
            touch(to.getParent());
        });
        return BY_KERNEL;
    }

    private Result delete(LinuxThread thread, String name, boolean isDirectory) {
        Path path = paths.onDisk(name);
        if (path != null && !paths.hasMountPoint(name) && canGo(path, isDirectory)) {
            disk.beforeUnlink(path);
            touchStatus(path);
            view.inodes.unlink(path);
            thread.afterwards(() -> touch(path.getParent()));
        }
        return BY_KERNEL;
    }

    private static boolean canGo(Path path, boolean asDirectory) {
        return switch (HostFiles.kind(path)) {
            case MISSING -> false;
            case DIRECTORY -> asDirectory && Linux.isEmptyDirectory(path.toString());
            case FILE, FIFO, OTHER -> !asDirectory;
        };
    }

    private Result move(LinuxThread thread, String fromName, String toName, int flags) {
        if ((flags & ~(RENAME_NOREPLACE | RENAME_EXCHANGE)) != 0) {
            return thread.refuse("RENAME_WHITEOUT", EINVAL);
        }
        Path from = paths.onDisk(fromName);
        Path to = paths.onDisk(toName);
        if (from == null || to == null || areApart(fromName, toName) || to.startsWith(from)) {
            return BY_KERNEL;
        }
        if (paths.hasMountPoint(fromName) || paths.hasMountPoint(toName)) {
            return EBUSY;
        }
        if ((flags & RENAME_EXCHANGE) != 0) {
            return makeRenamable(from) && makeRenamable(to) ? exchange(thread, from, to) : EXDEV;
        }
        boolean isDirectory = HostFiles.kind(from) == HostFiles.Kind.DIRECTORY;
        if (HostFiles.kind(to) == HostFiles.Kind.MISSING
                || (flags == 0 && canGo(to, isDirectory))) {
            if (!makeRenamable(from)) {
                return EXDEV;
            }
            disk.beforeRename(from, to);
            touchStatus(from);
            touchStatus(to);
            if (HostFiles.kind(from) != HostFiles.Kind.MISSING) {
                view.inodes.rename(from, to);
            }
            view.owners.named(thread.process, fromName, toName);
            thread.afterwards(() -> {
                touch(from.getParent());
                touch(to.getParent());
            });
        }
        return BY_KERNEL;
    }

    /// Returns whether that has worked.
    private boolean makeRenamable(Path path) {
        RootFs image = paths.image;
        try {
            if (image != null && HostFiles.kind(path) == HostFiles.Kind.DIRECTORY) {
                image.overlays().makeRenamable(path);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Nothing is lost by it, so the disk can be told afterwards: not each real file system can do it.
    private Result exchange(LinuxThread thread, Path one, Path other) {
        if (HostFiles.kind(one) != HostFiles.Kind.MISSING) {
            Inode before = HostFiles.inode(one);
            thread.afterwards(() -> {
                if (!HostFiles.inode(one).equals(before)) {
                    disk.afterExchange(one, other);
                    view.inodes.exchange(one, other);
                    touchStatus(one);
                    touchStatus(other);
                    touch(one.getParent());
                    touch(other.getParent());
                }
            });
        }
        return BY_KERNEL;
    }
}
