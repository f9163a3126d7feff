package dev.ordeal.virtual.kernel.host;

import static dev.ordeal.virtual.world.Nanos.MINUTE;

/// Bounds a loop in which the supervisor waits for the real kernel. It counts its own pauses and reads no clock, so a supervisor that was
/// stopped for a while does not give up.
public final class Waiting {
    /// Nearly everything has happened after so many looks.
    private static final int QUICK_LOOKS = 100;

    private static final long PAUSE = 200_000;

    private final long mostNanos;
    private long looks;

    public Waiting() {
        this(MINUTE);
    }

    public Waiting(long mostNanos) {
        this.mostNanos = mostNanos;
    }

    /// Lets the kernel go on before the next look.
    ///
    /// @param thread the number of the real thread that is waited for
    /// @param wanted what it is to do, such as `stop`
    /// @throws IllegalStateException if it has taken too long
    public void pause(int thread, String wanted) {
        if (++looks <= QUICK_LOOKS) {
            Linux.schedYield();
        } else if ((looks - QUICK_LOOKS) * PAUSE <= mostNanos) {
            Linux.sleep(PAUSE);
        } else {
            throw new IllegalStateException("the real thread " + thread + " does not " + wanted);
        }
    }
}
