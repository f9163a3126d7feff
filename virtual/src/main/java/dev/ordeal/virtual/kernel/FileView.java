package dev.ordeal.virtual.kernel;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What files look like on a simulated machine: their times are virtual, the numbers of their inodes and the order of names in a folder
/// the same in each run. Processes that follow each other on the machine share it.
final class FileView {
    /// @param device the number of the file system, which tells equal numbers of inodes apart
    record Inode(long device, long number) {}

    /// Where a file is that a program asks about.
    ///
    /// @param isSimulated whether its real times mean nothing
    /// @param usual its time then, if nobody has changed it yet
    /// @param inode 0 unless it has one of its own, as sockets do
    record Origin(String path, boolean isSimulated, long usual, int inode) {}

    enum Kind {
        MISSING,
        FILE,
        FOLDER,
        PIPE,
        OTHER
    }

    private record Times(long changedNanos, long statusNanos) {}

    /// A name in a folder, as `getdents64` has it.
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares or changes it.
    private record Entry(String name, byte type, Inode inode, byte[] bytes) {}

    private static final int NO_FOLLOW = 0x2_0000;
    private static final int EMPTY_PATH = 0x1000;
    private static final int IN_ROOT = 0x10;
    private static final int STATUS_BYTES = 144;
    private static final int STATUS_X_BYTES = 256;
    private static final int FIRST_NUMBER = 1_000;
    private static final int KIND = 0xf000;
    private static final int NAMED_PIPE = 0x1000;
    private static final int DEVICE = 0x2000;
    private static final int FOLDER = 0x4000;
    private static final int DISK = 0x6000;
    private static final int FILE = 0x8000;
    private static final int BLOCK_BYTES = 4096;

    private static final Scratch STATUS = new Scratch(STATUS_X_BYTES);
    private static final Scratch NAMES = new Scratch(64 << 10);
    private static final Scratch HOW = new Scratch(24);

    private final Map<Inode, Times> times = new HashMap<>();
    private final Map<Inode, Integer> numbers = new HashMap<>();
    private final Map<Integer, List<Entry>> listings = new HashMap<>();
    private final Map<Inode, Path> laterNames = new HashMap<>();
    private int nextNumber = FIRST_NUMBER;

    // Finding files

    /// Opens what a program means by a path, without reading it. Links lead where they lead in the program's machine.
    ///
    /// @return a descriptor, or an error
    static int find(LinuxProcess process, String path, boolean follows) {
        if (Paths.isTooLong(path)) {
            return (int) LinuxError.NAME_TOO_LONG;
        }
        String ofProcess = KernelFiles.real(process, path, follows);
        if (ofProcess != null) {
            return Linux.open(ofProcess, Open.PATH_ONLY | (follows ? 0 : NO_FOLLOW));
        }
        int root = Linux.open("/proc/" + process.id + "/root", Open.PATH_ONLY);
        if (root < 0) {
            return root;
        }
        HOW.putLong(0, Open.PATH_ONLY | Open.CLOSES_ON_EXEC | (follows ? 0 : NO_FOLLOW))
                .putLong(16, IN_ROOT);
        int found = findBelow(root, path);
        Linux.close(root);
        return found;
    }

    /// Linux gives up at `..` if anything on the real machine was renamed or mounted meanwhile.
    private static int findBelow(int root, String path) {
        for (Waiting waiting = new Waiting(); ; ) {
            long found = Linux.call(SystemCall.OPENAT2, root, Linux.path(path), HOW.address, 24);
            if (found != LinuxError.AGAIN) {
                return (int) found;
            }
            waiting.pause(Linux.ownNumber(), "find " + path);
        }
    }

    /// Whether a descriptor of this supervisor is a plain file.
    static boolean isFile(int file) {
        return status(file) == 0 && (STATUS.getInt(24) & KIND) == FILE;
    }

    /// Which file a descriptor of this supervisor is.
    static Inode inode(int file) {
        long unused = status(file);
        return new Inode(STATUS.getLong(0), STATUS.getLong(8));
    }

    static long size(int file) {
        return status(file) < 0 ? 0 : STATUS.getLong(48);
    }

    /// Which file a name on the real disk is. A link stands for itself.
    static Inode inode(Path path) {
        long unused = status(path);
        return new Inode(STATUS.getLong(0), STATUS.getLong(8));
    }

    static Kind kind(Path path) {
        if (status(path) < 0) {
            return Kind.MISSING;
        }
        return switch (STATUS.getInt(24) & KIND) {
            case FILE -> Kind.FILE;
            case FOLDER -> Kind.FOLDER;
            case NAMED_PIPE -> Kind.PIPE;
            default -> Kind.OTHER;
        };
    }

    /// Whether a process would open a pipe or a device by a path.
    static boolean isPipeOrDevice(LinuxProcess process, String path) {
        String real = "/proc/" + process.id + "/root" + path;
        if (Paths.isTooLong(real)
                || Linux.call(SystemCall.STAT, Linux.path(real), STATUS.address, 0) < 0) {
            return false;
        }
        int kind = STATUS.getInt(24) & KIND;
        return kind == NAMED_PIPE || kind == DEVICE || kind == DISK;
    }

    private static long status(Path path) {
        return Linux.call(
                SystemCall.NEWFSTATAT,
                Open.HERE,
                Linux.path(path.toString()),
                STATUS.address,
                Open.OF_LINK);
    }

    private static long status(int file) {
        return Linux.call(SystemCall.NEWFSTATAT, file, Linux.path(""), STATUS.address, EMPTY_PATH);
    }

    // What a program asks

    /// Answers `fstat` and its relatives.
    ///
    /// @param file a descriptor of this supervisor
    long status(LinuxProcess process, int file, long to, Origin origin) {
        long result = status(file);
        if (result < 0) {
            return result;
        }
        byte[] bytes = STATUS.bytes(STATUS_BYTES);
        ByteBuffer status = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        Inode inode = new Inode(status.getLong(0), status.getLong(8));
        Times at = times(inode, origin, nanos(status, 88));
        status.putLong(0, 1).putLong(8, number(inode, origin));
        if (origin.isSimulated) {
            int mode = status.getInt(24);
            status.putLong(16, links(mode, status.getLong(16), origin)).putLong(56, BLOCK_BYTES);
            putSize(status, mode, 48, 64);
        }
        put(status, 72, at.changedNanos);
        put(status, 88, at.changedNanos);
        put(status, 104, at.statusNanos);
        putUsers(process, status, 28);
        process.memory.put(to, bytes);
        return 0;
    }

    /// Answers `statx`.
    long extended(LinuxProcess process, int file, long to, int mask, Origin origin) {
        long result =
                Linux.call(
                        SystemCall.STATX,
                        file,
                        Linux.path(""),
                        EMPTY_PATH,
                        mask,
                        STATUS.address,
                        0);
        if (result < 0) {
            return result;
        }
        byte[] bytes = STATUS.bytes(STATUS_X_BYTES);
        ByteBuffer status = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        Inode inode = inode(file);
        Times at = times(inode, origin, nanos(status, 112));
        status.putLong(32, number(inode, origin)).putInt(136, 0).putInt(140, 1).putLong(144, 1);
        if (origin.isSimulated) {
            int mode = status.getShort(28);
            status.putInt(16, (int) links(mode, status.getInt(16), origin)).putInt(4, BLOCK_BYTES);
            putSize(status, mode, 40, 48);
        }
        for (int place : new int[] {64, 80, 112}) {
            put(status, place, at.changedNanos);
        }
        put(status, 96, at.statusNanos);
        putUsers(process, status, 20);
        process.memory.put(to, bytes);
        return 0;
    }

    /// Those of `/proc` count the processes of the real machine.
    private static long links(int mode, long real, Origin origin) {
        return (mode & KIND) == FOLDER && KernelFiles.isKernels(origin.path) ? 1 : real;
    }

    /// The size of a folder and the room that a file takes differ between real file systems, and with the moment at which they write.
    private static void putSize(ByteBuffer status, int mode, int sizeAt, int sectorsAt) {
        long size = (mode & KIND) == FOLDER ? BLOCK_BYTES : status.getLong(sizeAt);
        status.putLong(sizeAt, size).putLong(sectorsAt, 8 * Math.ceilDiv(size, BLOCK_BYTES));
    }

    /// The file's user and its group.
    private static void putUsers(LinuxProcess process, ByteBuffer status, int at) {
        status.putInt(at, process.users().seen(status.getInt(at)));
        status.putInt(at + 4, process.groups().seen(status.getInt(at + 4)));
    }

    private static long nanos(ByteBuffer from, int at) {
        return from.getLong(at) * 1_000_000_000L + from.getInt(at + 8);
    }

    private static void put(ByteBuffer to, int at, long nanos) {
        to.putLong(at, nanos / 1_000_000_000L).putInt(at + 8, (int) (nanos % 1_000_000_000L));
    }

    private Times times(Inode inode, Origin origin, long real) {
        Times known = times.get(inode);
        if (known == null) {
            long time = origin.isSimulated ? origin.usual : Math.min(real, origin.usual);
            known = new Times(time, time);
        }
        return known;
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

    void changed(Inode inode, long now) {
        times.put(inode, new Times(now, now));
    }

    /// A file has got another name.
    void linked(Path name) {
        laterNames.put(inode(name), name);
    }

    /// The name that a file has got since it was opened by one that is gone; null if it has none.
    @Nullable Path laterName(Inode inode) {
        Path name = laterNames.get(inode);
        return name != null && kind(name) == Kind.FILE && inode(name).equals(inode) ? name : null;
    }

    /// A program has set the time of a file.
    void sets(Inode inode, long time, long now) {
        times.put(inode, new Times(time, now));
    }

    /// A file is new. Whether it has the inode of a deleted one is up to the real machine, and must not show.
    void forget(Inode inode) {
        times.remove(inode);
        numbers.remove(inode);
    }

    // Names in a folder

    /// Answers `getdents64`, in the order of names.
    ///
    /// @param descriptor the program's
    /// @param folder a copy of it, which shares the position
    long names(LinuxProcess process, int descriptor, int folder, long to, int room) {
        int position = (int) Linux.call(SystemCall.LSEEK, folder, 0, 1);
        int key = process.id * 4096 + descriptor;
        List<Entry> entries = listings.get(key);
        if (position == 0 || entries == null) {
            entries = read(folder);
            listings.put(key, entries);
        }
        ByteBuffer out =
                ByteBuffer.allocate(Math.min(room, 64 << 10)).order(ByteOrder.LITTLE_ENDIAN);
        while (position < entries.size()) {
            Entry each = entries.get(position);
            int size = (19 + each.bytes.length + 1 + 7) & ~7;
            if (size > out.remaining()) {
                if (out.position() == 0) {
                    return LinuxError.INVALID;
                }
                break;
            }
            position++;
            int from = out.position();
            out.putLong(number(each.inode)).putLong(position).putShort((short) size).put(each.type);
            out.put(each.bytes).position(from + size);
        }
        long moved = Linux.call(SystemCall.LSEEK, folder, position, 0);
        if (moved < 0) {
            return moved;
        }
        if (position == entries.size() && out.position() == 0) {
            listings.remove(key);
        }
        process.memory.put(to, out.array(), 0, out.position());
        return out.position();
    }

    private static List<Entry> read(int folder) {
        long unused = Linux.call(SystemCall.LSEEK, folder, 0, 0);
        long device = inode(folder).device;
        List<Entry> entries = new ArrayList<>();
        long size;
        while ((size = Linux.call(SystemCall.GETDENTS64, folder, NAMES.address, NAMES.size()))
                > 0) {
            ByteBuffer part =
                    ByteBuffer.wrap(NAMES.bytes((int) size)).order(ByteOrder.LITTLE_ENDIAN);
            for (int at = 0; at < size; at += part.getShort(at + 16)) {
                int end = at + 19;
                while (part.get(end) != 0) {
                    end++;
                }
                byte[] name = java.util.Arrays.copyOfRange(part.array(), at + 19, end);
                Inode inode = new Inode(device, part.getLong(at));
                String text = new String(name, StandardCharsets.ISO_8859_1);
                entries.add(new Entry(text, part.get(at + 18), inode, name));
            }
        }
        entries.sort(Comparator.comparing(Entry::name));
        return entries;
    }
}
