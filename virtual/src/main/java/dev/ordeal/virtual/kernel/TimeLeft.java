package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Clock.TIMER_ABSTIME;

/// Some calls tell how much of their time they have not waited, and programs go on with that.
final class TimeLeft {
    private TimeLeft() {}

    /// To be called when the wait ends.
    static void tell(LinuxThread thread) {
        long[] a = thread.arguments;
        long to =
                switch (thread.call) {
                    case SystemCall.NANOSLEEP -> a[1];
                    case SystemCall.CLOCK_NANOSLEEP -> (a[1] & TIMER_ABSTIME) == 0 ? a[3] : 0;
                    case SystemCall.PPOLL -> a[2];
                    case SystemCall.SELECT, SystemCall.PSELECT6 -> a[4];
                    default -> 0;
                };
        if (to == 0 || !thread.hasDeadline()) {
            return;
        }
        try {
            if (thread.call == SystemCall.SELECT) {
                thread.memory().putMicros(to, thread.nanosLeft());
            } else {
                thread.memory().putNanos(to, thread.nanosLeft());
            }
        } catch (Memory.BadAddress e) {
            // The time is a constant of the program, which Linux accepts too.
        }
    }
}
