package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;

/// Recognizes a thread that polls its descriptors again and again, without waiting and without moving any data. Celery does that while its
/// pool is busy. A virtual second of such a loop would take a minute, so the thread loses the processor for a while after each poll, as it
/// may on a loaded machine.
final class PollingLoop {
    private static final int POLLS_WITHOUT_PAUSE = 200;

    /// Each further poll makes the pause longer by this time.
    private static final long STEP_NANOS = 100_000;

    private static final long MAX_PAUSE_NANOS = 20_000_000;

    private long polls;

    /// The thread has waited, or has done some work.
    void end() {
        polls = 0;
    }

    /// Takes a call that was answered at once, and returns the pause after it; mostly 0.
    long pauseAfter(SystemCall call, Result answer) {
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
                    end();
                }
            }
        }
        return 0;
    }
}
