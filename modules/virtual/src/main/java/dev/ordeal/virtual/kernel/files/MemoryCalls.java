package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Mman.MAP_ANONYMOUS;
import static dev.ordeal.virtual.kernel.abi.Mman.MAP_SHARED;
import static dev.ordeal.virtual.kernel.abi.Mman.PROT_EXEC;
import static dev.ordeal.virtual.kernel.abi.Mman.PROT_WRITE;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.fd.OpenFile;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import dev.ordeal.virtual.kernel.host.SharedMemory;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import java.util.List;

/// Mapped files. A program writes to them without a call, so the disk hears of each part that becomes writable.
public final class MemoryCalls {

    private final Program program;
    private final DiskAccess access;

    public MemoryCalls(Program program, DiskAccess access) {
        this.program = program;
        this.access = access;
    }

    public Result mmap(
            LinuxThread thread, long addr, long length, int prot, int flags, int fd, long offset) {
        if ((flags & MAP_SHARED) != 0 && (flags & MAP_ANONYMOUS) == 0) {
            thread.process.sharedFiles = null;
            OpenFile file = (prot & PROT_WRITE) == 0 ? null : access.file(thread.process, fd);
            if (file != null) {
                program.disk.beforeMmap(file.disk(), offset, offset + wholePages(length));
            }
        }
        if ((prot & PROT_EXEC) != 0) {
            thread.patchCodeAfterAnswer();
        }
        return BY_KERNEL;
    }

    public Result mprotect(LinuxThread thread, long addr, long len) {
        long end = addr + wholePages(len);
        for (MemoryMap.Region region : changingFiles(thread.process, addr, end)) {
            program.disk.beforeMmap(access.file(region), region.inFile(addr), region.inFile(end));
        }
        return BY_KERNEL;
    }

    public Result pkey_mprotect(LinuxThread thread, long addr, long len) {
        return mprotect(thread, addr, len);
    }

    public Result mremap(LinuxThread thread, long oldAddress, long oldSize, long newSize) {
        for (MemoryMap.Region region : changingFiles(thread.process, oldAddress, oldAddress + 1)) {
            if (region.isWritable()) {
                long from = region.inFile(oldAddress);
                program.disk.beforeMmap(access.file(region), from, from + wholePages(newSize));
            }
        }
        return BY_KERNEL;
    }

    /// The files of the disk in a range of memory that is about to change. Nearly always there is none.
    private List<MemoryMap.Region> changingFiles(LinuxProcess process, long from, long to) {
        if (process.sharedFiles == null) {
            process.sharedFiles = access.sharedFiles(process);
        }
        if (process.sharedFiles.stream().noneMatch(region -> region.overlaps(from, to))) {
            return List.of();
        }
        process.sharedFiles = null;
        return access.sharedFiles(process).stream()
                .filter(region -> region.overlaps(from, to))
                .toList();
    }

    private static long wholePages(long size) {
        return Math.ceilDiv(size, SharedMemory.PAGE) * SharedMemory.PAGE;
    }
}
