package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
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

import dev.ordeal.virtual.world.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The names that programs make, change and delete on the disk of their machine. The disk is told before the kernel does it, and so must
/// not hear of a call that is going to fail.
final class NameCalls {
    private static final int CHANGES = O_ACCMODE | O_CREAT | O_TRUNC;

    private final LinuxProgram program;
    private final Paths paths;
    private final FileView view;
    private final NamedPipes pipes;
    private final Disk disk;

    NameCalls(LinuxProgram program, Paths paths, MachineState machine) {
        this.program = program;
        this.paths = paths;
        view = machine.view;
        pipes = machine.pipes;
        disk = program.disk;
    }

    long answer(LinuxThread thread) {
        long[] a = thread.arguments;
        return switch (thread.call) {
            case SystemCall.MKDIR, SystemCall.MKNOD -> create(thread, name(thread, AT_FDCWD, a[0]));
            case SystemCall.MKDIRAT, SystemCall.MKNODAT -> create(thread, name(thread, a[0], a[1]));
            case SystemCall.SYMLINK -> create(thread, name(thread, AT_FDCWD, a[1]));
            case SystemCall.SYMLINKAT -> create(thread, name(thread, a[1], a[2]));
            case SystemCall.LINK ->
                    link(thread, name(thread, AT_FDCWD, a[0]), name(thread, AT_FDCWD, a[1]));
            case SystemCall.LINKAT -> {
                String from = Paths.absolute(thread.process, a[0], thread.memory().text(a[1]));
                boolean follows = (a[4] & AT_SYMLINK_FOLLOW) != 0;
                yield link(
                        thread,
                        Paths.resolved(thread.process, from, follows),
                        name(thread, a[2], a[3]));
            }
            case SystemCall.UNLINK -> delete(thread, name(thread, AT_FDCWD, a[0]), false);
            case SystemCall.RMDIR -> delete(thread, name(thread, AT_FDCWD, a[0]), true);
            case SystemCall.UNLINKAT ->
                    delete(thread, name(thread, a[0], a[1]), (a[2] & AT_REMOVEDIR) != 0);
            case SystemCall.RENAME ->
                    rename(thread, name(thread, AT_FDCWD, a[0]), name(thread, AT_FDCWD, a[1]), 0);
            case SystemCall.RENAMEAT ->
                    rename(thread, name(thread, a[0], a[1]), name(thread, a[2], a[3]), 0);
            case SystemCall.RENAMEAT2 ->
                    rename(thread, name(thread, a[0], a[1]), name(thread, a[2], a[3]), (int) a[4]);
            default -> DiskCalls.OTHER;
        };
    }

    private static String name(LinuxThread thread, long folder, long nameAt) {
        String path = Paths.absolute(thread.process, folder, thread.memory().text(nameAt));
        return Paths.resolved(thread.process, path, false);
    }

    long open(LinuxThread thread, String name, long flags) {
        boolean changes = (flags & CHANGES) != 0;
        if (!changes && pipes.isEmpty() && !FileView.isPipeOrDevice(thread.process, name)) {
            return Calls.BY_KERNEL;
        }
        if ((flags & (O_TMPFILE | O_EXCL)) == O_TMPFILE) {
            program.lacks("O_TMPFILE for files that get a name later");
            return LinuxError.NOT_SUPPORTED;
        }
        boolean creates = (flags & O_CREAT) != 0;
        boolean onlyNew = creates && (flags & O_EXCL) != 0;
        String found = Paths.resolved(thread.process, name, !onlyNew && (flags & O_NOFOLLOW) == 0);
        Path path = paths.onDisk(found);
        if (path == null) {
            return outside(thread.process, found, flags);
        }
        FileView.Kind kind = FileView.kind(path);
        Pipe pipe = kind == FileView.Kind.PIPE && !onlyNew ? pipes.get(FileView.inode(path)) : null;
        if (pipe != null) {
            return pipes.open(thread, pipe, path.toString(), flags);
        }
        boolean isNew = creates && kind == FileView.Kind.MISSING;
        boolean truncates = (flags & O_TRUNC) != 0;
        if (!changes || !(isNew || (kind == FileView.Kind.FILE && !onlyNew))) {
            return Calls.BY_KERNEL;
        }
        program.passes(DiskCalls.CHANGE_NANOS);
        if (isNew && !hasRoom(path)) {
            return DiskCalls.error(disk);
        }
        disk.opens(path, creates, truncates);
        if (isNew) {
            thread.afterwards(() -> created(path));
        } else if (truncates) {
            touch(path);
        }
        return Calls.BY_KERNEL;
    }

    /// The machine is read-only outside of the program's folders. The kernel sees to that, but would let root write to its settings, and
    /// anybody use pipes and devices, behind which is the real machine.
    private long outside(LinuxProcess process, String name, long flags) {
        boolean isFile = name.startsWith("/") && !name.endsWith(" (deleted)");
        if (!isFile || (flags & O_PATH) != 0 || KernelFiles.isWritable(name)) {
            return Calls.BY_KERNEL;
        }
        if (name.equals("/dev/tty")) {
            return LinuxError.NO_DEVICE; // Shells try it. A node has no terminal.
        }
        if (name.equals("/dev/ptmx") || name.equals("/dev/pts/ptmx")) {
            program.lacks("terminals"); // Whoever read one would wait in the real kernel.
            return LinuxError.NOT_PERMITTED;
        }
        if (FileView.isPipeOrDevice(process, name)) {
            program.lacks("pipes and devices of the real machine, such as " + name);
            return LinuxError.NOT_PERMITTED;
        }
        if ((flags & CHANGES) == 0) {
            return Calls.BY_KERNEL;
        }
        program.cannotWrite(name);
        return KernelFiles.isKernels(name) ? LinuxError.READ_ONLY : Calls.BY_KERNEL;
    }

    private boolean hasRoom(Path path) {
        if (disk.isInMemory(path)) {
            return true;
        }
        try {
            disk.checkWrite(null, 0);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void touch(@Nullable Path path) {
        if (path != null && FileView.kind(path) != FileView.Kind.MISSING) {
            view.changed(FileView.inode(path), program.time(CLOCK_REALTIME));
        }
    }

    private void created(Path path) {
        FileView.Kind kind = FileView.kind(path);
        if (kind != FileView.Kind.MISSING) {
            view.forget(FileView.inode(path));
        }
        if (kind == FileView.Kind.PIPE) {
            pipes.add(FileView.inode(path));
        }
        touch(path);
        touch(path.getParent());
    }

    private long create(LinuxThread thread, String name) {
        Path path = paths.onDisk(name);
        if (path == null || FileView.kind(path) != FileView.Kind.MISSING) {
            return Calls.BY_KERNEL;
        }
        if (!hasRoom(path)) {
            return DiskCalls.error(disk);
        }
        disk.createsName(path);
        thread.afterwards(() -> created(path));
        return Calls.BY_KERNEL;
    }

    /// Names cannot move from one of the program's folders to another.
    private boolean areApart(String one, String other) {
        return !Objects.equals(paths.mount(one), paths.mount(other));
    }

    private long link(LinuxThread thread, String fromName, String toName) {
        Path from = paths.onDisk(fromName);
        Path to = paths.onDisk(toName);
        if (from == null || to == null || areApart(fromName, toName)) {
            return Calls.BY_KERNEL;
        }
        if (!hasRoom(to)) {
            return DiskCalls.error(disk);
        }
        disk.links(from, to);
        thread.afterwards(() -> {
            view.linked(to);
            touch(to.getParent());
        });
        return Calls.BY_KERNEL;
    }

    private long delete(LinuxThread thread, String name, boolean isFolder) {
        Path path = paths.onDisk(name);
        if (path != null && canGo(path, isFolder)) {
            disk.deletes(path);
            thread.afterwards(() -> touch(path.getParent()));
        }
        return Calls.BY_KERNEL;
    }

    private static boolean canGo(Path path, boolean asFolder) {
        return switch (FileView.kind(path)) {
            case MISSING -> false;
            case FOLDER -> asFolder && Linux.isEmptyFolder(path.toString());
            case FILE, PIPE, OTHER -> !asFolder;
        };
    }

    private long rename(LinuxThread thread, String fromName, String toName, int flags) {
        if ((flags & ~(RENAME_NOREPLACE | RENAME_EXCHANGE)) != 0) {
            program.lacks("RENAME_WHITEOUT");
            return LinuxError.INVALID;
        }
        Path from = paths.onDisk(fromName);
        Path to = paths.onDisk(toName);
        if (from == null || to == null || areApart(fromName, toName) || to.startsWith(from)) {
            return Calls.BY_KERNEL;
        }
        if ((flags & RENAME_EXCHANGE) != 0) {
            return exchange(thread, from, to);
        }
        boolean isFolder = FileView.kind(from) == FileView.Kind.FOLDER;
        if (FileView.kind(to) == FileView.Kind.MISSING || (flags == 0 && canGo(to, isFolder))) {
            disk.renames(from, to);
            thread.afterwards(() -> {
                touch(from.getParent());
                touch(to.getParent());
            });
        }
        return Calls.BY_KERNEL;
    }

    /// Nothing is lost by it, so the disk can be told afterwards: not each real file system can do it.
    private long exchange(LinuxThread thread, Path one, Path other) {
        if (FileView.kind(one) != FileView.Kind.MISSING) {
            FileView.Inode before = FileView.inode(one);
            thread.afterwards(() -> {
                if (!FileView.inode(one).equals(before)) {
                    disk.exchanged(one, other);
                    touch(one.getParent());
                    touch(other.getParent());
                }
            });
        }
        return Calls.BY_KERNEL;
    }
}
