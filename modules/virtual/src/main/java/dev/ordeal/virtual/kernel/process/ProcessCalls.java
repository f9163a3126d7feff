package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Clone.CLONE_UNTRACED;
import static dev.ordeal.virtual.kernel.abi.Clone.CLONE_VFORK;
import static dev.ordeal.virtual.kernel.abi.Clone.CLONE_VM;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Prctl.PR_GET_DUMPABLE;
import static dev.ordeal.virtual.kernel.abi.Prctl.PR_SET_DUMPABLE;
import static dev.ordeal.virtual.kernel.abi.Prctl.PR_SET_KEEPCAPS;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Result.OK;
import static dev.ordeal.virtual.kernel.abi.Wait.P_ALL;
import static dev.ordeal.virtual.kernel.abi.Wait.P_PGID;
import static dev.ordeal.virtual.kernel.abi.Wait.P_PID;
import static dev.ordeal.virtual.kernel.abi.Wait.WNOHANG;

import dev.ordeal.virtual.kernel.abi.Architecture;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Registers;

/// Starting and ending threads and processes, and waiting for children.
public final class ProcessCalls {

    private final Program program;

    public ProcessCalls(Program program) {
        this.program = program;
    }

    /// On x86-64 `child_tid` comes before `tls`, and on arm64 after it.
    public Result clone(
            LinuxThread thread, long flags, long stack, long parentTid, long fourth, long fifth) {
        if ((flags & CLONE_UNTRACED) != 0) {
            // The supervisor learns of a child through ptrace, so the call is made again without
            // this flag.
            Runnable clearFlag =
                    () ->
                            Registers.set(
                                    thread.hostTid,
                                    Registers.FIRST_ARGUMENT,
                                    flags & ~CLONE_UNTRACED);
            return thread.resumeBy(() -> program.handover.restartCall(thread, clearFlag));
        }
        long childTid = Architecture.CURRENT == Architecture.ARM64 ? fifth : fourth;
        return thread.resumeBy(() -> program.lifecycle().fork(thread, flags, childTid));
    }

    public Result fork(LinuxThread thread) {
        return thread.resumeBy(() -> program.lifecycle().fork(thread, 0, 0));
    }

    public Result vfork(LinuxThread thread) {
        return thread.resumeBy(() -> program.lifecycle().fork(thread, CLONE_VM | CLONE_VFORK, 0));
    }

    public Result execve(LinuxThread thread) {
        return thread.resumeBy(() -> program.lifecycle().exec(thread));
    }

    public Result execveat(LinuxThread thread) {
        return execve(thread);
    }

    public Result exit(LinuxThread thread) {
        return thread.resumeBy(() -> {
            program.lifecycle().exitThread(thread);
            return false;
        });
    }

    public Result exit_group(LinuxThread thread) {
        return thread.resumeBy(() -> {
            program.lifecycle().exitProcess(thread);
            return false;
        });
    }

    public Result set_tid_address(LinuxThread thread, long tidptr) {
        thread.clearChildTid = tidptr;
        return BY_KERNEL;
    }

    /// A process that is not dumpable would lock the supervisor out, so it only seems so.
    public Result prctl(LinuxThread thread, int option, long arg2) {
        Credentials pretended = thread.process.credentials;
        if (option == PR_SET_KEEPCAPS && pretended != null && arg2 == 1) {
            thread.process.credentials = pretended.keepingCapabilities();
        }
        if (option == PR_SET_DUMPABLE && (arg2 == 0 || arg2 == 1)) {
            thread.process.isDumpable = arg2 == 1;
            return thread.process.isDumpable ? BY_KERNEL : OK;
        }
        return option == PR_GET_DUMPABLE && !thread.process.isDumpable ? Result.of(0) : BY_KERNEL;
    }

    public Result sched_yield(LinuxThread thread) {
        program.timeSlice().endTurn();
        return OK;
    }

    public Result unshare(LinuxThread thread) {
        thread.afterwards(thread.process::forgetIdMaps);
        return BY_KERNEL;
    }

    public Result setns(LinuxThread thread) {
        return unshare(thread);
    }

    public Result wait4(LinuxThread thread, int pid, long wstatus, int options, long rusage) {
        return program.tracers
                .reportStop(thread, pid, wstatus)
                .orElseGet(() -> awaitChild(thread, pid, options, rusage));
    }

    public Result waitid(
            LinuxThread thread, int idtype, int id, long infop, int options, long rusage) {
        return switch (idtype) {
            case P_ALL -> awaitChild(thread, -1, options, rusage);
            case P_PID -> awaitChild(thread, id, options, rusage);
            case P_PGID -> awaitChild(thread, -id, options, rusage);
            default -> EINVAL;
        };
    }

    /// The kernel answers at once if a child has ended, or if there is none.
    ///
    /// @param wanted as `waitpid` has it: a process, -1 for any, 0 for the own group, or another group, negative
    /// @param usage where the program wants to hear how much the child has worked; 0: nowhere
    private Result awaitChild(LinuxThread thread, int wanted, long options, long usage) {
        boolean waits = (options & WNOHANG) == 0;
        if (!waits && usage == 0) {
            return BY_KERNEL;
        }
        boolean anyLives = false;
        for (LinuxProcess each : program.processes().children(thread.process)) {
            if (isWanted(each, wanted, thread.process)) {
                if (each.over) {
                    replaceUsage(thread, usage);
                    return BY_KERNEL;
                }
                anyLives = true;
            }
        }
        return anyLives && waits ? BLOCKED : BY_KERNEL;
    }

    private static boolean isWanted(LinuxProcess child, int wanted, LinuxProcess parent) {
        if (wanted > 0) {
            return child.pid == wanted;
        }
        return wanted == -1 || child.pgid() == (wanted == 0 ? parent.pgid() : -wanted);
    }

    /// The kernel writes the real one, so the thread is held before it can read it.
    private void replaceUsage(LinuxThread thread, long at) {
        if (at != 0) {
            thread.memory().putRusage(at, 0); // A bad address fails here.
            thread.holdAfterAnswer(
                    () -> thread.memory().putRusage(at, program.processes().forgetReaped()));
        }
    }
}
