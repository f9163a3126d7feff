package dev.ordeal.virtual.kernel.abi;

/// Flags and commands of the calls on files; see open(2) and fcntl(2).
public final class Fcntl {
    public static final int AT_SYMLINK_NOFOLLOW = 0x100;
    public static final int AT_REMOVEDIR = 0x200;
    public static final int AT_SYMLINK_FOLLOW = 0x400;
    public static final int AT_EMPTY_PATH = 0x1000;
    public static final int AT_FDCWD = -100;

    public static final int CLOSE_RANGE_CLOEXEC = 4;

    public static final int EFD_SEMAPHORE = 1;

    public static final int FALLOC_FL_KEEP_SIZE = 0x1;
    public static final int FALLOC_FL_PUNCH_HOLE = 0x2;
    public static final int FALLOC_FL_ZERO_RANGE = 0x10;

    public static final int FD_CLOEXEC = 1;

    public static final int F_DUPFD = 0;
    public static final int F_WRLCK = 1;
    public static final int F_SETFD = 2;
    public static final int F_UNLCK = 2;
    public static final int F_GETFL = 3;
    public static final int F_SETFL = 4;
    public static final int F_GETLK = 5;
    public static final int F_SETLK = 6;
    public static final int F_SETLKW = 7;
    public static final int F_OFD_SETLK = 37;
    public static final int F_OFD_SETLKW = 38;
    public static final int F_DUPFD_CLOEXEC = 1030;

    public static final int IOV_MAX = 1024;

    public static final int LOCK_NB = 4;

    public static final int MFD_CLOEXEC = 1;

    public static final int NAME_MAX = 255;

    public static final int O_RDONLY = 0;
    public static final int O_WRONLY = 0x1;
    public static final int O_RDWR = 0x2;
    public static final int O_ACCMODE = 0x3;
    public static final int O_CREAT = 0x40;
    public static final int O_EXCL = 0x80;
    public static final int O_TRUNC = 0x200;
    public static final int O_APPEND = 0x400;
    public static final int O_NONBLOCK = 0x800;
    public static final int O_DSYNC = 0x1000;
    public static final int O_DIRECT = Architecture.pick(0x4000, 0x10000);
    public static final int O_DIRECTORY = Architecture.pick(0x10000, 0x4000);
    public static final int O_NOFOLLOW = Architecture.pick(0x20000, 0x8000);
    public static final int O_CLOEXEC = 0x80000;
    public static final int O_PATH = 0x200000;
    public static final int O_TMPFILE = Architecture.pick(0x410000, 0x404000);

    public static final int PATH_MAX = 0x1000;

    public static final int PIPE_BUF = 0x1000;

    public static final int RENAME_NOREPLACE = 1;
    public static final int RENAME_EXCHANGE = 2;

    public static final int RESOLVE_IN_ROOT = 16;

    public static final int RWF_DSYNC = 0x2;
    public static final int RWF_SYNC = 0x4;
    public static final int RWF_APPEND = 0x10;

    public static final int SEEK_SET = 0;
    public static final int SEEK_CUR = 1;
    public static final int SEEK_END = 2;

    public static final int SPLICE_F_NONBLOCK = 0x2;

    public static final int UTIME_OMIT = 0x3ffffffe;
    public static final int UTIME_NOW = 0x3fffffff;

    private Fcntl() {}
}
