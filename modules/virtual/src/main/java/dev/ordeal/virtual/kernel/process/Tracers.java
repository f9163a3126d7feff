package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOSYS;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static dev.ordeal.virtual.kernel.abi.Errno.ESRCH;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.NT_PRSTATUS;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_ATTACH;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_DETACH;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_GETREGSET;
import static dev.ordeal.virtual.kernel.abi.Result.OK;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGSTOP;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Registers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Simulates the part of ptrace(2) that the leak check of a sanitizer needs. The check starts a *tracer*, a process that shares the
/// program's memory. The tracer stops all threads, looks for pointers in their registers and stacks, and lets them go on.
///
/// The kernel never sees these calls, because the supervisor must remain free to trace the threads. A stopped thread only gets no turns.
public final class Tracers {
    /// The status that `wait4` gives for a thread that `SIGSTOP` has stopped.
    private static final int STOPPED_STATUS = SIGSTOP << 8 | 0x7f;

    /// A thread that a tracer has stopped.
    private static final class Stop {
        final LinuxProcess tracer;
        final LinuxThread thread;
        byte[] registers = {};

        /// Whether `wait4` has told the tracer of this stop.
        boolean isReported;

        /// Whether the thread could have run meanwhile, and so needs a turn when it is released.
        boolean hasMissedTurn;

        Stop(LinuxProcess tracer, LinuxThread thread) {
            this.tracer = tracer;
            this.thread = thread;
        }
    }

    private final Program program;
    private final List<Stop> stops = new ArrayList<>();

    Tracers(Program program) {
        this.program = program;
    }

    public Result ptrace(LinuxThread thread, long request, int pid, long addr, long data) {
        if (request == PTRACE_ATTACH) {
            return attach(thread, pid);
        }
        if (request != PTRACE_GETREGSET && request != PTRACE_DETACH) {
            return thread.refuse("", ENOSYS);
        }
        Stop stop = findStop(thread.process, pid).orElse(null);
        if (stop == null) {
            return ESRCH;
        }
        if (request == PTRACE_DETACH) {
            release(stop);
            return OK;
        }
        // The size of the vector registers depends on the host, and no pointer stays in them across
        // a system call.
        return addr == NT_PRSTATUS ? copyRegisters(stop, data) : EINVAL;
    }

    private Result attach(LinuxThread caller, int tid) {
        LinuxProcess process = program.processes().withThread(tid);
        LinuxThread target = process == null ? null : process.thread(tid);
        if (target == null) {
            return ESRCH;
        }
        if (!target.process.program.equals(program)
                || target.process.space != caller.process.space) {
            return caller.refuse("", ENOSYS);
        }
        if (target.process == caller.process
                || stops.stream().anyMatch(stop -> stop.thread == target)) {
            return EPERM;
        }
        Stop stop = new Stop(caller.process, target);
        if (!saveRegisters(stop)) {
            return EPERM;
        }
        stops.add(stop);
        return OK;
    }

    /// Returns false if the thread cannot be stopped, because it has ended or waits in `vfork`.
    private boolean saveRegisters(Stop stop) {
        LinuxThread thread = stop.thread;
        Runnable save = () -> stop.registers = Registers.general(thread.hostTid);
        if (thread.preemption != null) {
            stop.registers = thread.preemption.registers();
            return true;
        }
        if (thread.busyLoop != null) {
            save.run(); // The supervisor's ptrace holds it already.
            return true;
        }
        if (!thread.hasCalled()) {
            return false;
        }
        long callsBefore = thread.callsMade();
        boolean hasCalled = program.handover.restartCall(thread, save);
        // The handler of a pending signal may have made another call.
        stop.hasMissedTurn = thread.callsMade() != callsBefore;
        return hasCalled;
    }

    private static Result copyRegisters(Stop stop, long iovec) {
        long buffer = stop.tracer.memory.i64(iovec);
        int size = Math.clamp(stop.tracer.memory.i64(iovec + Long.BYTES), 0, stop.registers.length);
        stop.tracer.memory.put(buffer, stop.registers, 0, size);
        stop.tracer.memory.putLongs(iovec, buffer, size);
        return OK;
    }

    /// Answers a tracer's `wait4` for a thread that it has just stopped. Returns empty for any other wait.
    Optional<Result> reportStop(LinuxThread waiter, int tid, long wstatus) {
        Stop stop = findStop(waiter.process, tid).orElse(null);
        if (stop == null || stop.isReported) {
            return Optional.empty();
        }
        stop.isReported = true;
        if (wstatus != 0) {
            waiter.memory().putInt(wstatus, STOPPED_STATUS);
        }
        return Optional.of(Result.of(tid));
    }

    /// If a tracer has stopped this thread, postpones its turn until it is released, and returns true.
    boolean postponeTurn(LinuxThread thread) {
        for (Stop stop : stops) {
            if (stop.thread == thread) {
                stop.hasMissedTurn = true;
                return true;
            }
        }
        return false;
    }

    /// Releases the threads that an ended process had stopped.
    void releaseAllOf(LinuxProcess tracer) {
        stops.stream().filter(stop -> stop.tracer == tracer).toList().forEach(this::release);
    }

    private void release(Stop stop) {
        stops.remove(stop);
        if (stop.hasMissedTurn) {
            stop.thread.ready();
        }
    }

    private Optional<Stop> findStop(LinuxProcess tracer, int tid) {
        return stops.stream()
                .filter(stop -> stop.tracer == tracer && stop.thread.tid() == tid)
                .findFirst();
    }
}
