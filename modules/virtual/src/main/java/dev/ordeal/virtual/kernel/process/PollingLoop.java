package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.util.Set;

/// Recognizes a thread that polls its descriptors again and again, without waiting and without moving any data. Celery does that while its
/// pool is busy. A virtual second of such a loop would take a minute, so the thread loses the processor for a while after each poll, as it
/// may on a loaded machine. The same holds, much later, for a thread that keeps yielding or checking for a file or a process.
final class PollingLoop {
    private static final int POLLS_WITHOUT_PAUSE = 200;

    /// Each further poll makes the pause longer by this time.
    private static final long STEP_NANOS = 100_000;

    private static final long MAX_PAUSE_NANOS = 20_000_000;

    /// Real work may check many files in a row too, so these pauses begin later and grow more slowly.
    private static final int CHECKS_WITHOUT_PAUSE = 50_000;

    private static final long CHECK_STEP_NANOS = 20;

    /// The errors with which a call says that what the thread waits for has not happened yet.
    private static final Set<Result> NOT_YET =
            Set.of(Errno.EAGAIN, Errno.ETIMEDOUT, Errno.ENOENT, Errno.ECONNREFUSED);

    private long polls;

    /// The number of calls in a row that have only checked for something.
    private long checks;

    /// The thread has waited, or has done some work.
    void end() {
        polls = 0;
        checks = 0;
    }

    /// Takes a call that was answered at once, and returns the pause after it; mostly 0.
    long pauseAfter(SystemCall call, Result answer) {
        return Math.max(countPoll(call, answer), countCheck(call, answer));
    }

    /// Counts the call if it only checks for something, and returns the pause that is due after so many checks.
    private long countCheck(SystemCall call, Result answer) {
        switch (call) {
            case CLOCK_GETTIME, GETTIMEOFDAY, TIME -> {
                return 0;
            }
            case SCHED_YIELD, WAIT4, WAITID, KILL, STAT, LSTAT, FSTAT, NEWFSTATAT, STATX ->
                    checks++;
            default -> checks = NOT_YET.contains(answer) ? checks + 1 : 0;
        }
        return Math.clamp((checks - CHECKS_WITHOUT_PAUSE) * CHECK_STEP_NANOS, 0, MAX_PAUSE_NANOS);
    }

    /// Counts the call if it is a poll, and returns the pause that is due after so many polls.
    private long countPoll(SystemCall call, Result answer) {
        switch (call) {
            case EPOLL_WAIT, EPOLL_PWAIT, EPOLL_PWAIT2, POLL, PPOLL, SELECT, PSELECT6 -> {
                return Math.clamp((++polls - POLLS_WITHOUT_PAUSE) * STEP_NANOS, 0, MAX_PAUSE_NANOS);
            }
            case EPOLL_CTL,
                    CLOCK_GETTIME,
                    GETTIMEOFDAY,
                    TIME,
                    SCHED_YIELD,
                    GETPID,
                    RT_SIGPROCMASK -> {}
            default -> {
                if (answer != Errno.EAGAIN) {
                    polls = 0;
                }
            }
        }
        return 0;
    }
}
