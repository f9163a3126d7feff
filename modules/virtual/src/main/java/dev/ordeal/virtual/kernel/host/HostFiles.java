package dev.ordeal.virtual.kernel.host;

import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_EMPTY_PATH;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_SYMLINK_NOFOLLOW;
import static dev.ordeal.virtual.kernel.abi.Fcntl.PATH_MAX;
import static dev.ordeal.virtual.kernel.abi.FileType.S_IFBLK;
import static dev.ordeal.virtual.kernel.abi.FileType.S_IFCHR;
import static dev.ordeal.virtual.kernel.abi.FileType.S_IFDIR;
import static dev.ordeal.virtual.kernel.abi.FileType.S_IFIFO;
import static dev.ordeal.virtual.kernel.abi.FileType.S_IFMT;
import static dev.ordeal.virtual.kernel.abi.FileType.S_IFREG;

import dev.ordeal.virtual.kernel.abi.Structs.Stat;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/// What the real kernel says about files.
public final class HostFiles {
    public enum Kind {
        MISSING,
        FILE,
        DIRECTORY,
        FIFO,
        OTHER
    }

    private static final Scratch STATUS = new Scratch(Stat.SIZE);

    private HostFiles() {}

    /// Whether a descriptor of this supervisor is a plain file.
    public static boolean isFile(int file) {
        return stat(file) == 0 && (STATUS.getInt(Stat.ST_MODE) & S_IFMT) == S_IFREG;
    }

    /// Which file a descriptor of this supervisor is.
    public static Inode inode(int file) {
        var _ = stat(file);
        return new Inode(STATUS.getLong(Stat.ST_DEV), STATUS.getLong(Stat.ST_INO));
    }

    public static long size(int file) {
        return stat(file) < 0 ? 0 : STATUS.getLong(Stat.ST_SIZE);
    }

    /// Which file a name on the real disk is. A link stands for itself.
    public static Inode inode(Path path) {
        var _ = stat(path);
        return new Inode(STATUS.getLong(Stat.ST_DEV), STATUS.getLong(Stat.ST_INO));
    }

    public static Kind kind(Path path) {
        if (stat(path) < 0) {
            return Kind.MISSING;
        }
        return switch (STATUS.getInt(Stat.ST_MODE) & S_IFMT) {
            case S_IFREG -> Kind.FILE;
            case S_IFDIR -> Kind.DIRECTORY;
            case S_IFIFO -> Kind.FIFO;
            default -> Kind.OTHER;
        };
    }

    /// Whether a process would open a pipe or a device by a path.
    public static boolean isPipeOrDevice(int pid, String path) {
        String real = "/proc/" + pid + "/root" + path;
        if (isTooLong(real)
                || Linux.call(SystemCall.NEWFSTATAT, AT_FDCWD, Linux.path(real), STATUS.address, 0)
                        < 0) {
            return false;
        }
        int kind = STATUS.getInt(Stat.ST_MODE) & S_IFMT;
        return kind == S_IFIFO || kind == S_IFCHR || kind == S_IFBLK;
    }

    private static long stat(Path path) {
        return Linux.call(
                SystemCall.NEWFSTATAT,
                AT_FDCWD,
                Linux.path(path.toString()),
                STATUS.address,
                AT_SYMLINK_NOFOLLOW);
    }

    private static long stat(int file) {
        return Linux.call(
                SystemCall.NEWFSTATAT, file, Linux.path(""), STATUS.address, AT_EMPTY_PATH);
    }

    public static boolean isTooLong(String path) {
        return path.getBytes(StandardCharsets.UTF_8).length >= PATH_MAX;
    }
}
