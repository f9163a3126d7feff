package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Errno.EBADF;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOENT;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_EMPTY_PATH;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_SYMLINK_NOFOLLOW;
import static dev.ordeal.virtual.kernel.abi.Fcntl.NAME_MAX;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_PATH;
import static dev.ordeal.virtual.kernel.abi.Mount.EXT4_SUPER_MAGIC;
import static dev.ordeal.virtual.kernel.abi.Mount.TMPFS_MAGIC;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.Statfs;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.fd.Terminal;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.MountTable;
import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.kernel.sockets.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// What a program asks about files, directories and file systems. The answers are the same on each real machine.
public final class StatCalls {
    private static final long BLOCK_BYTES = 4096;
    private static final long BLOCKS = 64L << 18;
    static final long FREE_BYTES = BLOCKS * BLOCK_BYTES / 2;

    /// Writes a `struct stat` or `struct statx` about a descriptor of the supervisor.
    private interface Reply {
        Result write(int file, FileView.Origin origin);
    }

    private final Program program;
    private final FileView view;
    private final long startNanos;

    public StatCalls(Program program) {
        this.program = program;
        view = MachineFiles.of(program).view;
        startNanos = program.time(CLOCK_REALTIME);
    }

    public Result stat(LinuxThread thread, long pathname, long statbuf) {
        return newfstatat(thread, AT_FDCWD, pathname, statbuf, 0);
    }

    public Result lstat(LinuxThread thread, long pathname, long statbuf) {
        return newfstatat(thread, AT_FDCWD, pathname, statbuf, AT_SYMLINK_NOFOLLOW);
    }

    public Result fstat(LinuxThread thread, int fd, long statbuf) {
        return ofDescriptor(
                thread.process,
                fd,
                (file, origin) -> view.stat(thread.process, file, statbuf, origin));
    }

    public Result newfstatat(
            LinuxThread thread, int dirfd, long pathname, long statbuf, int flags) {
        return ofPath(
                thread.process,
                dirfd,
                pathname,
                flags,
                (file, origin) -> view.stat(thread.process, file, statbuf, origin));
    }

    public Result statx(
            LinuxThread thread, int dirfd, long pathname, int flags, int mask, long statxbuf) {
        return ofPath(
                thread.process,
                dirfd,
                pathname,
                flags,
                (file, origin) -> view.statx(thread.process, file, statxbuf, mask, origin));
    }

    private Result ofPath(LinuxProcess process, int dirfd, long pathname, int flags, Reply reply) {
        String name = pathname == 0 ? "" : process.memory.text(pathname);
        if (name.isEmpty() && (flags & AT_EMPTY_PATH) == 0) {
            return ENOENT;
        }
        if (name.isEmpty() && dirfd != AT_FDCWD) {
            return ofDescriptor(process, dirfd, reply);
        }
        String path = Paths.absolute(process, dirfd, name);
        boolean follows = (flags & AT_SYMLINK_NOFOLLOW) == 0;
        byte[] provided = program.equipment.files().get(path);
        int file =
                provided != null
                        ? Linux.memfd(provided)
                        : AmendedFiles.open(process, path, follows);
        if (file < 0) {
            file = Paths.find(process, path, follows);
        }
        if (file < 0) {
            return Errno.ofRaw(file);
        }
        return replyAndClose(file, follows ? ProcFd.at(process, path) : null, reply);
    }

    private Result ofDescriptor(LinuxProcess process, int fd, Reply reply) {
        int file = Linux.pidfdGetfd(process.pidfd, fd);
        return file < 0 ? BY_KERNEL : replyAndClose(file, process.fds.get(fd), reply);
    }

    /// @param simulated what the file stands in for; null if it is the kernel's
    private Result replyAndClose(int file, @Nullable FileDescription simulated, Reply reply) {
        // glibc buffers by line only on a character device.
        if (simulated instanceof Terminal && Linux.exists("/dev/tty")) {
            Linux.close(file);
            return replyAndClose(Linux.open("/dev/tty", O_PATH), null, reply);
        }
        String path = simulated == null ? Linux.readlink("/proc/self/fd/" + file) : "";
        int inode = simulated instanceof Socket socket ? socket.inode() : AmendedFiles.inode(path);
        try {
            return reply.write(
                    file,
                    new FileView.Origin(path, program.paths.isSimulated(path), startNanos, inode));
        } finally {
            Linux.close(file);
        }
    }

    public Result getdents64(LinuxThread thread, int fd, long dirp, int count) {
        int directory = Linux.pidfdGetfd(thread.process.pidfd, fd);
        if (directory < 0) {
            return EBADF;
        }
        try {
            return Linux.readlink("/proc/self/fd/" + directory).startsWith("/proc")
                    ? BY_KERNEL
                    : view.getdents(thread.process, fd, directory, dirp, count);
        } finally {
            Linux.close(directory);
        }
    }

    public Result readlink(LinuxThread thread, long pathname, long buf, int bufsiz) {
        return readlinkat(thread, AT_FDCWD, pathname, buf, bufsiz);
    }

    public Result readlinkat(LinuxThread thread, int dirfd, long pathname, long buf, int bufsiz) {
        return new ProcFd(view).link(thread, dirfd, pathname, buf, bufsiz);
    }

    public Result statfs(LinuxThread thread, long pathname, long buf) {
        return fileSystem(thread, Paths.argument(thread, AT_FDCWD, pathname), buf);
    }

    public Result fstatfs(LinuxThread thread, int fd, long buf) {
        return fileSystem(thread, Paths.absolute(thread.process, fd, ""), buf);
    }

    private Result fileSystem(LinuxThread thread, String name, long buf) {
        String path = Paths.found(thread.process, name, true);
        if (!path.startsWith("/") || Paths.isKernels(path)) {
            return BY_KERNEL;
        }
        MountTable.Entry mount = program.paths.mountTable.of(path);
        long free = program.disk.isFull() ? 0 : FREE_BYTES / BLOCK_BYTES;
        ByteBuffer statfs = ByteBuffer.allocate(Statfs.SIZE).order(ByteOrder.LITTLE_ENDIAN);
        statfs.putLong(Statfs.F_TYPE, mount.isTmpfs() ? TMPFS_MAGIC : EXT4_SUPER_MAGIC);
        statfs.putLong(Statfs.F_FSID, mount.minor());
        statfs.putLong(Statfs.F_BSIZE, BLOCK_BYTES).putLong(Statfs.F_FRSIZE, BLOCK_BYTES);
        statfs.putLong(Statfs.F_BLOCKS, BLOCKS).putLong(Statfs.F_NAMELEN, NAME_MAX);
        statfs.putLong(Statfs.F_BFREE, free).putLong(Statfs.F_BAVAIL, free);
        statfs.putLong(Statfs.F_FILES, BLOCKS / 4).putLong(Statfs.F_FFREE, free / 4);
        thread.memory().put(buf, statfs.array());
        return OK;
    }
}
