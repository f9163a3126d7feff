package dev.ordeal.virtual.kernel.host;

import static dev.ordeal.virtual.kernel.abi.Errno.ESRCH;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_DETACH;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_GETEVENTMSG;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_INTERRUPT;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_O_TRACECLONE;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_O_TRACEEXEC;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_O_TRACEFORK;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_O_TRACEVFORK;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_PEEKTEXT;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_POKETEXT;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_SEIZE;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_SINGLESTEP;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGTRAP;
import static dev.ordeal.virtual.kernel.abi.Wait.WNOHANG;
import static dev.ordeal.virtual.kernel.abi.Wait.__WALL;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.util.Arrays;

/// Holds a thread for a moment where no system call does: a new thread until its maker has gone on, and a new program until it has been
/// prepared. Only the supervisor's thread that took hold of a thread can let it go, so each hold ends within one step.
public final class Ptrace {

    private static final int EVENTS =
            PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK | PTRACE_O_TRACECLONE | PTRACE_O_TRACEEXEC;

    private static final int STOPPED = 0x7f;

    private static final Scratch WORD = new Scratch(8);

    private static final Scratch PEEKED = new Scratch(8);

    private Ptrace() {}

    /// Whether the thread stops at the next event from now on.
    public static boolean seize(int thread) {
        return Linux.call(SystemCall.PTRACE, PTRACE_SEIZE, thread, 0, EVENTS) >= 0;
    }

    /// Whether a thread has stopped. Does not wait.
    public static boolean hasStopped(int thread) {
        return look(thread) == thread && (WORD.getInt(0) & 0xff) == STOPPED;
    }

    /// Sleeps until a thread has stopped or ended, or a signal comes, and returns whether it has stopped. There is no time limit.
    public static boolean sleepUntilStop(int thread) {
        return Linux.call(SystemCall.WAIT4, thread, WORD.address, __WALL, 0) == thread
                && (WORD.getInt(0) & 0xff) == STOPPED;
    }

    /// 0 if nothing has happened to a thread.
    private static long look(int thread) {
        return Linux.call(SystemCall.WAIT4, thread, WORD.address, __WALL | WNOHANG, 0);
    }

    /// Whether the last thread stopped at an event at all, and not at a signal.
    public static boolean stoppedAtEvent() {
        return WORD.getInt(0) >> 16 > 0;
    }

    /// Whether the last thread stopped because it has carried out one instruction, and not because a signal came.
    public static boolean stoppedAtStep() {
        return signal() == SIGTRAP;
    }

    private static int signal() {
        return (WORD.getInt(0) >> 8) & 0xff;
    }

    /// Waits until a thread has stopped, or is gone.
    public static void awaitStop(int thread, Waiting waiting) {
        while (look(thread) == 0) {
            waiting.pause(thread, "stop");
        }
    }

    public static void awaitStop(int thread) {
        awaitStop(thread, new Waiting());
    }

    /// The number of the new process or thread, or of the thread that started another program.
    public static int eventMessage(int thread) {
        var _ = Linux.call(SystemCall.PTRACE, PTRACE_GETEVENTMSG, thread, 0, WORD.address);
        return (int) WORD.getLong(0);
    }

    public static void detach(int thread) {
        var _ = Linux.call(SystemCall.PTRACE, PTRACE_DETACH, thread, 0, 0);
    }

    /// Lets the thread go that stopped last. If it did so because a signal came, it gets that signal.
    public static void detachWithSignal(int thread) {
        int signal = signal();
        boolean isOurs = stoppedAtEvent() || signal == SIGTRAP;
        var _ = Linux.call(SystemCall.PTRACE, PTRACE_DETACH, thread, 0, isOurs ? 0 : signal);
    }

    /// Lets a stopped thread run one instruction, and waits until it has stopped again.
    public static void step(int thread) {
        var _ = Linux.call(SystemCall.PTRACE, PTRACE_SINGLESTEP, thread, 0, 0);
        awaitStop(thread);
    }

    /// Stops a thread as soon as it can be.
    public static void interrupt(int thread) {
        var _ = Linux.call(SystemCall.PTRACE, PTRACE_INTERRUPT, thread, 0, 0);
    }

    /// Writes anywhere in the memory of a stopped thread, also over code.
    public static void poke(int thread, long address, byte[] bytes) {
        for (long word = address & -Long.BYTES; word < address + bytes.length; word += Long.BYTES) {
            int from = (int) Math.max(0, word - address);
            int to = (int) Math.min(bytes.length, word + Long.BYTES - address);
            if (to - from < Long.BYTES) {
                var _ =
                        Linux.call(
                                SystemCall.PTRACE, PTRACE_PEEKTEXT, thread, word, PEEKED.address);
            }
            PEEKED.put((int) (address + from - word), Arrays.copyOfRange(bytes, from, to));
            long result =
                    Linux.call(SystemCall.PTRACE, PTRACE_POKETEXT, thread, word, PEEKED.getLong(0));
            if (result < 0 && !ESRCH.is(result)) {
                throw new HostException(
                        "change the code of a program", "ptrace", Errno.ofRaw(result));
            }
        }
    }
}
