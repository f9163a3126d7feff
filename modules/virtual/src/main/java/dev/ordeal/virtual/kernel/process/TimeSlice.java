package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Errno.EFAULT;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.host.Memory;
import java.util.function.BooleanSupplier;

/// Lets one thread of a program run at a time, for some system calls.
public final class TimeSlice {

    /// The time that a call takes, also in `batch.c`.
    private static final long CALL_NANOS = 400;

    /// A thread makes at most so many calls before the scheduler draws again. Long turns keep the processor's caches warm.
    private static final int LONGEST_TURN = 32;

    /// How often it is looked how much memory the program takes.
    private static final int CALLS_BETWEEN_LOOKS = 5_000;

    private final Program program;
    private final Handover handover;
    private final ProcessLifecycle lifecycle;
    private long answered;
    private boolean turnEnds;

    TimeSlice(Program program, Handover handover, ProcessLifecycle lifecycle) {
        this.program = program;
        this.handover = handover;
        this.lifecycle = lifecycle;
    }

    /// The thread that runs lets others go on after this call.
    public void endTurn() {
        turnEnds = true;
    }

    /// Answers the call of a thread, and lets it run until the next one, several times.
    void take(LinuxThread thread) {
        if (program.tracers.postponeTurn(thread)) {
            return;
        }
        program.disk.beforeTurn();
        program.sharedClock.beginTurn();
        BusyLoop loop = thread.busyLoop;
        if (loop != null) {
            handover.stepBusyLoop(thread, loop);
            program.sharedClock.catchUp();
            return;
        }
        if (!thread.hasCalled()) {
            return; // It was woken in its last turn, and has lent its memory to a child since.
        }
        turnEnds = false;
        for (int turn = program.random.nextInt(LONGEST_TURN); ; turn--) {
            program.advanceClock(CALL_NANOS);
            if (thread.watch.stopAtBreakpoint()) {
                thread.ready();
                return;
            }
            if (++answered % CALLS_BETWEEN_LOOKS == 0 && program.killIfOutOfMemory()) {
                return;
            }
            Result answer;
            try {
                answer = answer(thread);
            } catch (Memory.Gone e) {
                lifecycle.reap(thread.process);
                return;
            }
            if (thread.isOver()) {
                return; // It has killed the entry point of its container.
            }
            if (answer == BLOCKED) {
                thread.pollingLoop.end();
                thread.block();
                return;
            }
            program.traceCall(thread.call.number, answer.raw());
            thread.idleWaits.noteAnswer(answer);
            long pauseNanos = thread.pollingLoop.pauseAfter(thread.call, answer);
            Batch batch = thread.process.batch;
            if (batch != null
                    && pauseNanos == 0
                    && answer != BY_KERNEL
                    && !turnEnds
                    && !thread.isHeld
                    && thread.watch.allowsBatch()) {
                batch.open(thread, turn);
            }
            boolean hasCalled = resume(thread, answer);
            turn -= batch == null ? 0 : batch.close();
            if (batch != null && batch.hasMovedData) {
                thread.pollingLoop.end();
                thread.idleWaits.noteWork();
            }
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
            if (pauseNanos > 0) {
                thread.retryIn(pauseNanos);
                return;
            }
            if (turn <= 0 || turnEnds) {
                thread.ready();
                return;
            }
        }
    }

    /// Gives a thread its answer, and waits for its next call.
    ///
    /// @return false if it makes none
    private boolean resume(LinuxThread thread, Result answer) {
        BooleanSupplier resumption = thread.resumption;
        return resumption == null ? handover.resume(thread, answer) : resumption.getAsBoolean();
    }

    private Result answer(LinuxThread thread) {
        if (thread.preemption != null) {
            return thread.preemption.answer(thread);
        }
        // The handler of io_submit reports the error in the completion of a request.
        if (thread.failsCall() && thread.call != SystemCall.IO_SUBMIT) {
            return Errno.EIO;
        }
        try {
            Result result = program.dispatch(thread);
            return result == BLOCKED ? Interruption.of(thread) : result;
        } catch (Memory.BadAddress e) {
            return EFAULT;
        } catch (Memory.BadTime e) {
            return EINVAL;
        }
    }
}
