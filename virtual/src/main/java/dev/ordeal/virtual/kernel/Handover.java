package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Errno.EFAULT;
import static dev.ordeal.virtual.kernel.abi.Errno.EPIPE;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.EPIPE_WITHOUT_SIGNAL;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGURG;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import org.jspecify.annotations.Nullable;

/// Gives a thread its answer, and waits until it stands still again: at its next call, in a loop, or where the [Tracer] holds it.
final class Handover {
    /// A thread whose calls are all [no steps][Program#isStep] is watched like one that makes none.
    private static final int ASIDES_BETWEEN_LOOKS = 32;

    private final Program program;
    private final Filter filter;

    Handover(Program program, Filter filter) {
        this.program = program;
        this.filter = filter;
    }

    /// Answers a call, and waits for the thread's next one.
    ///
    /// @return false if it makes none
    boolean resume(LinuxThread thread, Result result) {
        if (result == EPIPE) {
            program.signals.brokenPipe(thread);
        }
        answer(thread, result == EPIPE_WITHOUT_SIGNAL ? EPIPE : result);
        boolean hasCalled = awaitCall(thread);
        if (result == BY_KERNEL && !thread.isOver()) {
            thread.carriedOut();
            program.machine.looksForNews();
        }
        return hasCalled;
    }

    void answer(LinuxThread thread, Result answer) {
        program.sharedClock.tell();
        if (thread.isHeld) {
            Tracer.interrupt(thread.id);
        }
        if (thread.isHeld || thread.mayBeSignalled()) {
            awaitSleep(thread);
        }
        thread.answered();
        filter.answer(thread.notification, answer);
        if (thread.isHeld) {
            Tracer.awaitStop(thread.id);
            thread.carriedOut();
            Tracer.letGoWithSignal(thread.id);
            thread.isHeld = false;
        }
    }

    /// A signal wakes a thread in its call for a moment. Older kernels drop an answer that comes just then, and the call is made twice.
    private static void awaitSleep(LinuxThread thread) {
        for (Waiting waiting = new Waiting(); thread.realState() == 'R'; ) {
            waiting.pause(thread.id, "wait for its answer");
        }
    }

    // Waiting for the next call

    /// Takes a call that is there. If another thread made it than the one that runs, that one gets a turn later.
    private void receive(LinuxThread running) {
        LinuxThread caller = program.processes().thread(filter.receive());
        if (caller != null) {
            caller.calls(filter.last(caller.arguments));
            if (!program.isStep(caller.call)) {
                caller.answered();
                filter.answer(caller.notification, answerAside(caller));
            } else if (caller != running) {
                caller.ready();
            }
        }
    }

    private Result answerAside(LinuxThread caller) {
        try {
            return program.dispatch(caller);
        } catch (Memory.BadAddress | Memory.Gone e) {
            return EFAULT;
        }
    }

    /// Waits until a thread has made its next call. Nothing else of any program runs meanwhile.
    ///
    /// @return false if its process ended instead, or if it waits for others without a call
    boolean awaitCall(LinuxThread thread) {
        Silence silence = null; // Nearly all calls come before the first look, and need no clocks.
        for (int looks = 1; !thread.hasCalled(); looks++) {
            int ready =
                    looks % ASIDES_BETWEEN_LOOKS == 0
                            ? 0
                            : filter.awaits(thread.process.handle, Silence.LOOK_MILLIS);
            if ((ready & 1) != 0) {
                receive(thread);
            } else if (ready != 0) {
                program.lives().ended(thread.process);
                return false;
            } else {
                program.checksMemory();
                silence = silence == null ? new Silence(thread) : silence;
                silence.lasts();
                if (silence.maySpin()) {
                    if (spins(thread, silence)) {
                        return false;
                    }
                    silence.computes();
                }
            }
        }
        return true;
    }

    void awaitTurn(@Nullable LinuxThread thread) {
        if (thread != null && awaitCall(thread)) {
            thread.ready();
        }
    }

    /// Whether a thread waits for another one in a loop without calls. Then the others go on, and it looks again later.
    private boolean spins(LinuxThread thread, Silence silence) {
        if (!Tracer.seize(thread.id)) {
            return false;
        }
        // A call that it makes meanwhile is not taken. Then the kernel stops it there, and lets it
        // make the call again, so that this look changes nothing in the run.
        Tracer.interrupt(thread.id);
        for (Waiting waiting = new Waiting(); !Tracer.hasStopped(thread.id); ) {
            waiting.pause(thread.id, "stop");
            if (thread.process.hasEnded(0)) {
                return false;
            }
        }
        boolean isInLoop =
                Tracer.stoppedAtEvent()
                        && Registers.get(thread.id, Registers.CALL) < 0
                        && (silence.isLong() || Spin.pauses(thread));
        Spin spin = isInLoop ? Spin.of(thread, silence.isVeryLong()) : null;
        if (spin == null) {
            Tracer.letGoWithSignal(thread.id);
            return false;
        }
        if (spin.kind == Spin.Kind.COUNTS) {
            thread.countingSpins++;
            program.says(
                    thread
                            + " loops without a system call, so others go on. What it counts meanwhile may differ between runs");
        }
        thread.spin = spin;
        thread.looksAgainIn(spin.pauseNanos());
        return true;
    }

    /// Lets a thread look once more whether it can leave its loop.
    void looksAgain(LinuxThread thread, Spin spin) {
        if (thread.isToBePreempted) {
            thread.isToBePreempted = false;
            long unused = Linux.call(SystemCall.TGKILL, thread.process.id, thread.id, SIGURG);
        }
        if (spin.goesRound(thread)) {
            thread.looksAgainIn(spin.pauseNanos());
            return;
        }
        thread.spin = null;
        Tracer.letGoWithSignal(thread.id);
        awaitTurn(thread);
    }

    /// Lets the kernel carry out a call, and holds the thread at the event that it leads to.
    ///
    /// @param stops the number that the thread has then
    /// @return false if the call failed, so that the thread made another one, or ended
    boolean holds(LinuxThread thread, int stops) {
        if (!thread.isHeld && !Tracer.seize(thread.id)) {
            throw new IllegalStateException("cannot hold " + thread);
        }
        thread.isHeld = false;
        answer(thread, BY_KERNEL);
        for (Waiting waiting = new Waiting(); ; ) {
            if (Tracer.hasStopped(stops)) {
                if (Tracer.stoppedAtEvent()) {
                    return true;
                }
                Tracer.letGoWithSignal(stops); // A signal came first, so the call failed.
                boolean unused = awaitCall(thread);
                return false;
            }
            waiting.pause(thread.id, "finish " + thread.call);
            int ready = filter.awaits(thread.process.handle, 0);
            if ((ready & 1) != 0) {
                receive(thread);
                if (thread.hasCalled()) {
                    thread.isHeld = true;
                    return false;
                }
            } else if (ready != 0) {
                program.lives().ended(thread.process);
                return false;
            }
        }
    }
}
