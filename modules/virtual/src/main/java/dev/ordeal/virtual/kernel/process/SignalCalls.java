package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Errno.EAGAIN;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static dev.ordeal.virtual.kernel.abi.Errno.ERESTARTNOHAND;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Result.OK;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGCHLD;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGKILL;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGURG;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.SignalState;
import java.util.ArrayList;
import java.util.List;

/// Sending signals, and waiting for them.
public final class SignalCalls {

    private final Program program;

    public SignalCalls(Program program) {
        this.program = program;
    }

    public Result rt_sigaction(LinuxThread thread) {
        return BY_KERNEL;
    }

    public Result pause(LinuxThread thread) {
        thread.onSignal = ERESTARTNOHAND;
        return BLOCKED;
    }

    public Result rt_sigsuspend(LinuxThread thread, long mask) {
        if (thread.suspendedBy != null) {
            thread.suspendedBy.resume(thread);
            return BY_KERNEL;
        }
        thread.sigmask = mask;
        return (state(thread).pending() & ~thread.memory().i64(mask)) != 0 ? BY_KERNEL : BLOCKED;
    }

    public Result rt_sigtimedwait(LinuxThread thread, long set, long info, long timeout) {
        if ((state(thread).pending() & thread.memory().i64(set)) != 0) {
            return BY_KERNEL;
        }
        if (thread.hasTimedOut()) {
            return EAGAIN;
        }
        if (timeout != 0) {
            thread.setDeadline(program.nanos() + thread.memory().nanos(timeout));
        }
        return pause(thread);
    }

    public Result signalfd(LinuxThread thread, int fd, long mask, long sizemask) {
        return signalfd4(thread, fd, mask, sizemask, 0);
    }

    public Result signalfd4(LinuxThread thread, int fd, long mask, long sizemask, int flags) {
        long wanted = thread.memory().i64(mask);
        if (fd < 0) {
            return program.openNew(thread, new SignalFd(thread.process, wanted), flags);
        }
        if (thread.process.fds.get(fd) instanceof SignalFd signalfd) {
            signalfd.wanted = wanted;
        }
        return BY_KERNEL;
    }

    public Result kill(LinuxThread thread, int pid, int sig) {
        if (pid == 1 && isForwardedByInit(sig)) {
            program.namespace.owner.signal(sig);
            return OK;
        }
        if (wouldStop(thread, pid, sig)) {
            return thread.refuse("signal " + sig + " would stop a process", EPERM);
        }
        return endReceivers(thread, pid, sig) ? OK : sendByKernel(thread);
    }

    /// Docker's init passes on the signals that it can handle, except `SIGCHLD`.
    private boolean isForwardedByInit(int signal) {
        ContainerOptions container = program.namespace.owner.container;
        return container != null
                && container.init()
                && SignalState.bit(signal) != 0
                && signal != SIGKILL
                && signal != SIGCHLD;
    }

    public Result tkill(LinuxThread thread, int tid, int sig) {
        return kill(thread, tid, sig);
    }

    /// Go preempts its own threads with `SIGURG`. They take turns anyway, so it is kept until one is in a [BusyLoop] or a [Preemption].
    public Result tgkill(LinuxThread thread, int tgid, int tid, int sig) {
        LinuxThread preempted = sig == SIGURG ? thread.process.thread(tid) : null;
        if (preempted == null) {
            return kill(thread, tgid, sig);
        }
        preempted.isToBePreempted = true;
        if (preempted.preemption != null) {
            preempted.wake();
        }
        return OK;
    }

    public Result rt_sigqueueinfo(LinuxThread thread, int tgid, int sig) {
        return kill(thread, tgid, sig);
    }

    public Result rt_tgsigqueueinfo(LinuxThread thread, int tgid, int tid, int sig) {
        return kill(thread, tgid, sig);
    }

    private Result sendByKernel(LinuxThread thread) {
        return thread.resumeBy(() -> {
            boolean hasCalled = program.handover.resume(thread, BY_KERNEL);
            program.signals.afterSignalFrom(thread.process);
            return hasCalled;
        });
    }

    private boolean wouldStop(LinuxThread by, int to, int signal) {
        return SignalState.canStop(signal)
                && program.namespace.alive().stream()
                        .anyMatch(each ->
                                isMeant(by.process, each, to) && Signals.wouldStop(each, signal));
    }

    /// Whom a signal ends ends before the sender goes on. Otherwise its end, and what its parent hears of it, would come at any time.
    ///
    /// @return whether nobody else is left to get it
    private boolean endReceivers(LinuxThread by, int to, int signal) {
        if (SignalState.bit(signal) == 0) {
            return false;
        }
        boolean others = false;
        List<LinuxProcess> fatal = new ArrayList<>();
        for (LinuxProcess each : program.namespace.alive()) {
            if (isMeant(by.process, each, to)) {
                if (each != by.process && isFatal(each, signal)) {
                    fatal.add(each);
                } else {
                    others = true;
                }
            }
        }
        fatal.forEach(each -> program.signals.send(each, signal));
        return !others && !fatal.isEmpty();
    }

    /// Whether a signal ends a process: nobody handles it, and some thread lets it in.
    private static boolean isFatal(LinuxProcess process, int signal) {
        return !process.isInit()
                && process.threads.values().stream()
                        .anyMatch(each ->
                                SignalState.of(process.hostPid, each.hostTid).isFatal(signal));
    }

    private static boolean isMeant(LinuxProcess by, LinuxProcess candidate, int to) {
        if (to > 0) {
            return candidate.pid == to || candidate.thread(to) != null;
        }
        return to == -1
                ? candidate != by && !candidate.isInit()
                : candidate.pgid() == (to == 0 ? by.pgid() : -to);
    }

    private static SignalState state(LinuxThread thread) {
        return SignalState.of(thread.process.hostPid, thread.hostTid);
    }
}
