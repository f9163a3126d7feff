package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// The thread by which Go watches its others. It looks after each short sleep whether one is stuck in a call, such as a sync, and lets
/// other work go on beside it then. While all wait for events there is nothing to see, so it sleeps on: its looks would be a third of
/// the calls that come alone.
public final class GoSysmon {
    /// The instructions by which Go's runtime sleeps.
    private static final byte[] SLEEPS = HexFormat.of().parseHex("4889e7be00000000b8230000000f05");

    // For how long it asks. The runtime's other threads sleep less.
    private static final long LEAST_NANOS = 20_000;
    private static final long MOST_NANOS = 10_000_000;

    /// So often it looks in any case: after fifty looks without a rest it would begin to sleep longer by itself.
    private static final long LONGEST_DOZE = 50_000_000;

    private final LinuxProcess process;
    private @Nullable LinuxThread sleeper;
    private long sleepsAt;
    private long earliestEnd;
    private long nextIdleLook;

    GoSysmon(LinuxProcess process) {
        this.process = process;
    }

    /// Whether this is who wants to sleep.
    public boolean isCaller(LinuxThread thread, long nanos) {
        if (nanos < LEAST_NANOS || nanos > MOST_NANOS) {
            return false;
        }
        long from = thread.returnsTo - SLEEPS.length;
        if (from != sleepsAt && Arrays.equals(thread.memory().bytes(from, SLEEPS.length), SLEEPS)) {
            sleepsAt = from;
        }
        return from == sleepsAt;
    }

    public Result sleep(LinuxThread thread, long nanos) {
        long now = process.program.nanos();
        if (thread.hasTimedOut()) {
            nextIdleLook = now + LONGEST_DOZE;
        } else if (!thread.hasWaited()) {
            sleeper = thread;
            earliestEnd = now + Math.max(nanos, LinuxThread.SHORTEST_SLEEP);
            thread.setDeadline(Math.max(earliestEnd, nextIdleLook));
            if (isAnyStuck()) {
                wakeSoon();
            }
            return BLOCKED;
        } else if (now < earliestEnd || !isAnyStuck()) {
            return BLOCKED;
        }
        sleeper = null;
        return OK;
    }

    /// A thread of its process waits.
    void onBlocked(LinuxThread waiting) {
        if (isStuck(waiting)) {
            wakeSoon();
        }
    }

    /// When it would wake next, had it taken one short sleep after the other.
    private void wakeSoon() {
        if (sleeper != null) {
            long left = earliestEnd - process.program.nanos();
            sleeper.retryIn(left > 0 ? left : Math.floorMod(left, LinuxThread.SHORTEST_SLEEP));
        }
    }

    private boolean isAnyStuck() {
        for (LinuxThread each : process.threads.values()) {
            if (isStuck(each)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isStuck(LinuxThread thread) {
        if (thread.isStarved()) {
            return true;
        }
        return thread.hasWaited()
                && thread.call != SystemCall.FUTEX
                && thread.call != SystemCall.EPOLL_PWAIT
                && thread.call != SystemCall.NANOSLEEP;
    }
}
