package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_CMD_MASK;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_WAIT;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_WAIT_BITSET;
import static dev.ordeal.virtual.kernel.abi.Prctl.PR_SET_NAME;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.world.ThreadHabit;
import org.jspecify.annotations.Nullable;

/// Recognizes a thread that wakes again and again only to find nothing to do, and lets its short waits time out late, as they can on a
/// busy machine. A message or a wake-up still ends such a wait at once, and any work makes the next waits exact again.
///
/// A heartbeat is late by the slack at most: a thread that works after every timeout is never idle, one that looks at the clock
/// catches up at its next look, and one that counts its timeouts is recognized by its [ThreadHabit].
final class IdleWaits {
    /// Longer waits are always exact: they cost little, and are often the ticks of a protocol.
    private static final long LONGEST_SHORT_WAIT_NANOS = 20_000_000;

    /// A thread is idle after this many timeouts in a row without work.
    private static final int TIMEOUTS_UNTIL_IDLE = 2;

    /// A thread is long idle after this many slacks without timed work. The search derives the slack from the time of a failover, so
    /// that this is longer than the usual interval between heartbeats.
    private static final int SLACKS_OF_LONG_IDLENESS = 25;

    private final LinuxThread thread;

    /// Null until it is needed, and after the thread has got another name.
    private @Nullable ThreadHabit habit;

    private boolean hasOwnName;
    private boolean isWaiting;

    /// The calls since its last wait that the habit has counted.
    private long countedCalls;

    private boolean hasWorkedSinceWait = true;
    private boolean didLastWaitTimeOut;

    /// The timeouts since its last work, and the time for which they have lasted.
    private int idleTimeouts;

    private long idleSinceNanos;

    /// The timeouts since one has led to work, and how many there were the time before.
    private int ticks;

    private int previousTicks;
    private long ticksSinceNanos;

    IdleWaits(LinuxThread thread) {
        this.thread = thread;
        ticksSinceNanos = thread.process.program.nanos();
    }

    private ThreadHabit findHabit() {
        if (habit == null) {
            habit = thread.profile().habitOf(thread.describe(hasOwnName));
        }
        return habit;
    }

    /// Whether it is waiting again after a timeout, and has done nothing in between.
    boolean wasIdle() {
        return idleTimeouts > 0 && isWaiting;
    }

    /// Takes a call that is about to get this answer.
    void noteAnswer(Result answer) {
        if (thread.process.program.isWatched && !thread.process.program.isStarting()) {
            findHabit().countCall();
            countedCalls++;
        }
        isWaiting = false;
        if (thread.hasWaited() && !thread.waitsForDisk) {
            didLastWaitTimeOut = thread.hasTimedOut() && !thread.isWoken();
        }
        hasWorkedSinceWait |= isWork(answer);
        boolean setsName =
                thread.call == SystemCall.PRCTL && (int) thread.arguments[0] == PR_SET_NAME;
        if (setsName || thread.call == SystemCall.EXECVE) {
            hasOwnName = setsName;
            habit = null;
        }
    }

    /// Takes calls that the process has answered itself, and that have read or written something.
    void noteWork() {
        hasWorkedSinceWait = true;
    }

    private boolean isWork(Result answer) {
        return switch (thread.call) {
            case NANOSLEEP,
                    CLOCK_NANOSLEEP,
                    CLOCK_GETTIME,
                    GETTIMEOFDAY,
                    TIME,
                    SCHED_YIELD,
                    GETRUSAGE ->
                    false;
            case EPOLL_WAIT, EPOLL_PWAIT, EPOLL_PWAIT2, POLL, PPOLL, SELECT, PSELECT6 ->
                    answer.raw() != 0;
            case FUTEX -> isFutexWait() ? thread.isWoken() : answer.raw() != 0;
            default -> answer != Errno.EAGAIN;
        };
    }

    private boolean isFutexWait() {
        long operation = thread.arguments[1] & FUTEX_CMD_MASK;
        return operation == FUTEX_WAIT || operation == FUTEX_WAIT_BITSET;
    }

    /// Takes the beginning of a wait.
    void noteWait() {
        Program program = thread.process.program;
        if (!program.isWatched) {
            return; // Clients and commands are not what a run tests.
        }
        long nowNanos = program.nanos();
        if (didLastWaitTimeOut) {
            countTick(nowNanos, program.idleSlackNanos());
        }
        if (didLastWaitTimeOut && !hasWorkedSinceWait) {
            findHabit().countIdleCalls(countedCalls);
            idleTimeouts++;
        } else {
            idleTimeouts = 0;
            idleSinceNanos = nowNanos;
        }
        isWaiting = true;
        countedCalls = 0;
        hasWorkedSinceWait = false;
        didLastWaitTimeOut = false;
    }

    /// Computes by how much the wait that has just begun times out late.
    ///
    /// @param waitNanos how long the thread asks to wait at most
    long computeLatenessNanos(long waitNanos) {
        Program program = thread.process.program;
        boolean mayBeLate =
                waitNanos <= LONGEST_SHORT_WAIT_NANOS
                        && idleTimeouts >= TIMEOUTS_UNTIL_IDLE
                        && findHabit().onlyPolls();
        // The delay grows with the idle time, so that work which comes often is noticed soon.
        return mayBeLate
                ? Math.min(program.idleSlackNanos(), 2 * (program.nanos() - idleSinceNanos))
                : 0;
    }

    private void countTick(long nowNanos, long slackNanos) {
        ticks++;
        if (hasWorkedSinceWait) {
            if (previousTicks > 0 && ticks > TIMEOUTS_UNTIL_IDLE) {
                findHabit().noteTimedWork(ticks == previousTicks);
            }
            previousTicks = ticks;
            ticks = 0;
            ticksSinceNanos = nowNanos;
        } else if (slackNanos > 0
                && nowNanos - ticksSinceNanos > SLACKS_OF_LONG_IDLENESS * slackNanos) {
            findHabit().noteLongIdleness();
        }
    }
}
