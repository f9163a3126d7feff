package dev.ordeal.virtual.kernel.process;

/// `ITIMER_VIRTUAL` or `ITIMER_PROF`, as profilers and PHP's time limit use them. It counts the virtual time that its process works.
public final class CpuTimer implements Itimer {
    private final LinuxProcess process;
    private final int signal;
    private long everyNanos;

    /// In the work of the process; 0: it is not set.
    private long at;

    CpuTimer(LinuxProcess process, int signal) {
        this.process = process;
        this.signal = signal;
    }

    @Override
    public void set(long inNanos, long everyNanos) {
        this.everyNanos = everyNanos;
        at = inNanos == 0 ? 0 : process.busyNanos + inNanos;
    }

    @Override
    public long left() {
        return at == 0 ? 0 : Math.max(1, at - process.busyNanos);
    }

    @Override
    public long everyNanos() {
        return everyNanos;
    }

    /// To be called after a turn of one of the process's threads.
    void expireIfDue() {
        if (at != 0 && process.busyNanos >= at) {
            set(everyNanos, everyNanos);
            process.program.after(0, () -> process.program.signals.send(process, signal));
        }
    }
}
