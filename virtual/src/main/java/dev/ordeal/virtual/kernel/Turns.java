package dev.ordeal.virtual.kernel;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lets one thread of a program run at a time, until its next system call. What the kernel does besides, such as new threads and the ends
/// of processes, happens within the turn of whoever caused it, so that it always comes at the same moment.
final class Turns {
    /// An answer for the kernel to let a write fail without a signal.
    static final long BROKEN_PIPE_WITHOUT_SIGNAL = Long.MIN_VALUE + 2;

    /// The time that a call takes.
    static final long CALL_NANOS = 400;

    /// A thread makes at most so many calls before the scheduler draws again. Long turns keep the processor's caches warm.
    private static final int LONGEST_TURN = 32;

    private static final int SECONDS_OF_WORK = 120;

    /// How often it is looked how much memory the program takes.
    private static final int CALLS_BETWEEN_LOOKS = 5_000;

    /// A thread that only [asks for memory][Filter#isAside] is watched like one that makes no calls.
    private static final int REMAPPINGS_BETWEEN_LOOKS = 32;

    /// Whoever works for so long without a call may wait for another thread.
    private static final long LONG_WORK = 1_000_000_000;

    // Of clone
    private static final int SHARES_MEMORY = 0x100;
    private static final int SHARES_DESCRIPTORS = 0x400;
    private static final int BORROWS_MEMORY = 0x4000;
    private static final int IS_THREAD = 0x10000;
    private static final int CLEARS_AT_END = 0x200000;

    private final LinuxProgram program;
    private final Filter filter;
    private final Processes processes;
    private final Futexes futexes = new Futexes();
    private final Calls calls;
    private long answered;
    private boolean yields;

    /// Whether the thread that runs has been told the time in this turn.
    private boolean knowsTime;

    Turns(LinuxProgram program, Filter filter, Processes processes) {
        this.program = program;
        this.filter = filter;
        this.processes = processes;
        calls = new Calls(program, futexes, program.files);
    }

    /// The thread that runs lets others go on after this call.
    void yields() {
        yields = true;
    }

    /// The first call of the program is there.
    void begins(Descriptors descriptors) {
        LinuxThread first = processes.first(filter.receive(), descriptors);
        filter.tell(first);
        first.ready();
    }

    /// Answers the call of a thread, and lets it run until the next one, several times.
    void take(LinuxThread thread) {
        program.disk.runs();
        Spin spin = thread.spin;
        if (spin != null) {
            looksAgain(thread, spin);
            return;
        }
        yields = false;
        knowsTime = false;
        for (int turn = program.random.nextInt(LONGEST_TURN); ; turn--) {
            program.passes(CALL_NANOS);
            if (++answered % CALLS_BETWEEN_LOOKS == 0) {
                program.checksMemory();
            }
            long answer;
            try {
                answer = calls.answer(thread);
                if (answer == Calls.WAITS) {
                    answer = program.signals.interruption(thread);
                }
            } catch (Memory.Gone e) {
                ended(thread.process);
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
            if (!hasCalled) {
                return;
            }
            if (thread.isHeld) {
                continue; // Only this thread of the supervisor can let it go.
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
                    return forks(thread);
                }
                case SystemCall.EXECVE, SystemCall.EXECVEAT -> {
                    return executes(thread);
                }
                case SystemCall.EXIT_GROUP -> {
                    answer(thread, answer);
                    ended(thread.process);
                    return false;
                }
                case SystemCall.EXIT -> {
                    exits(thread);
                    return false;
                }
                default -> {}
            }
        }
        if (answer == LinuxError.BROKEN_PIPE) {
            program.signals.brokenPipe(thread);
        }
        answer(thread, answer == BROKEN_PIPE_WITHOUT_SIGNAL ? LinuxError.BROKEN_PIPE : answer);
        if (!awaitCall(thread)) {
            return false;
        }
        if (answer == Calls.BY_KERNEL) {
            thread.carriedOut();
            carriedOut(thread.process, call);
        }
        return true;
    }

    /// The kernel has carried out a call that others notice.
    private void carriedOut(LinuxProcess process, int call) {
        program.files.carriedOut();
        switch (call) {
            case SystemCall.KILL,
                    SystemCall.TKILL,
                    SystemCall.TGKILL,
                    SystemCall.RT_SIGQUEUEINFO,
                    SystemCall.RT_TGSIGQUEUEINFO -> {
                for (LinuxProcess each : processes.alive()) {
                    if (each != process) {
                        program.signals.sent(each, 0);
                    }
                }
                process.signalsSent++;
                List.copyOf(process.threads.values()).forEach(LinuxThread::wake);
            }
            case SystemCall.MMAP -> Preparation.stopCounters(process);
            case SystemCall.UNSHARE, SystemCall.SETNS -> process.entersNamespace();
            default -> {}
        }
    }

    private void answer(LinuxThread thread, long answer) {
        if (!knowsTime || answer == Calls.BY_KERNEL || tellsTime(thread.call)) {
            program.tellsTime(thread.process);
            knowsTime = true;
        }
        if (thread.isHeld) {
            Tracer.interrupt(thread.id);
        }
        thread.answered();
        filter.answer(thread, answer);
        if (thread.isHeld) {
            Tracer.awaitStop(thread.id);
            thread.carriedOut();
            Tracer.letGoWithSignal(thread.id);
            thread.isHeld = false;
        }
    }

    /// Whether the answer is a time. Where a program reads it without a call, it stands still for the few microseconds of a turn, and
    /// must not fall behind what else the program hears.
    private static boolean tellsTime(int call) {
        return switch (call) {
            case SystemCall.CLOCK_GETTIME,
                    SystemCall.GETTIMEOFDAY,
                    SystemCall.TIME,
                    SystemCall.TIMES ->
                    true;
            default -> false;
        };
    }

    // Waiting for the next call

    /// Takes a call that is there. If another thread made it than the one that runs, that one gets a turn later.
    private void receive(LinuxThread running) {
        LinuxThread caller = processes.thread(filter.receive());
        if (caller != null) {
            filter.tell(caller);
            if (filter.isAside()) {
                caller.answered();
                filter.answer(caller, program.files.answerAside(caller));
            } else if (caller != running) {
                caller.ready();
            }
        }
    }

    /// Waits until a thread has made its next call. Nothing else of any program runs meanwhile.
    ///
    /// @return false if its process ended instead, or if it waits for others without a call
    private boolean awaitCall(LinuxThread thread) {
        long begun = 0;
        long since = 0;
        long told = 0;
        for (int looks = 1; !thread.hasCalled(); looks++) {
            int ready =
                    looks % REMAPPINGS_BETWEEN_LOOKS == 0 ? 0 : filter.awaits(thread.process, 100);
            if ((ready & 1) != 0) {
                receive(thread);
            } else if (ready != 0) {
                ended(thread.process);
                return false;
            } else {
                program.checksMemory();
                if (since == 0) {
                    // Nearly all calls come before the first look, and need no clocks.
                    begun = thread.workedNanos();
                    since = Linux.clock(1);
                }
                if (thread.workedNanos() - begun > LONG_WORK) {
                    if (spins(thread)) {
                        return false;
                    }
                    begun = thread.workedNanos() + 4 * LONG_WORK; // It computes.
                }
                long seconds = (Linux.clock(1) - since) / 1_000_000_000L;
                if (seconds / 10 > told) {
                    told = seconds / 10;
                    program.says(thread + " has made no system call for " + seconds + " seconds");
                }
                if (seconds >= SECONDS_OF_WORK) {
                    long unused =
                            Linux.call(SystemCall.KILL, thread.process.id, SignalState.KILL, 0);
                }
            }
        }
        return true;
    }

    private void awaitTurn(@Nullable LinuxThread thread) {
        if (thread != null && awaitCall(thread)) {
            thread.ready();
        }
    }

    /// Whether a thread waits for another one in a loop without calls. Then the others go on, and it looks again later.
    private boolean spins(LinuxThread thread) {
        if (!Tracer.seize(thread.id)) {
            return false;
        }
        Tracer.interrupt(thread.id);
        for (Waiting waiting = new Waiting(); !Tracer.hasStopped(thread.id); ) {
            waiting.pause(thread.id, "stop");
            int ready = filter.awaits(thread.process, 0);
            if ((ready & 1) != 0) {
                receive(thread);
                if (thread.hasCalled()) {
                    thread.isHeld = true; // It stops after this call, and is let go then.
                    return false;
                }
            } else if (ready != 0) {
                return false;
            }
        }
        Spin spin = Spin.of(thread);
        if (spin == null) {
            Tracer.letGoWithSignal(thread.id);
            return false;
        }
        thread.spin = spin;
        thread.looksAgainIn(spin.pauseNanos());
        return true;
    }

    /// Lets a thread look once more whether it can leave its loop.
    private void looksAgain(LinuxThread thread, Spin spin) {
        if (spin.goesRound(thread)) {
            thread.looksAgainIn(spin.pauseNanos());
            return;
        }
        thread.spin = null;
        Tracer.letGoWithSignal(thread.id);
        awaitTurn(thread);
    }

    // New threads, processes and programs

    /// Lets the kernel carry out a call, and holds the thread at the event that it leads to.
    ///
    /// @param stops the number that the thread has then
    /// @return false if the call failed, so that the thread made another one, or ended
    private boolean holds(LinuxThread thread, int stops) {
        if (!thread.isHeld && !Tracer.seize(thread.id)) {
            throw new IllegalStateException("cannot hold " + thread);
        }
        thread.isHeld = false;
        answer(thread, Calls.BY_KERNEL);
        for (Waiting waiting = new Waiting(); ; ) {
            if (Tracer.hasStopped(stops)) {
                if (Tracer.stoppedAtEvent()) {
                    return true;
                }
                Tracer.letGoWithSignal(stops); // A signal came first, so the call failed.
                boolean unused = awaitCall(thread);
                return false;
            }
            waiting.pause(thread.id, "finish " + SystemCall.name(thread.call));
            int ready = filter.awaits(thread.process, 0);
            if ((ready & 1) != 0) {
                receive(thread);
                if (thread.hasCalled()) {
                    thread.isHeld = true;
                    return false;
                }
            } else if (ready != 0) {
                ended(thread.process);
                return false;
            }
        }
    }

    /// A new thread or process stands still until its maker has made its next call.
    private boolean forks(LinuxThread thread) {
        long flags =
                switch (thread.call) {
                    case SystemCall.CLONE -> thread.arguments[0];
                    case SystemCall.VFORK -> SHARES_MEMORY | BORROWS_MEMORY;
                    default -> 0;
                };
        long cleared = (flags & CLEARS_AT_END) == 0 ? 0 : thread.arguments[3];
        if (!holds(thread, thread.id)) {
            return !thread.isOver();
        }
        int id = Tracer.message(thread.id);
        Tracer.awaitStop(id);
        boolean sharesMemory = (flags & SHARES_MEMORY) != 0;
        LinuxProcess owner =
                (flags & IS_THREAD) != 0
                        ? thread.process
                        : processes.child(
                                thread, id, sharesMemory, (flags & SHARES_DESCRIPTORS) != 0);
        LinuxThread made = processes.add(owner, id);
        made.clearedAtEnd = cleared;
        Tracer.letGo(thread.id);
        boolean goesOn = false;
        if ((flags & BORROWS_MEMORY) != 0) {
            owner.borrowedFrom = thread;
        } else {
            goesOn = awaitCall(thread);
        }
        Tracer.letGo(id);
        awaitTurn(made);
        return goesOn;
    }

    /// A new program is prepared before its first instruction.
    private boolean executes(LinuxThread thread) {
        LinuxProcess process = thread.process;
        if (!holds(thread, process.id)) {
            return !thread.isOver();
        }
        LinuxThread parent = process.borrowedFrom;
        process.borrowedFrom = null;
        awaitTurn(parent);
        LinuxThread first = processes.executes(thread);
        Preparation.of(process, program.random);
        LoadedProgram.equip(process, program.equipment);
        program.tellsTime(process);
        Detours detours = Detours.of(process);
        if (detours == null) {
            Tracer.letGo(process.id);
        } else {
            beginsBatches(first, detours);
        }
        awaitTurn(first.isOver() ? null : first);
        return false;
    }

    /// The two calls by which a program gets the memory of its batches are no steps of the run.
    private void beginsBatches(LinuxThread first, Detours detours) {
        int descriptor = detours.divertBeginning();
        Tracer.letGo(first.id);
        if (!awaitCall(first)) {
            return;
        }
        int unused = filter.add(first, Batch.FILE, false, descriptor);
        answer(first, Calls.BY_KERNEL);
        if (awaitCall(first)) {
            long shared = first.arguments[1];
            if (shared > 0) {
                detours.leadTo(shared);
                first.process.batch = new Batch(first.process);
            }
            answer(first, Calls.BY_KERNEL);
        }
    }

    // Ends

    private void exits(LinuxThread thread) {
        LinuxProcess process = thread.process;
        answer(thread, Calls.BY_KERNEL);
        if (process.threads.size() == 1) {
            ended(process);
            return;
        }
        processes.remove(thread);
        if (thread.id != process.id) {
            String gone = "/proc/" + process.id + "/task/" + thread.id;
            for (Waiting waiting = new Waiting(); Linux.exists(gone); ) {
                waiting.pause(thread.id, "end");
            }
        }
        if (thread.clearedAtEnd != 0) {
            futexes.wakeAll(thread, thread.clearedAtEnd);
        }
    }

    boolean isDying(LinuxProcess process) {
        return process.hasEnded(0)
                || process.threads.values().stream().anyMatch(each -> !filter.awaitsAnswer(each));
    }

    /// A process cannot go on: waits for its end, and tells its parent.
    void ended(LinuxProcess process) {
        if (process.over) {
            return;
        }
        process.awaitEnd();
        if (process.batch != null) {
            int unused = process.batch.close();
        }
        LinuxThread borrowedFrom = process.borrowedFrom;
        process.borrowedFrom = null;
        List<LinuxProcess> orphans = processes.children(process);
        processes.ended(process);
        awaitTurn(borrowedFrom);
        if (processes.alive().isEmpty()) {
            program.over();
            return;
        }
        futexes.wakeEverybody();
        program.signals.tellsParent(process);
        for (LinuxProcess each : orphans) {
            processes.adopted(each);
            if (each.over) {
                program.signals.tellsParent(each);
            } else {
                program.signals.sent(each, 0); // It may have asked for a signal at this moment.
            }
        }
    }
}
