package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_SYMLINK_NOFOLLOW;
import static dev.ordeal.virtual.kernel.abi.Fcntl.FALLOC_FL_KEEP_SIZE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.FALLOC_FL_PUNCH_HOLE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.FALLOC_FL_ZERO_RANGE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_GETFL;
import static dev.ordeal.virtual.kernel.abi.Fcntl.NAME_MAX;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_APPEND;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_DSYNC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.RWF_APPEND;
import static dev.ordeal.virtual.kernel.abi.Fcntl.RWF_DSYNC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.RWF_SYNC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.SEEK_CUR;
import static dev.ordeal.virtual.kernel.abi.Fcntl.UTIME_NOW;
import static dev.ordeal.virtual.kernel.abi.Fcntl.UTIME_OMIT;
import static dev.ordeal.virtual.kernel.abi.Mman.MAP_ANONYMOUS;
import static dev.ordeal.virtual.kernel.abi.Mman.MAP_SHARED;
import static dev.ordeal.virtual.kernel.abi.Mman.MS_SYNC;
import static dev.ordeal.virtual.kernel.abi.Mman.PROT_WRITE;
import static dev.ordeal.virtual.kernel.abi.Mount.EXT4_SUPER_MAGIC;

import dev.ordeal.virtual.world.Disk;
import dev.ordeal.virtual.world.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// What programs change in the files on the disk of their machine. The disk is told first, so that it can fail, take its time, and undo later what was
/// not synced. Then the kernel does it.
final class DiskCalls {
    /// The call has nothing to do with the disk.
    static final long OTHER = Long.MIN_VALUE + 3;

    /// A change of a file takes much longer than other calls, and programs are killed in the midst of several.
    static final long CHANGE_NANOS = 10_000;

    private static final int ZEROES = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE;

    // What a program hears about its file system
    private static final long BLOCK_BYTES = 4096;
    private static final long BLOCKS = 64L << 18;

    private final LinuxProgram program;
    private final Paths paths;
    private final FileView view;
    private final Disk disk;

    DiskCalls(LinuxProgram program, Paths paths, FileView view) {
        this.program = program;
        this.paths = paths;
        this.view = view;
        disk = program.disk;
    }

    long answer(LinuxThread thread) {
        long[] a = thread.arguments;
        LinuxProcess process = thread.process;
        Memory memory = thread.memory();
        return switch (thread.call) {
            case SystemCall.WRITE, SystemCall.WRITEV -> write(thread, (int) a[0], -1, size(thread));
            case SystemCall.PWRITE64, SystemCall.PWRITEV ->
                    write(thread, (int) a[0], a[3], size(thread));
            case SystemCall.PWRITEV2 -> write(thread, (int) a[0], a[3], size(thread), (int) a[5]);
            case SystemCall.FALLOCATE -> allocate(thread, (int) a[1], a[2], a[2] + a[3]);
            case SystemCall.FTRUNCATE -> truncate(file(process, (int) a[0]), a[1]);
            case SystemCall.TRUNCATE -> {
                Path path = path(process, Paths.absolute(process, AT_FDCWD, memory.text(a[0])));
                yield path == null ? Calls.BY_KERNEL : truncate(opened(path, 0), a[1]);
            }
            case SystemCall.FSYNC, SystemCall.FDATASYNC ->
                    sync(thread, () -> syncFile(process, (int) a[0]));
            case SystemCall.SYNC, SystemCall.SYNCFS -> sync(thread, this::syncAll);
            case SystemCall.MSYNC ->
                    (a[2] & MS_SYNC) == 0
                            ? 0
                            : sync(thread, () -> syncMemory(process, a[0], a[0] + a[1]));
            case SystemCall.SYNC_FILE_RANGE -> 0; // It promises nothing about a loss of power.
            case SystemCall.UTIMENSAT -> times(thread, a[0], a[1], a[2], 1);
            case SystemCall.FUTIMESAT -> times(thread, a[0], a[1], a[2], 1_000);
            case SystemCall.UTIMES -> times(thread, AT_FDCWD, a[0], a[1], 1_000);
            case SystemCall.UTIME -> {
                long time =
                        a[1] == 0
                                ? program.time(CLOCK_REALTIME)
                                : memory.i64(a[1] + 8) * 1_000_000_000L;
                yield sets(thread, AT_FDCWD, a[0], time);
            }
            case SystemCall.STATFS ->
                    space(thread, Paths.absolute(process, AT_FDCWD, memory.text(a[0])));
            case SystemCall.FSTATFS -> space(thread, Paths.absolute(process, a[0], ""));
            default -> OTHER;
        };
    }

    /// How much room there is: the same on each machine that runs it.
    private long space(LinuxThread thread, String name) {
        String path = Paths.found(thread.process, name, true);
        if (!path.startsWith("/") || KernelFiles.isKernels(path)) {
            return Calls.BY_KERNEL;
        }
        long free = disk.isFull() ? 0 : BLOCKS / 2;
        ByteBuffer answer = ByteBuffer.allocate(120).order(ByteOrder.LITTLE_ENDIAN);
        answer.putLong(EXT4_SUPER_MAGIC)
                .putLong(BLOCK_BYTES)
                .putLong(BLOCKS)
                .putLong(free)
                .putLong(free);
        answer.putLong(BLOCKS / 4).putLong(free / 4).putLong(1); // files, and the file system
        answer.putLong(NAME_MAX).putLong(BLOCK_BYTES);
        thread.memory().put(thread.arguments[1], answer.array());
        return 0;
    }

    private @Nullable Path path(LinuxProcess process, String name) {
        return paths.onDisk(Paths.resolved(process, name, true));
    }

    private static long size(LinuxThread thread) {
        boolean one = thread.call == SystemCall.WRITE || thread.call == SystemCall.PWRITE64;
        return one
                ? thread.arguments[2]
                : Memory.size(
                        thread.memory().pieces(thread.arguments[1], (int) thread.arguments[2]));
    }

    /// A slow disk takes longer for each write and each sync.
    private boolean mustWait(LinuxThread thread, long nanos) {
        if (nanos == 0 || thread.isLate()) {
            return false;
        }
        thread.waitsForDisk = true;
        thread.waitsUntil(program.nanos() + nanos);
        return true;
    }

    static long error(Disk disk) {
        return disk.isFailing() ? LinuxError.INPUT_OUTPUT : LinuxError.NO_SPACE;
    }

    /// The file behind one of the kernel's descriptors; null if it is on no disk of the machine.
    private @Nullable OpenFile file(LinuxProcess process, int descriptor) {
        Descriptors descriptors = process.descriptors;
        if (descriptors.knowsFile(descriptor)) {
            return descriptors.file(descriptor);
        }
        OpenFile file = null;
        int copy = Linux.copy(process.handle, descriptor);
        if (copy >= 0) {
            String name = Linux.target("/proc/" + process.id + "/fd/" + descriptor);
            Path path =
                    paths.isOnDisk(name)
                            ? paths.onDisk(name)
                            : view.laterName(FileView.inode(copy));
            if (path != null) {
                file = opened(path, Linux.call(SystemCall.FCNTL, copy, F_GETFL, 0));
            }
            Linux.close(copy);
        }
        descriptors.file(descriptor, file);
        return file;
    }

    private OpenFile opened(Path path, long flags) {
        return new OpenFile(
                FileView.inode(path),
                disk.opened(path),
                (flags & O_APPEND) != 0,
                (flags & O_DSYNC) != 0);
    }

    // Bytes

    /// @param at where it writes; negative: where the descriptor is
    long write(LinuxThread thread, int descriptor, long at, long size) {
        return write(thread, descriptor, at, size, 0);
    }

    private long write(LinuxThread thread, int descriptor, long at, long size, int flags) {
        OpenFile file = file(thread.process, descriptor);
        if (file == null) {
            return Calls.BY_KERNEL;
        }
        boolean syncs = file.syncs() || (flags & (RWF_DSYNC | RWF_SYNC)) != 0;
        if (syncs || file.disk().isWatched() || disk.isSick()) {
            if (mustWait(thread, disk.extraNanos() + (syncs ? program.syncNanos() : 0))) {
                return Calls.WAITS;
            }
            boolean appends = file.appends() || (flags & RWF_APPEND) != 0;
            long from = at >= 0 && !appends ? at : position(thread.process, descriptor, appends);
            try {
                disk.checkWrite(file.disk(), from + size);
            } catch (IOException e) {
                return error(disk);
            }
            if (syncs) {
                disk.writesThrough(file.disk(), from, from + size);
            } else {
                disk.changes(file.disk(), from, from + size);
            }
        }
        view.changed(file.inode(), program.time(CLOCK_REALTIME));
        return Calls.BY_KERNEL;
    }

    /// Where a descriptor is, or where its file ends.
    private static long position(LinuxProcess process, int descriptor, boolean atEnd) {
        int copy = Linux.copy(process.handle, descriptor);
        long position =
                atEnd ? FileView.size(copy) : Linux.call(SystemCall.LSEEK, copy, 0, SEEK_CUR);
        Linux.close(copy);
        return position;
    }

    private long allocate(LinuxThread thread, int mode, long from, long to) {
        int descriptor = (int) thread.arguments[0];
        OpenFile file = file(thread.process, descriptor);
        if (file == null || from < 0 || to <= from) {
            return Calls.BY_KERNEL;
        }
        if ((mode & ~(FALLOC_FL_KEEP_SIZE | ZEROES)) != 0) {
            program.lacks("fallocate with the mode " + mode);
            return LinuxError.NOT_SUPPORTED;
        }
        try {
            disk.checkWrite(file.disk(), to);
        } catch (IOException e) {
            return error(disk);
        }
        if ((mode & ZEROES) != 0) {
            disk.changes(file.disk(), from, to);
        }
        boolean grows =
                (mode & FALLOC_FL_KEEP_SIZE) == 0
                        && to > position(thread.process, descriptor, true);
        long answer = grows ? truncate(file, to) : Calls.BY_KERNEL;
        boolean isPlain = answer == Calls.BY_KERNEL && grows && mode == 0;
        return isPlain && extended(thread.process, descriptor, to) ? 0 : answer;
    }

    /// Makes a file longer without room on the real disk, which is mostly memory: each node of etcd reserves 128 MB at its start.
    private static boolean extended(LinuxProcess process, int descriptor, long size) {
        int copy = Linux.copy(process.handle, descriptor);
        long failure = Linux.call(SystemCall.FTRUNCATE, copy, size, 0);
        Linux.close(copy);
        return failure == 0;
    }

    private long truncate(@Nullable OpenFile file, long size) {
        if (file != null && size >= 0) {
            try {
                disk.checkWrite(file.disk(), size);
            } catch (IOException e) {
                return error(disk);
            }
            disk.resizes(file.disk(), size);
            view.changed(file.inode(), program.time(CLOCK_REALTIME));
        }
        return Calls.BY_KERNEL;
    }

    // Mapped files

    long maps(LinuxThread thread) {
        long[] a = thread.arguments;
        if ((a[3] & MAP_SHARED) != 0 && (a[3] & MAP_ANONYMOUS) == 0) {
            thread.process.sharedFiles = null;
            OpenFile file = (a[2] & PROT_WRITE) == 0 ? null : file(thread.process, (int) a[4]);
            if (file != null) {
                disk.maps(file.disk(), a[5], a[5] + wholePages(a[1]));
            }
        }
        return Calls.BY_KERNEL;
    }

    private static long wholePages(long size) {
        return Math.ceilDiv(size, BLOCK_BYTES) * BLOCK_BYTES;
    }

    /// `mprotect` makes memory writable, or `mremap` makes it larger. Nearly always it is no file.
    void remaps(LinuxThread thread) {
        long[] a = thread.arguments;
        LinuxProcess process = thread.process;
        boolean grows = thread.call == SystemCall.MREMAP;
        long end = a[0] + (grows ? 1 : wholePages(a[1]));
        if (process.sharedFiles == null) {
            process.sharedFiles = sharedFiles(process);
        }
        if (process.sharedFiles.stream().noneMatch(each -> each.overlaps(a[0], end))) {
            return;
        }
        for (MemoryMap.Region each : sharedFiles(process)) {
            if (each.overlaps(a[0], end) && (!grows || each.isWritable())) {
                long from = each.inFile(a[0]);
                disk.maps(file(each), from, grows ? from + wholePages(a[2]) : each.inFile(end));
            }
        }
        process.sharedFiles = null;
    }

    private List<MemoryMap.Region> sharedFiles(LinuxProcess process) {
        return MemoryMap.of(process.id).stream()
                .filter(each -> each.isShared() && paths.isOnDisk(each.path()))
                .toList();
    }

    private DiskFile file(MemoryMap.Region shared) {
        return disk.opened(Objects.requireNonNull(paths.onDisk(shared.path())));
    }

    // Syncs: the real disk need not sync, because nothing here outlives the machine that runs it

    private long sync(LinuxThread thread, LongSupplier sync) {
        if (disk.holds()) {
            thread.waitsForDisk = true;
            thread.looksAgainIn(1_000_000);
            return Calls.WAITS;
        }
        if (mustWait(thread, disk.extraNanos() + program.syncNanos())) {
            return Calls.WAITS;
        }
        try {
            disk.checkSync();
        } catch (IOException e) {
            return LinuxError.INPUT_OUTPUT;
        }
        return sync.getAsLong();
    }

    private long syncAll() {
        disk.synced();
        return 0;
    }

    private long syncFile(LinuxProcess process, int descriptor) {
        OpenFile file = file(process, descriptor);
        if (file != null) {
            disk.synced(file.disk());
            return 0;
        }
        return process.hasOpen(descriptor) ? 0 : LinuxError.BAD_DESCRIPTOR;
    }

    private long syncMemory(LinuxProcess process, long from, long to) {
        if (from % BLOCK_BYTES != 0) {
            return LinuxError.INVALID;
        }
        for (MemoryMap.Region each : sharedFiles(process)) {
            if (each.overlaps(from, to)) {
                disk.synced(file(each), each.inFile(from), each.inFile(to));
            }
        }
        return 0;
    }

    // Times that a program sets

    private long times(LinuxThread thread, long folder, long name, long times, int unit) {
        Memory memory = thread.memory();
        long time = program.time(CLOCK_REALTIME);
        if (times != 0) {
            long part = memory.i64(times + 24);
            if (part == UTIME_OMIT) {
                return Calls.BY_KERNEL;
            }
            if (part != UTIME_NOW) {
                time = memory.i64(times + 16) * 1_000_000_000L + part * unit;
            }
        }
        return sets(thread, folder, name, time);
    }

    private long sets(LinuxThread thread, long folder, long nameAt, long time) {
        LinuxProcess process = thread.process;
        int file;
        if (nameAt == 0) {
            file = Linux.copy(process.handle, (int) folder);
        } else {
            String name = thread.memory().text(nameAt);
            boolean ofLink =
                    thread.call == SystemCall.UTIMENSAT
                            && (thread.arguments[3] & AT_SYMLINK_NOFOLLOW) != 0;
            file = FileView.find(process, Paths.absolute(process, folder, name), !ofLink);
        }
        if (file >= 0) {
            view.sets(FileView.inode(file), time, program.time(CLOCK_REALTIME));
            Linux.close(file);
        }
        return Calls.BY_KERNEL;
    }
}
