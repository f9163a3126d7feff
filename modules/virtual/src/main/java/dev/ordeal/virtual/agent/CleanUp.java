package dev.ordeal.virtual.agent;

import java.util.concurrent.TimeUnit;

/// The threads by which the JVM cleans up after its garbage collector. They share monitors with all code that opens a file or links a
/// lambda, and on a busy machine they may stand still while they have one. A simulated thread that meets such a monitor must not give way
/// to the others, because in another run it would not.
final class CleanUp {
    /// They may wait for a simulated thread themselves.
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long PAUSE_NANOS = 50_000;

    /// Whether they have been at work ever since the patience ended.
    private boolean isStuck;

    /// Whether they had the monitor at which a thread has just stopped. Waits until they give it back; no simulated thread runs meanwhile,
    /// so nobody else can.
    boolean givesMonitorTo(Thread blocked) {
        for (long waited = 0; !Jdk.isToUnblock(blocked); waited += PAUSE_NANOS) {
            if (!isAtWork()) {
                isStuck = false;
                return Jdk.isToUnblock(blocked);
            }
            if (isStuck || waited > PATIENCE_NANOS) {
                isStuck = true;
                return false;
            }
            Jdk.park(false, PAUSE_NANOS);
        }
        return true;
    }

    private static boolean isAtWork() {
        if (Jdk.handlesReferences()) {
            return true;
        }
        for (Thread each : Jdk.platformThreads()) {
            if (each.getName().contains("Cleaner")
                    && (each.getState() == Thread.State.RUNNABLE
                            || each.getState() == Thread.State.BLOCKED)) {
                return true;
            }
        }
        return false;
    }
}
