package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.EIO;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOSPC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_APPEND;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_DIRECT;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_DSYNC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.RWF_APPEND;
import static dev.ordeal.virtual.kernel.abi.Fcntl.RWF_DSYNC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.RWF_SYNC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.SEEK_CUR;
import static dev.ordeal.virtual.kernel.abi.Fcntl.SEEK_SET;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.fd.FdTable;
import dev.ordeal.virtual.kernel.fd.OpenFile;
import dev.ordeal.virtual.kernel.host.HostFiles;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import dev.ordeal.virtual.kernel.host.Scratch;
import dev.ordeal.virtual.kernel.host.SharedMemory;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.world.DiskFile;
import dev.ordeal.virtual.world.ErrorCode;
import java.io.File;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// The open files on the disk of a program's machine. The disk hears of a change first, so that it can fail, take its time, and later undo
/// what was not synced. Then the kernel makes the change.
public final class DiskAccess {
    /// A change of a file takes much longer than other calls, and programs are killed in the midst of several.
    public static final long NANOS = 10_000;

    /// Aligned for `O_DIRECT`.
    static final Scratch BUFFER =
            new Scratch(
                    ByteBuffer.allocateDirect((1 << 20) + SharedMemory.PAGE)
                            .alignedSlice(SharedMemory.PAGE)
                            .slice(0, 1 << 20));

    private final Program program;
    private final FileView view;

    public DiskAccess(Program program) {
        this.program = program;
        view = MachineFiles.of(program).view;
    }

    /// A slow disk takes longer for each write and each sync.
    boolean mustWait(LinuxThread thread, long nanos) {
        if (nanos == 0 || thread.hasTimedOut()) {
            return false;
        }
        thread.waitsForDisk = true;
        thread.setDeadline(program.nanos() + nanos);
        return true;
    }

    /// The file behind one of the kernel's descriptors; null if it is on no disk of the machine.
    @Nullable OpenFile file(LinuxProcess process, int fd) {
        FdTable descriptors = process.fds;
        if (descriptors.knowsFile(fd)) {
            return descriptors.file(fd);
        }
        OpenFile file = null;
        int copy = Linux.pidfdGetfd(process.pidfd, fd);
        if (copy >= 0) {
            String name = Linux.readlink("/proc/" + process.hostPid + "/fd/" + fd);
            Path path =
                    program.paths.isOnDisk(name)
                            ? program.paths.onDisk(name)
                            : view.laterName(HostFiles.inode(copy));
            if (path != null) {
                file = opened(path, Linux.statusFlags(copy));
            }
            Linux.close(copy);
        }
        descriptors.file(fd, file);
        return file;
    }

    OpenFile opened(Path path, long flags) {
        DiskFile onDisk = program.disk.opened(path);
        return new OpenFile(
                view.inodes.of(path),
                onDisk,
                (flags & O_APPEND) != 0,
                (flags & O_DSYNC) != 0,
                (flags & O_DIRECT) != 0,
                new AtomicInteger(onDisk.writebackErrors()));
    }

    /// Tells the disk that the kernel is about to write to a file.
    ///
    /// @param at where it writes; negative: at the position of the descriptor
    /// @param flags as `pwritev2` has them
    /// @return `BY_KERNEL` if it may
    Result beforeWrite(LinuxThread thread, int fd, long at, long size, int flags) {
        OpenFile file = file(thread.process, fd);
        if (file == null) {
            return BY_KERNEL;
        }
        boolean syncs = syncs(file, flags);
        if (!syncs && !file.isDirect() && !file.disk().isWatched() && !program.disk.isSick()) {
            program.disk.log.add("write", file.disk());
            view.times.modified(file.inode(), program.time(CLOCK_REALTIME));
            return BY_KERNEL;
        }
        if (mustWait(thread, program.disk.extraNanos() + (syncs ? program.syncNanos() : 0))) {
            return BLOCKED;
        }
        long from = writeOffset(thread.process, fd, at, appends(file, flags));
        return recordWrite(file, from, size, syncs);
    }

    static boolean syncs(OpenFile file, int flags) {
        return file.syncs() || (flags & (RWF_DSYNC | RWF_SYNC)) != 0;
    }

    static boolean appends(OpenFile file, int flags) {
        return file.appends() || (flags & RWF_APPEND) != 0;
    }

    /// The part of [#beforeWrite] that comes after the waiting.
    Result recordWrite(OpenFile file, long from, long size, boolean syncs) {
        if (!file.isAligned(from, size)) {
            return EINVAL;
        }
        if ((syncs || file.isDirect()) && program.disk.failsWriteThrough(file.disk())) {
            return EIO;
        }
        ErrorCode error = program.disk.writeError(file.disk(), from + size);
        if (error != null) {
            return Errno.of(error);
        }
        tellDisk(file, from, size, syncs);
        return BY_KERNEL;
    }

    private void tellDisk(OpenFile file, long from, long size, boolean syncs) {
        if (syncs) {
            program.disk.beforeSyncedWrite(file.disk(), from, from + size);
        } else {
            program.disk.beforeWrite(file.disk(), from, from + size);
        }
        view.times.modified(file.inode(), program.time(CLOCK_REALTIME));
    }

    /// Carries out a part of a write that [#beforeWrite] has refused with `ENOSPC`. The kernel could only carry out all of it.
    Result writeWhatFits(LinuxProcess process, int fd, long at, byte[] bytes, int flags) {
        OpenFile file = Objects.requireNonNull(file(process, fd));
        long from = writeOffset(process, fd, at, appends(file, flags));
        int real = Linux.pidfdGetfd(process.pidfd, fd);
        Result written = writeWhatFits(file, real, from, bytes, syncs(file, flags));
        if (at < 0 && written instanceof Result.Value(long count)) {
            var _ = Linux.call(SystemCall.LSEEK, real, from + count, SEEK_SET);
        }
        Linux.close(real);
        return written;
    }

    /// @param real the supervisor's copy of the descriptor
    Result writeWhatFits(OpenFile file, int real, long from, byte[] bytes, boolean syncs) {
        int size =
                file.isDirect()
                        ? 0
                        : (int) program.disk.takeLastRoom(file.disk(), from, from + bytes.length);
        if (size == 0) {
            return ENOSPC;
        }
        tellDisk(file, from, size, syncs);
        return pwrite(real, bytes, size, from);
    }

    static Result pwrite(int real, byte[] bytes, int size, long offset) {
        for (int done = 0; done < size; ) {
            int part = Math.min(size - done, BUFFER.size());
            BUFFER.put(bytes, done, part);
            long count = Linux.call(SystemCall.PWRITE64, real, BUFFER.address, part, offset + done);
            if (count < 0) {
                return Errno.ofRaw(count);
            }
            done += (int) count;
        }
        return Result.of(size);
    }

    /// The part of an fsync that comes after the waiting.
    Result fsync(OpenFile file) {
        if (program.disk.dropsPagesOf(file.disk())) {
            lookUpOpenFiles();
        } else if (program.disk.failsWriteThrough(file.disk())) {
            return EIO;
        }
        program.disk.fsync(file.disk());
        return file.takeWritebackError() ? EIO : Result.OK;
    }

    /// Descriptors are looked up at their first use, but an unused one must hear of a writeback error, too.
    private void lookUpOpenFiles() {
        for (LinuxProcess process : program.processes().alive()) {
            String[] numbers = new File("/proc/" + process.hostPid + "/fd").list();
            for (String number : Objects.requireNonNullElse(numbers, new String[0])) {
                var _ = file(process, Integer.parseInt(number));
            }
        }
    }

    /// Where a write begins: at the end of the file, at the call's offset, or where the descriptor is.
    private static long writeOffset(LinuxProcess process, int fd, long at, boolean appends) {
        if (at >= 0 && !appends) {
            return at;
        }
        int copy = Linux.pidfdGetfd(process.pidfd, fd);
        long position =
                appends ? HostFiles.size(copy) : Linux.call(SystemCall.LSEEK, copy, 0, SEEK_CUR);
        Linux.close(copy);
        return position;
    }

    List<MemoryMap.Region> sharedFiles(LinuxProcess process) {
        return MemoryMap.of(process.hostPid).stream()
                .filter(each -> each.isShared() && program.paths.isOnDisk(each.path()))
                .toList();
    }

    DiskFile file(MemoryMap.Region shared) {
        return program.disk.opened(Objects.requireNonNull(program.paths.onDisk(shared.path())));
    }
}
