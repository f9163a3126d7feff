package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Signal.SIGKILL;
import static dev.ordeal.virtual.world.Nanos.SECOND;

import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.host.Linux;

/// For how long a thread has made no system call. The time counts in which it works, or waits in the real kernel. A busy machine, or one
/// that sleeps, adds nothing: a node must not be killed for that.
final class NoSyscallWatchdog {
    static final int LOOK_MILLIS = 10;

    private static final int SECONDS_BETWEEN_WORDS = 10;
    private static final int MOST_SECONDS = 120;
    private static final int MOST_COUNTING_SPINS = 20;

    /// The most work of a thread that a close look has taken. Under emulation, stepping takes many seconds.
    private static long dearestLook;

    private final LinuxThread thread;
    private final CountingLoops countingLoops = new CountingLoops();
    private long workedBefore;
    private final long ownCodeBefore;
    private long worked;
    private long waited;

    private long nextLook;
    private long suspectAt = Math.max(SECOND, 4 * dearestLook);

    private int toldSeconds;

    NoSyscallWatchdog(LinuxThread thread) {
        this.thread = thread;
        workedBefore = thread.workedNanos();
        ownCodeBefore = thread.ownCodeNanos();
    }

    /// No call has come for the time of another look. Says so in the log now and then, and ends the process at last.
    void tick() {
        long before = worked;
        worked = thread.workedNanos() - workedBefore;
        if (worked == before && thread.realState() != 'R') {
            waited += LOOK_MILLIS * 1_000_000L;
        }
        if ((worked + waited) / SECOND >= toldSeconds + SECONDS_BETWEEN_WORDS) {
            toldSeconds += SECONDS_BETWEEN_WORDS;
            thread.process.program.log(
                    thread
                            + " has made no system call for "
                            + toldSeconds
                            + " seconds"
                            + (toldSeconds < MOST_SECONDS ? " so far" : ""));
        }
        if (toldSeconds >= MOST_SECONDS) {
            var _ = Linux.call(SystemCall.KILL, thread.process.hostPid, SIGKILL, 0);
        }
    }

    /// Whether it is time to look for a [BusyLoop]. Not before the program has run: a stop could cut short what the kernel does for its last call.
    boolean maySpin() {
        return worked > nextLook && thread.ownCodeNanos() > ownCodeBefore;
    }

    /// Whether it has worked for so long that a close look is cheap beside that.
    boolean isLong() {
        return worked > suspectAt;
    }

    /// Whether it waits for another thread in a loop. One that counts has to show that only once. If it has outlasted many turns
    /// of the others, it is endless, and is left to be killed.
    boolean isWaitingIn(BusyLoop loop) {
        if (loop.kind == BusyLoop.Kind.STILL) {
            return true;
        }
        return thread.countingLoops > 0
                ? thread.countingLoops < MOST_COUNTING_SPINS
                : countingLoops.isWaiting(
                        loop.place, thread.ownCodeNanos(), thread.process.residentBytes());
    }

    /// It was looked at, and does not spin.
    void postponeLook() {
        // Being stepped is no work of its own. Otherwise each look could be the reason for the
        // next.
        long look = thread.workedNanos() - workedBefore - worked;
        workedBefore += look;
        dearestLook = Math.max(dearestLook, look);
        nextLook = worked + Math.min(worked, SECOND);
        if (isLong()) {
            suspectAt = worked + Math.max(5 * SECOND, 4 * dearestLook);
        }
    }
}
