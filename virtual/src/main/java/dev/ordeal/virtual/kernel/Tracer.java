package dev.ordeal.virtual.kernel;

/// Holds a thread for a moment where no system call does: a new thread until its maker has gone on, and a new program until it has been
/// prepared. Only the supervisor's thread that took hold of a thread can let it go, so each hold ends within one step.
final class Tracer {
    private static final int SEIZE = 0x4206;
    private static final int INTERRUPT = 0x4207;
    private static final int EVENT_MESSAGE = 0x4201;
    private static final int DETACH = 17;

    /// A fork, a vfork, a clone, an exec.
    private static final int EVENTS = 1 << 1 | 1 << 2 | 1 << 3 | 1 << 4;

    private static final int ANY_THREAD = 0x4000_0000;
    private static final int DO_NOT_WAIT = 1;
    private static final int STOPPED = 0x7f;

    private static final Scratch WORD = new Scratch(8);

    private Tracer() {}

    /// Whether the thread stops at the next event from now on.
    static boolean seize(int thread) {
        return Linux.call(SystemCall.PTRACE, SEIZE, thread, 0, EVENTS) >= 0;
    }

    /// Whether a thread has stopped. Does not wait.
    static boolean hasStopped(int thread) {
        return look(thread) == thread && (WORD.getInt(0) & 0xff) == STOPPED;
    }

    /// 0 if nothing has happened to a thread.
    private static long look(int thread) {
        return Linux.call(SystemCall.WAIT4, thread, WORD.address, ANY_THREAD | DO_NOT_WAIT, 0);
    }

    /// Whether the last thread stopped at an event at all, and not at a signal.
    static boolean stoppedAtEvent() {
        return WORD.getInt(0) >> 16 > 0;
    }

    /// Whether the last thread stopped because it has carried out one instruction, and not because a signal came.
    static boolean stoppedAtStep() {
        return signal() == SignalState.TRAP;
    }

    private static int signal() {
        return (WORD.getInt(0) >> 8) & 0xff;
    }

    /// Waits until a thread has stopped, or is gone.
    static void awaitStop(int thread, Waiting waiting) {
        while (look(thread) == 0) {
            waiting.pause(thread, "stop");
        }
    }

    static void awaitStop(int thread) {
        awaitStop(thread, new Waiting());
    }

    /// The number of the new process or thread, or of the thread that started another program.
    static int message(int thread) {
        long unused = Linux.call(SystemCall.PTRACE, EVENT_MESSAGE, thread, 0, WORD.address);
        return (int) WORD.getLong(0);
    }

    static void letGo(int thread) {
        long unused = Linux.call(SystemCall.PTRACE, DETACH, thread, 0, 0);
    }

    /// Lets the thread go that stopped last. If it did so because a signal came, it gets that signal.
    static void letGoWithSignal(int thread) {
        int signal = signal();
        boolean isOurs = stoppedAtEvent() || signal == SignalState.TRAP;
        long unused = Linux.call(SystemCall.PTRACE, DETACH, thread, 0, isOurs ? 0 : signal);
    }

    /// Stops a thread as soon as it can be.
    static void interrupt(int thread) {
        long unused = Linux.call(SystemCall.PTRACE, INTERRUPT, thread, 0, 0);
    }
}
