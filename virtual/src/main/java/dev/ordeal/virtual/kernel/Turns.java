package dev.ordeal.virtual.kernel;

/// Lets one thread of a program run at a time, for some system calls.
final class Turns {
    /// An answer for the kernel to let a write fail without a signal.
    static final long BROKEN_PIPE_WITHOUT_SIGNAL = Long.MIN_VALUE + 2;

    /// The time that a call takes, also in `batch.c`.
    private static final long CALL_NANOS = 400;

    /// A thread makes at most so many calls before the scheduler draws again. Long turns keep the processor's caches warm.
    private static final int LONGEST_TURN = 32;

    /// How often it is looked how much memory the program takes.
    private static final int CALLS_BETWEEN_LOOKS = 5_000;

    private final LinuxProgram program;
    private final Handover handover;
    private final Lives lives;
    private final Calls calls;
    private long answered;
    private boolean yields;

    Turns(LinuxProgram program, Handover handover, Lives lives, Futexes futexes) {
        this.program = program;
        this.handover = handover;
        this.lives = lives;
        calls = new Calls(program, futexes, program.files);
    }

    /// The thread that runs lets others go on after this call.
    void yields() {
        yields = true;
    }

    /// Answers the call of a thread, and lets it run until the next one, several times.
    void take(LinuxThread thread) {
        program.disk.runs();
        program.sharedClock.turnBegins();
        Spin spin = thread.spin;
        if (spin != null) {
            handover.looksAgain(thread, spin);
            program.sharedClock.catchUp();
            return;
        }
        if (!thread.hasCalled()) {
            return; // It was woken in its last turn, and has lent its memory to a child since.
        }
        yields = false;
        for (int turn = program.random.nextInt(LONGEST_TURN); ; turn--) {
            program.passes(CALL_NANOS);
            if (++answered % CALLS_BETWEEN_LOOKS == 0) {
                program.checksMemory();
            }
            long answer;
            try {
                answer = calls.answer(thread);
            } catch (Memory.Gone e) {
                lives.ended(thread.process);
                return;
            }
            if (answer == Calls.WAITS) {
                thread.waits();
                return;
            }
            program.notes(thread.call, answer);
            Batch batch = thread.process.batch;
            if (batch != null && answer != Calls.BY_KERNEL && !yields && !thread.isHeld) {
                batch.open(thread, turn);
            }
            boolean hasCalled = goesOn(thread, answer);
            turn -= batch == null ? 0 : batch.close();
            program.sharedClock.catchUp();
            if (!hasCalled) {
                return;
            }
            if (thread.isHeld) {
                continue; // Only this thread of the supervisor can let it go.
            }
            if (thread.suspendedBy != null && thread.call == SystemCall.RT_SIGSUSPEND) {
                continue; // No other thread may take its signal.
            }
            if (turn <= 0 || yields) {
                thread.ready();
                return;
            }
        }
    }

    /// Gives a thread its answer, and waits for its next call.
    ///
    /// @return false if it makes none
    private boolean goesOn(LinuxThread thread, long answer) {
        int call = thread.call;
        if (answer == Calls.BY_KERNEL) {
            switch (call) {
                case SystemCall.CLONE, SystemCall.FORK, SystemCall.VFORK -> {
                    return lives.forks(thread);
                }
                case SystemCall.EXECVE, SystemCall.EXECVEAT -> {
                    return lives.executes(thread);
                }
                case SystemCall.EXIT_GROUP -> {
                    lives.exitsProcess(thread);
                    return false;
                }
                case SystemCall.EXIT -> {
                    lives.exits(thread);
                    return false;
                }
                default -> {}
            }
        }
        if (answer == LinuxError.BROKEN_PIPE) {
            program.signals.brokenPipe(thread);
        }
        handover.answer(
                thread, answer == BROKEN_PIPE_WITHOUT_SIGNAL ? LinuxError.BROKEN_PIPE : answer);
        boolean hasCalled = handover.awaitCall(thread);
        if (answer == Calls.BY_KERNEL && !thread.isOver()) {
            thread.carriedOut();
            carriedOut(thread.process, call);
        }
        if (answer == Calls.BY_KERNEL && SignalCalls.isSending(call)) {
            program.signals.sentBy(thread.process);
        }
        return hasCalled;
    }

    /// The kernel has carried out a call that others notice.
    private void carriedOut(LinuxProcess process, int call) {
        program.files.carriedOut();
        switch (call) {
            case SystemCall.MMAP -> Preparation.stopCounters(process);
            case SystemCall.UNSHARE, SystemCall.SETNS -> process.entersNamespace();
            default -> {}
        }
    }
}
