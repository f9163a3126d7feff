package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_NONBLOCK;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGCHLD;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGPIPE;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGURG;
import static dev.ordeal.virtual.kernel.abi.Signal.SI_TIMER;

import dev.ordeal.virtual.kernel.abi.Structs.Siginfo;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Signals. The kernel keeps them and calls their handlers; what is decided here is when. [Interruption] ends the calls that wait.
final class SignalCalls {
    private static final Scratch INFORMATION = new Scratch(Siginfo.SIZE);

    private final LinuxProgram program;

    SignalCalls(LinuxProgram program) {
        this.program = program;
    }

    long answer(LinuxThread thread) {
        long[] a = thread.arguments;
        if (isSending(thread.call)) {
            return sends(thread);
        }
        return switch (thread.call) {
            case SystemCall.PAUSE -> Calls.WAITS;
            case SystemCall.RT_SIGSUSPEND -> {
                if (thread.suspendedBy != null) {
                    thread.suspendedBy.resume(thread);
                    yield Calls.BY_KERNEL;
                }
                long blocked = thread.memory().i64(a[0]);
                yield (state(thread).pending() & ~blocked) != 0 ? Calls.BY_KERNEL : Calls.WAITS;
            }
            case SystemCall.RT_SIGTIMEDWAIT -> {
                if ((state(thread).pending() & thread.memory().i64(a[0])) != 0) {
                    yield Calls.BY_KERNEL;
                }
                if (thread.isLate()) {
                    yield LinuxError.AGAIN;
                }
                if (a[2] != 0) {
                    thread.waitsUntil(program.nanos() + thread.memory().nanos(a[2]));
                }
                yield Calls.WAITS;
            }
            default -> descriptor(thread);
        };
    }

    private long descriptor(LinuxThread thread) {
        long[] a = thread.arguments;
        long wanted = thread.memory().i64(a[1]);
        if ((int) a[0] >= 0) {
            if (thread.process.descriptors.get(a[0]) instanceof SignalDescriptor signals) {
                signals.wanted = wanted;
            }
            return Calls.BY_KERNEL;
        }
        long flags = thread.call == SystemCall.SIGNALFD4 ? a[3] : 0;
        SignalDescriptor signals = new SignalDescriptor(thread.process, wanted);
        signals.nonblocking = (flags & O_NONBLOCK) != 0;
        return program.open(thread, signals, (flags & O_CLOEXEC) != 0);
    }

    private static SignalState state(LinuxThread thread) {
        return SignalState.of(thread.process.id, thread.id);
    }

    // Sending

    static boolean isSending(int call) {
        return call == SystemCall.KILL
                || call == SystemCall.TKILL
                || call == SystemCall.RT_SIGQUEUEINFO
                || namesProcessAndThread(call);
    }

    private static boolean namesProcessAndThread(int call) {
        return call == SystemCall.TGKILL || call == SystemCall.RT_TGSIGQUEUEINFO;
    }

    private long sends(LinuxThread by) {
        long[] a = by.arguments;
        int signal = (int) a[namesProcessAndThread(by.call) ? 2 : 1];
        if (by.call == SystemCall.TGKILL && signal == SIGURG) {
            return preempts(by.process.thread((int) a[1]));
        }
        return wouldStop(by, (int) a[0], signal)
                ? LinuxError.NOT_PERMITTED
                : kill(by, (int) a[0], signal);
    }

    /// Go interrupts its own threads with a signal. They take turns anyway, so it is kept until one [spins][Spin].
    private static long preempts(@Nullable LinuxThread receiver) {
        if (receiver == null) {
            return Calls.BY_KERNEL;
        }
        receiver.isToBePreempted = true;
        return 0;
    }

    /// The next call of a stopped process would never come, and the whole run would wait for it.
    private boolean wouldStop(LinuxThread by, int to, int signal) {
        return SignalState.canStop(signal)
                && program.processes().alive().stream()
                        .anyMatch(each -> isMeant(by.process, each, to) && isRefused(each, signal));
    }

    private boolean isRefused(LinuxProcess to, int signal) {
        boolean stops =
                SignalState.canStop(signal) && SignalState.of(to.id, to.id).isStoppedBy(signal);
        if (stops) {
            program.lacks("signals that stop a process: signal " + signal + " was refused");
        }
        return stops;
    }

    /// Whom a signal ends ends before the sender goes on. Otherwise its end, and what its parent hears of it, would come at any time.
    private long kill(LinuxThread by, int to, int signal) {
        if (SignalState.bit(signal) == 0) {
            return Calls.BY_KERNEL;
        }
        boolean others = false;
        List<LinuxProcess> fatal = new ArrayList<>();
        for (LinuxProcess each : program.processes().alive()) {
            if (isMeant(by.process, each, to)) {
                if (each != by.process && isFatal(each, signal)) {
                    fatal.add(each);
                } else {
                    others = true;
                }
            }
        }
        fatal.forEach(each -> send(each, signal));
        return others || fatal.isEmpty() ? Calls.BY_KERNEL : 0;
    }

    /// Whether a signal ends a process: nobody handles it, and some thread lets it in.
    private static boolean isFatal(LinuxProcess process, int signal) {
        return process.threads.values().stream()
                .anyMatch(each -> SignalState.of(process.id, each.id).isFatal(signal));
    }

    private static boolean isMeant(LinuxProcess by, LinuxProcess candidate, int to) {
        if (to > 0) {
            return candidate.number == to || candidate.thread(to) != null;
        }
        return to == -1 ? candidate != by : candidate.group() == (to == 0 ? by.group() : -to);
    }

    void send(LinuxProcess to, int signal) {
        if (!to.over && Linux.call(SystemCall.KILL, to.id, signal, 0) >= 0) {
            sent(to);
        }
    }

    /// As the kernel's own timers send them.
    ///
    /// @param thread the number of the thread that gets it; 0 for any
    void ofTimer(LinuxProcess to, int thread, int signal, long value) {
        if (signal == 0 || to.over || isRefused(to, signal)) {
            return;
        }
        INFORMATION
                .putInt(Siginfo.SI_SIGNO, signal)
                .putInt(Siginfo.SI_CODE, SI_TIMER)
                .putLong(Siginfo.SI_VALUE, value);
        LinuxThread receiver = thread == 0 ? null : to.thread(thread);
        long from = INFORMATION.address;
        long unused =
                receiver == null
                        ? Linux.call(SystemCall.RT_SIGQUEUEINFO, to.id, signal, from)
                        : Linux.call(
                                SystemCall.RT_TGSIGQUEUEINFO, to.id, receiver.id, signal, from);
        sent(to);
    }

    /// After a signal was sent: the process ends, or its threads see to it.
    void sent(LinuxProcess to) {
        if (to.over) {
            return;
        }
        if (program.lives().isDying(to)) {
            program.lives().ended(to);
        } else {
            wake(to);
        }
    }

    /// The kernel has sent a signal for a process, to whomever. Those that it ends have ended before.
    void sentBy(LinuxProcess sender) {
        for (LinuxProcess each : program.processes().alive()) {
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
        for (Description each : to.descriptors.all()) {
            if (each instanceof SignalDescriptor) {
                each.changed();
            }
        }
    }

    void tellsParent(LinuxProcess ended) {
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
        SignalState state = SignalState.of(parent.id, parent.id);
        if (((state.blocked() | state.caught()) & bit) == 0) {
            return false;
        }
        for (int looks = 0; looks < 2_000 && (state.shared() & bit) == 0; looks++) {
            Thread.onSpinWait();
            state = SignalState.of(parent.id, parent.id);
        }
        return true;
    }

    /// A program writes where nobody reads.
    void brokenPipe(LinuxThread thread) {
        long unused = Linux.call(SystemCall.TGKILL, thread.process.id, thread.id, SIGPIPE);
        thread.process.signalsSent++;
    }
}
