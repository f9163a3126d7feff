package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Errno.EBADF;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.EIO;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOMEM;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_PATH;
import static dev.ordeal.virtual.kernel.abi.Mman.MS_SYNC;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.fd.Console;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.fd.OpenFile;
import dev.ordeal.virtual.kernel.fd.Sink;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import dev.ordeal.virtual.kernel.host.SharedMemory;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import java.util.function.Supplier;

/// `fsync` and its relatives. Only the simulated disk syncs: nothing on the real one outlives the run.
public final class SyncCalls {

    private final Program program;
    private final DiskAccess access;

    public SyncCalls(Program program, DiskAccess access) {
        this.program = program;
        this.access = access;
    }

    public Result fsync(LinuxThread thread, int fd) {
        // A log is often a file, so the standard streams can be synced.
        FileDescription description = thread.process.fds.get(fd);
        if (description != null
                && !(description instanceof Console || description instanceof Sink)) {
            return EINVAL;
        }
        if (!thread.hasWaited() && !isOpen(thread.process, fd)) {
            return EBADF;
        }
        return afterWaiting(thread, () -> syncFile(thread.process, fd));
    }

    private static boolean isOpen(LinuxProcess process, int fd) {
        int real = Linux.pidfdGetfd(process.pidfd, fd);
        int flags = Linux.statusFlags(real);
        Linux.close(real);
        return flags >= 0 && (flags & O_PATH) == 0;
    }

    public Result fdatasync(LinuxThread thread, int fd) {
        return fsync(thread, fd);
    }

    public Result sync(LinuxThread thread) {
        return afterWaiting(thread, this::syncAll);
    }

    public Result syncfs(LinuxThread thread, int fd) {
        return isOpen(thread.process, fd) ? sync(thread) : EBADF;
    }

    public Result msync(LinuxThread thread, long addr, long length, int flags) {
        return (flags & MS_SYNC) == 0
                ? OK
                : afterWaiting(thread, () -> syncMemory(thread.process, addr, addr + length));
    }

    /// It promises nothing about a power failure.
    public Result sync_file_range(LinuxThread thread, int fd) {
        return isOpen(thread.process, fd) ? OK : EBADF;
    }

    private Result afterWaiting(LinuxThread thread, Supplier<Result> sync) {
        if (program.disk.holds()) {
            thread.waitsForDisk = true;
            thread.retryIn(1_000_000);
            return BLOCKED;
        }
        if (access.mustWait(thread, program.disk.extraNanos() + program.syncNanos())) {
            return BLOCKED;
        }
        return sync.get();
    }

    private Result syncAll() {
        if (program.disk.isFailing()) {
            return EIO;
        }
        program.disk.sync();
        return OK;
    }

    private Result syncFile(LinuxProcess process, int fd) {
        OpenFile file = access.file(process, fd);
        if (file != null) {
            return access.fsync(file);
        }
        return process.hasOpen(fd) ? OK : EBADF;
    }

    private Result syncMemory(LinuxProcess process, long from, long to) {
        if (from % SharedMemory.PAGE != 0) {
            return EINVAL;
        }
        if (program.disk.isFailing()) {
            return EIO;
        }
        long mapped = 0;
        for (MemoryMap.Region region : MemoryMap.of(process.hostPid)) {
            if (!region.overlaps(from, to)) {
                continue;
            }
            mapped += region.inFile(to) - region.inFile(from);
            if (region.isShared() && program.paths.isOnDisk(region.path())) {
                program.disk.msync(access.file(region), region.inFile(from), region.inFile(to));
            }
        }
        return mapped < to - from ? ENOMEM : OK;
    }
}
