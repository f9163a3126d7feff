package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_EMPTY_PATH;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_SYMLINK_NOFOLLOW;
import static dev.ordeal.virtual.kernel.abi.Fcntl.SEEK_CUR;
import static dev.ordeal.virtual.kernel.abi.Fcntl.SEEK_SET;
import static dev.ordeal.virtual.kernel.abi.FileType.S_IFDIR;
import static dev.ordeal.virtual.kernel.abi.FileType.S_IFMT;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.Dirent64;
import dev.ordeal.virtual.kernel.abi.Structs.Stat;
import dev.ordeal.virtual.kernel.abi.Structs.Statx;
import dev.ordeal.virtual.kernel.abi.Structs.Timespec;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.files.FileTimes.Times;
import dev.ordeal.virtual.kernel.host.HostFiles;
import dev.ordeal.virtual.kernel.host.Inode;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Scratch;
import dev.ordeal.virtual.kernel.process.Inodes;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.MountTable;
import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.kernel.process.RootFs;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What files look like on a simulated machine: the times of its own files are virtual, the numbers of their inodes and the order of names in a directory
/// the same in each run. Processes that follow each other on the machine share it.
final class FileView {

    /// Where a file is that a program asks about.
    ///
    /// @param isSimulated whether its real times mean nothing
    /// @param usual its time then, if nobody has changed it yet
    /// @param inode 0 unless it has one of its own, as sockets do
    record Origin(String path, boolean isSimulated, long usual, int inode) {}

    /// A name in a directory, as `getdents64` has it.
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares or changes it.
    private record Entry(String name, byte type, Inode inode, byte[] bytes) {}

    private static final int FIRST_NUMBER = 1_000;

    private static final int BLOCK_BYTES = 4096;

    private static final Scratch STATUS = new Scratch(Statx.SIZE);
    private static final Scratch NAMES = new Scratch(64 << 10);

    final Owners owners = new Owners();
    final Inodes inodes;
    final FileTimes times = new FileTimes();
    private final Map<Inode, Integer> numbers = new HashMap<>();
    private final Map<Long, List<Entry>> listings = new HashMap<>();
    private final Map<Inode, Path> laterNames = new HashMap<>();
    private int nextNumber = FIRST_NUMBER;

    FileView(Inodes inodes) {
        this.inodes = inodes;
    }

    // What a program asks

    /// Answers `fstat` and its relatives.
    ///
    /// @param file a descriptor of this supervisor
    Result stat(LinuxProcess process, int file, long to, Origin origin) {
        long result = Linux.call(SystemCall.FSTAT, file, STATUS.address, 0);
        if (result < 0) {
            return Errno.ofRaw(result);
        }
        byte[] bytes = STATUS.bytes(Stat.SIZE);
        ByteBuffer status = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        Inode real = new Inode(status.getLong(Stat.ST_DEV), status.getLong(Stat.ST_INO));
        Inode inode = inodes.of(process.program.paths, origin.path, real);
        Times at = times(inode, origin, mtime(process, origin, nanos(status, Stat.ST_MTIM)));
        status.putLong(Stat.ST_DEV, process.program.paths.mountTable.of(origin.path).device());
        status.putLong(Stat.ST_INO, number(inode, origin));
        if (origin.isSimulated || isInImage(process)) {
            int mode = status.getInt(Stat.ST_MODE);
            status.putInt(Stat.ST_NLINK, links(inode, origin, mode, status.getInt(Stat.ST_NLINK)));
            status.putInt(Stat.ST_BLKSIZE, BLOCK_BYTES);
            putSize(status, mode, Stat.ST_SIZE, Stat.ST_BLOCKS);
        }
        put(status, Stat.ST_ATIM, at.atime());
        put(status, Stat.ST_MTIM, at.mtime());
        put(status, Stat.ST_CTIM, at.ctime());
        putUsers(process, origin, status, Stat.ST_UID);
        process.memory.put(to, bytes);
        return OK;
    }

    /// Answers `statx`.
    Result statx(LinuxProcess process, int file, long to, int mask, Origin origin) {
        long result =
                Linux.call(
                        SystemCall.STATX,
                        file,
                        Linux.path(""),
                        AT_EMPTY_PATH,
                        mask,
                        STATUS.address,
                        0);
        if (result < 0) {
            return Errno.ofRaw(result);
        }
        byte[] bytes = STATUS.bytes(Statx.SIZE);
        ByteBuffer status = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        Inode inode = inodes.of(process.program.paths, origin.path, HostFiles.inode(file));
        Times at = times(inode, origin, mtime(process, origin, nanos(status, Statx.STX_MTIME)));
        MountTable.Entry mount = process.program.paths.mountTable.of(origin.path);
        status.putLong(Statx.STX_INO, number(inode, origin)).putLong(Statx.STX_MNT_ID, mount.id());
        status.putInt(Statx.STX_DEV_MAJOR, 0).putInt(Statx.STX_DEV_MINOR, mount.minor());
        if (origin.isSimulated || isInImage(process)) {
            int mode = status.getShort(Statx.STX_MODE);
            status.putInt(
                    Statx.STX_NLINK, links(inode, origin, mode, status.getInt(Statx.STX_NLINK)));
            status.putInt(Statx.STX_BLKSIZE, BLOCK_BYTES);
            putSize(status, mode, Statx.STX_SIZE, Statx.STX_BLOCKS);
        }
        put(status, Statx.STX_ATIME, at.atime());
        put(status, Statx.STX_BTIME, at.btime());
        put(status, Statx.STX_MTIME, at.mtime());
        put(status, Statx.STX_CTIME, at.ctime());
        putUsers(process, origin, status, Statx.STX_UID);
        process.memory.put(to, bytes);
        return OK;
    }

    /// Those of a directory differ between file systems, and in `/proc` they count real processes. 1 means that they are not counted.
    private int links(Inode inode, Origin origin, int mode, int real) {
        return (mode & S_IFMT) == S_IFDIR ? 1 : inodes.links(inode, origin.path, real);
    }

    private static boolean isInImage(LinuxProcess process) {
        return process.program.paths.image != null;
    }

    /// The size of a directory and the room that a file takes differ between real file systems, and with the moment at which they write.
    private static void putSize(ByteBuffer status, int mode, int sizeAt, int sectorsAt) {
        long size = (mode & S_IFMT) == S_IFDIR ? BLOCK_BYTES : status.getLong(sizeAt);
        status.putLong(sizeAt, size).putLong(sectorsAt, 8 * Math.ceilDiv(size, BLOCK_BYTES));
    }

    /// The file's user and its group.
    private void putUsers(LinuxProcess process, Origin origin, ByteBuffer status, int at) {
        RootFs.Owner pretended = owners.of(process, origin.path);
        if (pretended != null) {
            status.putInt(at, pretended.uid()).putInt(at + 4, pretended.gid());
            return;
        }
        status.putInt(at, process.users().seen(status.getInt(at)));
        status.putInt(at + 4, process.groups().seen(status.getInt(at + 4)));
    }

    /// An image also changes without a call that gives the file a virtual time, such as by a new mount point or a write to mapped memory.
    private static long mtime(LinuxProcess process, Origin origin, long real) {
        RootFs image = process.program.paths.image;
        return image != null && image.overlays().isRecent(real) ? origin.usual : real;
    }

    private static long nanos(ByteBuffer from, int at) {
        return from.getLong(at) * 1_000_000_000L + from.getInt(at + Timespec.TV_NSEC);
    }

    private static void put(ByteBuffer to, int at, long nanos) {
        to.putLong(at, Math.floorDiv(nanos, 1_000_000_000))
                .putInt(at + Timespec.TV_NSEC, Math.floorMod(nanos, 1_000_000_000));
    }

    /// A file from outside of the simulation keeps its real time, even if that is ahead of the virtual clock: caches such as Python's
    /// bytecode are valid only with the exact time of their source.
    private Times times(Inode inode, Origin origin, long real) {
        return times.of(inode, origin.isSimulated ? origin.usual : real);
    }

    private int number(Inode inode, Origin origin) {
        return origin.inode == 0 ? number(inode, origin.path) : origin.inode;
    }

    /// The files of `/proc` get other inodes whenever the kernel has forgotten them.
    int number(Inode inode, String path) {
        return number(Paths.isBelow(path, "/proc") ? new Inode(-1, path.hashCode()) : inode);
    }

    private int number(Inode inode) {
        return numbers.computeIfAbsent(inode, each -> nextNumber++);
    }

    // What a program changes

    /// The file that a call such as `fchownat` is about; null if it is missing or read-only.
    @Nullable Inode changeable(LinuxThread thread, int dirfd, long pathname, int flags) {
        LinuxProcess process = thread.process;
        String name = thread.memory().text(pathname);
        if (name.isEmpty() && (flags & AT_EMPTY_PATH) == 0) {
            return null;
        }
        if (name.isEmpty() && dirfd != AT_FDCWD) {
            return changeable(process, dirfd);
        }
        boolean follows = (flags & AT_SYMLINK_NOFOLLOW) == 0;
        return inspectAndClose(
                process, Paths.find(process, Paths.absolute(process, dirfd, name), follows));
    }

    /// The same for a descriptor of the process.
    @Nullable Inode changeable(LinuxProcess process, int fd) {
        return inspectAndClose(process, Linux.pidfdGetfd(process.pidfd, fd));
    }

    private @Nullable Inode inspectAndClose(LinuxProcess process, int file) {
        if (file < 0) {
            return null;
        }
        Paths paths = process.program.paths;
        String path = Linux.readlink("/proc/self/fd/" + file);
        Inode real = HostFiles.inode(file);
        Linux.close(file);
        return paths.mount(path) != null || path.startsWith("/memfd:")
                ? inodes.of(paths, path, real)
                : null;
    }

    /// A file has got another name.
    void addName(Path name) {
        laterNames.put(HostFiles.inode(name), name);
    }

    /// The name that a file has got since it was opened by one that is gone; null if it has none.
    @Nullable Path laterName(Inode inode) {
        Path name = laterNames.get(inode);
        return name != null
                        && HostFiles.kind(name) == HostFiles.Kind.FILE
                        && HostFiles.inode(name).equals(inode)
                ? name
                : null;
    }

    /// A file is new. Whether it has the inode of a deleted one is up to the real machine, and must not show.
    void created(Inode inode, long now) {
        times.created(inode, now);
        numbers.remove(inode);
    }

    // Names in a directory

    /// Answers `getdents64`, in the order of names.
    ///
    /// @param fd the program's
    /// @param directory a copy of it, which shares the position
    Result getdents(LinuxProcess process, int fd, int directory, long to, int room) {
        int position = (int) Linux.call(SystemCall.LSEEK, directory, 0, SEEK_CUR);
        long key = (long) process.hostPid << Integer.SIZE | fd;
        List<Entry> entries = listings.get(key);
        if (position == 0 || entries == null) {
            entries = read(process.program.paths, directory);
            listings.put(key, entries);
        }
        ByteBuffer out =
                ByteBuffer.allocate(Math.min(room, 64 << 10)).order(ByteOrder.LITTLE_ENDIAN);
        while (position < entries.size()) {
            Entry each = entries.get(position);
            int size = (Dirent64.D_NAME + each.bytes.length + 1 + 7) & ~7;
            if (size > out.remaining()) {
                break;
            }
            position++;
            int from = out.position();
            out.putLong(number(each.inode)).putLong(position).putShort((short) size).put(each.type);
            out.put(each.bytes).position(from + size);
        }
        long moved = Linux.call(SystemCall.LSEEK, directory, position, SEEK_SET);
        if (moved < 0) {
            return Errno.ofRaw(moved);
        }
        if (out.position() == 0) {
            if (position < entries.size()) {
                return EINVAL;
            }
            listings.remove(key);
        }
        process.memory.put(to, out.array(), 0, out.position());
        return Result.of(out.position());
    }

    private static String pathOf(String directory, String entry) {
        return switch (entry) {
            case "." -> directory;
            case ".." -> directory.substring(0, Math.max(1, directory.lastIndexOf('/')));
            default -> (directory.equals("/") ? "" : directory) + "/" + entry;
        };
    }

    private List<Entry> read(Paths paths, int directory) {
        String path = Linux.readlink("/proc/self/fd/" + directory);
        var _ = Linux.call(SystemCall.LSEEK, directory, 0, SEEK_SET);
        long device = HostFiles.inode(directory).device();
        List<Entry> entries = new ArrayList<>();
        long size;
        while ((size = Linux.call(SystemCall.GETDENTS64, directory, NAMES.address, NAMES.size()))
                > 0) {
            ByteBuffer part =
                    ByteBuffer.wrap(NAMES.bytes((int) size)).order(ByteOrder.LITTLE_ENDIAN);
            for (int at = 0; at < size; at += part.getShort(at + Dirent64.D_RECLEN)) {
                int end = at + Dirent64.D_NAME;
                while (part.get(end) != 0) {
                    end++;
                }
                byte[] name = Arrays.copyOfRange(part.array(), at + Dirent64.D_NAME, end);
                String entry = pathOf(path, new String(name, StandardCharsets.UTF_8));
                Inode inode =
                        inodes.ofEntry(paths, path, entry, new Inode(device, part.getLong(at)));
                String text = new String(name, StandardCharsets.ISO_8859_1);
                entries.add(new Entry(text, part.get(at + Dirent64.D_TYPE), inode, name));
            }
        }
        entries.sort(Comparator.comparing(Entry::name));
        return entries;
    }
}
