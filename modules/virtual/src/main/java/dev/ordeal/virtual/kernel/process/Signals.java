package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Signal.SIGCHLD;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGPIPE;
import static dev.ordeal.virtual.kernel.abi.Signal.SI_TIMER;

import dev.ordeal.virtual.kernel.abi.Structs.Siginfo;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Scratch;
import dev.ordeal.virtual.kernel.host.SignalState;
import java.util.List;

/// Signals. The kernel keeps them and calls their handlers; what is decided here is when. [Interruption] ends the calls that wait.
public final class Signals {
    private static final Scratch INFORMATION = new Scratch(Siginfo.SIZE);

    private final Program program;

    Signals(Program program) {
        this.program = program;
    }

    /// The next call of a stopped process would never come, and the whole run would wait for it.
    static boolean wouldStop(LinuxProcess process, int signal) {
        return SignalState.canStop(signal)
                && !process.isInit()
                && SignalState.of(process.hostPid, process.hostPid).isStoppedBy(signal);
    }

    public void send(LinuxProcess to, int signal) {
        if (!to.over && Linux.call(SystemCall.KILL, to.hostPid, signal, 0) >= 0) {
            afterSignal(to);
        }
    }

    /// As the kernel's own timers send them.
    ///
    /// @param thread the number of the thread that gets it; 0 for any
    public void sendFromTimer(LinuxProcess to, int thread, int signal, long value) {
        if (signal == 0 || to.over) {
            return;
        }
        if (wouldStop(to, signal)) {
            program.log(
                    "unsupported signal "
                            + signal
                            + " of a timer, which would stop a process: ignored");
            return;
        }
        INFORMATION
                .putInt(Siginfo.SI_SIGNO, signal)
                .putInt(Siginfo.SI_CODE, SI_TIMER)
                .putLong(Siginfo.SI_VALUE, value);
        LinuxThread receiver = thread == 0 ? null : to.thread(thread);
        long from = INFORMATION.address;
        var _ =
                receiver == null
                        ? Linux.call(SystemCall.RT_SIGQUEUEINFO, to.hostPid, signal, from)
                        : Linux.call(
                                SystemCall.RT_TGSIGQUEUEINFO,
                                to.hostPid,
                                receiver.hostTid,
                                signal,
                                from);
        afterSignal(to);
    }

    /// After a signal was sent: the process ends, or its threads see to it.
    void afterSignal(LinuxProcess to) {
        if (to.over) {
            return;
        }
        if (to.program.lifecycle().isDying(to)) {
            to.program.lifecycle().reap(to);
        } else {
            wake(to);
        }
    }

    /// The kernel has sent a signal for a process, to whomever. Those that it ends have ended before.
    void afterSignalFrom(LinuxProcess sender) {
        for (LinuxProcess each : program.namespace.alive()) {
            if (each != sender) {
                wake(each);
            }
        }
        if (!sender.over) {
            wake(sender);
        }
    }

    private static void wake(LinuxProcess to) {
        to.signalsSent++;
        List.copyOf(to.threads.values()).forEach(LinuxThread::wake);
        for (FileDescription each : to.fds.all()) {
            if (each instanceof SignalFd) {
                each.wakeWaiters();
            }
        }
    }

    void notifyParent(LinuxProcess ended) {
        LinuxProcess parent = ended.parent;
        if (parent != null && !parent.over) {
            parent.threads.values().forEach(LinuxThread::wake);
            if (hears(parent)) {
                wake(parent);
            }
        }
    }

    /// The kernel tells a parent just after the end of its child, if the parent wants to know.
    private static boolean hears(LinuxProcess parent) {
        long bit = SignalState.bit(SIGCHLD);
        SignalState state = SignalState.of(parent.hostPid, parent.hostPid);
        if (((state.blocked() | state.caught()) & bit) == 0) {
            return false;
        }
        for (int looks = 0; looks < 2_000 && (state.shared() & bit) == 0; looks++) {
            Thread.onSpinWait();
            state = SignalState.of(parent.hostPid, parent.hostPid);
        }
        return true;
    }

    /// A program writes where nobody reads.
    void sendSigpipe(LinuxThread thread) {
        var _ = Linux.call(SystemCall.TGKILL, thread.process.hostPid, thread.hostTid, SIGPIPE);
        thread.process.signalsSent++;
    }
}
