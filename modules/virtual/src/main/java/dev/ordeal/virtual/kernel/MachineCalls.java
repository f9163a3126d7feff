package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_MONOTONIC;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static dev.ordeal.virtual.kernel.abi.Errno.ESRCH;
import static dev.ordeal.virtual.kernel.abi.Mount.MS_REMOUNT;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.Sysinfo;
import dev.ordeal.virtual.kernel.fd.Urandom;
import dev.ordeal.virtual.kernel.files.ProcFs;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.BitSet;

/// What a program asks about its machine. That has one CPU, because one thread runs at a time.
final class MachineCalls {
    private static final int MAX_CPUS = 1024;

    private final Program program;

    MachineCalls(Program program) {
        this.program = program;
    }

    public Result sched_getaffinity(LinuxThread thread, int pid, long cpusetsize, long mask) {
        if (!exists(pid)) {
            return ESRCH;
        }
        thread.memory().putLongs(mask, 1);
        return Result.of(Long.BYTES);
    }

    /// Any processor will do: a program may have counted the real ones.
    public Result sched_setaffinity(LinuxThread thread, int pid, long cpusetsize, long mask) {
        if (!exists(pid)) {
            return ESRCH;
        }
        byte[] cpus = thread.memory().bytes(mask, Math.clamp(cpusetsize, 0, MAX_CPUS / Byte.SIZE));
        return BitSet.valueOf(cpus).isEmpty() ? EINVAL : OK;
    }

    private boolean exists(int tid) {
        return tid == 0 || program.processes().withThread(tid) != null;
    }

    public Result getcpu(LinuxThread thread, long cpu, long node) {
        if (cpu != 0) {
            thread.memory().putInt(cpu, 0);
        }
        if (node != 0) {
            thread.memory().putInt(node, 0);
        }
        return OK;
    }

    public Result getrandom(LinuxThread thread, long buf, long buflen) {
        return new Urandom(program.random).read(thread.memory(), Iovec.single(buf, buflen));
    }

    public Result sysinfo(LinuxThread thread, long info) {
        ByteBuffer sysinfo = ByteBuffer.allocate(Sysinfo.SIZE).order(ByteOrder.LITTLE_ENDIAN);
        sysinfo.putLong(Sysinfo.UPTIME, program.time(CLOCK_MONOTONIC) / 1_000_000_000L);
        sysinfo.putLong(Sysinfo.TOTALRAM, Program.MEMORY_BYTES);
        sysinfo.putLong(Sysinfo.FREERAM, Program.MEMORY_BYTES / 2);
        sysinfo.putShort(Sysinfo.PROCS, (short) 1).putInt(Sysinfo.MEM_UNIT, 1);
        thread.memory().put(info, sysinfo.array());
        return OK;
    }

    public Result uname(LinuxThread thread, long buf) {
        thread.memory().put(buf, ProcFs.utsname(program.host.hostname()));
        return OK;
    }

    /// The file systems are those of the real machine, so a remount would reach it.
    public Result mount(
            LinuxThread thread, long source, long target, long filesystemtype, long mountflags) {
        return (mountflags & MS_REMOUNT) == 0 ? BY_KERNEL : thread.refuse("MS_REMOUNT", EPERM);
    }
}
