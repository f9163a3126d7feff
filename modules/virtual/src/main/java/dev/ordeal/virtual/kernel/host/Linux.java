package dev.ordeal.virtual.kernel.host;

import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_GETFL;
import static dev.ordeal.virtual.kernel.abi.Fcntl.MFD_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_DIRECTORY;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_NONBLOCK;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDONLY;
import static dev.ordeal.virtual.kernel.abi.Fcntl.PATH_MAX;
import static dev.ordeal.virtual.kernel.abi.FileType.S_IFSOCK;
import static dev.ordeal.virtual.kernel.abi.Ioctl.FIONREAD;
import static dev.ordeal.virtual.kernel.abi.Mman.MAP_SHARED;
import static dev.ordeal.virtual.kernel.abi.Mman.PROT_READ;
import static dev.ordeal.virtual.kernel.abi.Mman.PROT_WRITE;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Resource.RLIMIT_NOFILE;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Structs.Pollfd;
import dev.ordeal.virtual.kernel.abi.Structs.Stat;
import dev.ordeal.virtual.kernel.abi.Structs.Timespec;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// The system calls that the supervisor itself makes. All return a negative error instead of setting `errno`. One thread at a time uses
/// this class: the one that carries the simulation.
public final class Linux {
    /// For paths.
    private static final Scratch PATH = new Scratch(8 << 10);

    /// For what calls write: descriptors, times, small files.
    private static final Scratch SMALL = new Scratch(64 << 10);

    private static final Scratch ERROR = new Scratch(8);
    private static final MethodHandle CALL = linkFunction("syscall");
    private static final MethodHandle SPAWN = linkFunction("posix_spawn");

    private Linux() {}

    /// Links a function of the C library that takes up to seven numbers. Its `errno` goes to [#ERROR].
    @SuppressWarnings("restricted")
    private static MethodHandle linkFunction(String name) {
        Linker linker = Linker.nativeLinker();
        MemoryLayout[] arguments = new MemoryLayout[7];
        Arrays.fill(arguments, ValueLayout.JAVA_LONG);
        MethodHandle call =
                linker.downcallHandle(
                        linker.defaultLookup().findOrThrow(name),
                        FunctionDescriptor.of(ValueLayout.JAVA_LONG, arguments),
                        Linker.Option.captureCallState("errno"),
                        Linker.Option.firstVariadicArg(1));
        return MethodHandles.insertArguments(call, 0, segmentAt(ERROR.address, ERROR.size()));
    }

    @SuppressWarnings("restricted")
    private static MemorySegment segmentAt(long address, long size) {
        return MemorySegment.ofAddress(address).reinterpret(size);
    }

    /// A file as memory that is shared, to read and to write, as long as this process lives.
    static Scratch map(int file, int size) {
        long address = call(SystemCall.MMAP, 0, size, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
        if (address < 0) {
            throw new IllegalStateException(
                    "cannot share memory: mmap returned " + Errno.ofRaw(address));
        }
        return new Scratch(segmentAt(address, size).asByteBuffer());
    }

    static long address(ByteBuffer direct) {
        return MemorySegment.ofBuffer(direct).address();
    }

    public static long call(SystemCall call, long a, long b, long c, long d, long e, long f) {
        try {
            long result = (long) CALL.invokeExact((long) call.number, a, b, c, d, e, f);
            return result == -1 ? -ERROR.getInt(0) : result;
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    public static long call(SystemCall call, long a, long b, long c) {
        return call(call, a, b, c, 0, 0, 0);
    }

    public static long call(SystemCall call, long a, long b, long c, long d) {
        return call(call, a, b, c, d, 0, 0);
    }

    static int ioctl(int descriptor, long request, Scratch argument) {
        return (int) call(SystemCall.IOCTL, descriptor, request, argument.address);
    }

    // Files

    /// The address of a path, until the next one is asked for.
    public static long path(String path) {
        return PATH.text(path);
    }

    public static void close(int descriptor) {
        var _ = call(SystemCall.CLOSE, descriptor, 0, 0);
    }

    public static int open(String path, int flags) {
        return (int) call(SystemCall.OPENAT, AT_FDCWD, path(path), flags | O_CLOEXEC, 0);
    }

    public static boolean exists(String path) {
        return call(SystemCall.FACCESSAT, AT_FDCWD, path(path), 0, 0) == 0;
    }

    /// When a file was last changed in any way, in nanoseconds; 0 if there is none.
    static long ctimeNanos(String path) {
        long failure = call(SystemCall.NEWFSTATAT, AT_FDCWD, path(path), SMALL.address, 0);
        return failure < 0
                ? 0
                : SMALL.getLong(Stat.ST_CTIM) * 1_000_000_000L
                        + SMALL.getLong(Stat.ST_CTIM + Timespec.TV_NSEC);
    }

    /// Reads a part of a file.
    ///
    /// @param from where; negative: where the last read ended
    public static byte[] read(int file, long from, int most) {
        int size = Math.min(most, SMALL.size());
        long read =
                from < 0
                        ? call(SystemCall.READ, file, SMALL.address, size)
                        : call(SystemCall.PREAD64, file, SMALL.address, size, from);
        return SMALL.bytes((int) Math.max(0, read));
    }

    /// A small file of `/proc`, whole; empty if it is gone. The JDK would read it through classes that the agent leads elsewhere.
    public static String text(String path) {
        int file = open(path, O_RDONLY);
        if (file < 0) {
            return "";
        }
        StringBuilder text = new StringBuilder();
        for (byte[] part = read(file, -1, SMALL.size());
                part.length > 0;
                part = read(file, -1, SMALL.size())) {
            text.append(new String(part, StandardCharsets.ISO_8859_1));
        }
        close(file);
        return text.toString();
    }

    /// Where a symbolic link points to; empty if there is none.
    public static String readlink(String link) {
        long size = call(SystemCall.READLINKAT, AT_FDCWD, path(link), SMALL.address, PATH_MAX);
        return size < 0 ? "" : new String(SMALL.bytes((int) size), StandardCharsets.UTF_8);
    }

    public static boolean isEmptyDirectory(String path) {
        int folder = open(path, O_DIRECTORY);
        if (folder < 0) {
            return false;
        }
        // `.` and `..` take 48 bytes.
        long size = call(SystemCall.GETDENTS64, folder, SMALL.address, SMALL.size());
        close(folder);
        return size <= 48;
    }

    /// Makes the file by which a Unix socket is found.
    public static long makeSocket(String path) {
        return call(SystemCall.MKNODAT, AT_FDCWD, path(path), S_IFSOCK | 0755, 0);
    }

    /// A descriptor of a new file in memory, at its beginning.
    public static int memfd(byte[] bytes) {
        return memfd("ordeal", bytes);
    }

    /// The same with a name, which `/proc` shows.
    public static int memfd(String name, byte[] bytes) {
        int file = (int) call(SystemCall.MEMFD_CREATE, path(name), MFD_CLOEXEC, 0);
        for (int done = 0; done < bytes.length; ) {
            int size = Math.min(SMALL.size(), bytes.length - done);
            SMALL.put(bytes, done, size);
            long written = call(SystemCall.PWRITE64, file, SMALL.address, size, done);
            if (written <= 0) {
                throw new IllegalStateException(
                        "cannot keep a file in memory: pwrite64 returned " + Errno.ofRaw(written));
            }
            done += (int) written;
        }
        return file;
    }

    /// Keeps a program in memory.
    ///
    /// @return a path that can be started as long as this process lives
    static String program(byte[] bytes) {
        return "/proc/" + getpid() + "/fd/" + memfd(bytes);
    }

    public static int getpid() {
        return (int) call(SystemCall.GETPID, 0, 0, 0);
    }

    /// Starts a program, which inherits all descriptors that do not close then.
    ///
    /// @param command the address of a list of [texts][Scratch#texts], as is the environment
    /// @return the number of its process, or an error
    static int spawn(String program, long command, long environment) {
        long number = SMALL.address;
        try {
            long error =
                    (long)
                            SPAWN.invokeExact(
                                    number, path(program), 0L, 0L, command, environment, 0L);
            return (int) error == 0 ? SMALL.getInt(0) : -(int) error;
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    // Descriptors

    /// A descriptor by which the end of a process can be awaited; negative if it is gone.
    public static int pidfdOpen(int number) {
        return (int) call(SystemCall.PIDFD_OPEN, number, 0, 0);
    }

    public static int rlimitNofile(int process) {
        long failure = call(SystemCall.PRLIMIT64, process, RLIMIT_NOFILE, 0, SMALL.address);
        return failure < 0 ? Integer.MAX_VALUE : SMALL.getInt(0);
    }

    /// Sets the soft limit, as far as the hard one allows.
    public static boolean setSoftLimit(int process, int resource, long soft) {
        if (call(SystemCall.PRLIMIT64, process, resource, 0, SMALL.address) < 0) {
            return false;
        }
        long hard = SMALL.getLong(Long.BYTES);
        SMALL.putLong(0, Long.compareUnsigned(soft, hard) < 0 ? soft : hard);
        return call(SystemCall.PRLIMIT64, process, resource, SMALL.address, 0) == 0;
    }

    /// A copy of another process's descriptor; negative if it has none.
    public static int pidfdGetfd(int process, int descriptor) {
        return (int) call(SystemCall.PIDFD_GETFD, process, descriptor, 0);
    }

    /// Which of two descriptors has something to read: a sum of 1 and 2; 0 after the time.
    public static int readable(int one, int other, int milliseconds) {
        return readableWithin(one, other, milliseconds * 1_000_000L);
    }

    static int readableWithin(int one, int other, long nanos) {
        int timeout = 2 * Pollfd.SIZE;
        SMALL.putInts(0, one, POLLIN).putInts(Pollfd.SIZE, other, POLLIN);
        SMALL.putLong(timeout, nanos / 1_000_000_000)
                .putLong(timeout + Timespec.TV_NSEC, nanos % 1_000_000_000);
        if (call(SystemCall.PPOLL, SMALL.address, 2, SMALL.address + timeout) <= 0) {
            return 0;
        }
        return (SMALL.getShort(Pollfd.REVENTS) & POLLIN)
                | (SMALL.getShort(Pollfd.SIZE + Pollfd.REVENTS) & POLLIN) << 1;
    }

    /// Both ends of a new pipe.
    public static int[] pipe() {
        var _ = call(SystemCall.PIPE2, SMALL.address, O_CLOEXEC, 0);
        return new int[] {SMALL.getInt(0), SMALL.getInt(4)};
    }

    /// A descriptor from which these signals are read, by whichever process reads.
    public static int signalfd(long wanted) {
        SMALL.putLong(0, wanted);
        return (int) call(SystemCall.SIGNALFD4, -1, SMALL.address, 8, O_CLOEXEC | O_NONBLOCK);
    }

    /// A descriptor that tells of changed files, and never waits.
    public static int inotifyInit() {
        return (int) call(SystemCall.INOTIFY_INIT1, O_NONBLOCK | O_CLOEXEC, 0, 0);
    }

    /// The flags with which a descriptor was opened, or an error.
    public static int statusFlags(int descriptor) {
        return (int) call(SystemCall.FCNTL, descriptor, F_GETFL, 0);
    }

    /// How many bytes can be read from a descriptor.
    public static int available(int descriptor) {
        long result = call(SystemCall.IOCTL, descriptor, FIONREAD, SMALL.address);
        return result < 0 ? 0 : SMALL.getInt(0);
    }

    // Time

    /// Lets real time pass.
    static void sleep(long nanos) {
        SMALL.putLong(0, 0).putLong(8, nanos);
        var _ = call(SystemCall.NANOSLEEP, SMALL.address, 0, 0);
    }

    /// Lets a program go on that waits for this processor. A thread that was just answered mostly does, so that a loop without this
    /// call would wait for it until the end of its time slice.
    static void schedYield() {
        var _ = call(SystemCall.SCHED_YIELD, 0, 0, 0);
    }

    /// What a real clock shows, such as the one of a thread's work.
    public static long clock(int which) {
        var _ = call(SystemCall.CLOCK_GETTIME, which, SMALL.address, 0);
        return SMALL.getLong(0) * 1_000_000_000L + SMALL.getLong(8);
    }
}
