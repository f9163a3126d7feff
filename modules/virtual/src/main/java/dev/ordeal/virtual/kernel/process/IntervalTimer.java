package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Clock.TIMER_ABSTIME;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.Itimerspec;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.world.ProgramTimers;
import java.util.List;

/// A timer that a program reads (`timerfd`), or that sends a signal (`timer_create`, `setitimer`, `alarm`).
public final class IntervalTimer extends FileDescription implements Itimer {

    private final Program program;
    private final int clock;
    private final TimerWatch watch = new TimerWatch();

    /// What happens each time; a descriptor only becomes readable.
    private final Runnable onExpiry;

    private long count;
    private long everyNanos;

    /// In the time of the world; 0: it is not set.
    private long at;

    /// Grows when it is set anew, so that earlier settings do nothing.
    private long setting;

    public IntervalTimer(Program program, int clock, Runnable onExpiry) {
        this.program = program;
        this.clock = clock;
        this.onExpiry = onExpiry;
    }

    /// Sets it as `timer_settime` does.
    ///
    /// @param value where the program has the time, and how often it repeats; 0 to leave it as it is
    /// @param old where the program wants what was set before; 0 if it does not
    public Result set(Memory memory, long flags, long value, long old) {
        long left = left();
        long every = everyNanos;
        if (value != 0) {
            long interval = memory.nanos(value);
            long first = memory.nanos(value + Itimerspec.IT_VALUE);
            everyNanos = interval;
            long now = program.nanos();
            if (first == 0) {
                expireAt(0);
            } else if ((flags & TIMER_ABSTIME) == 0) {
                expireAt(now + first);
            } else {
                expireAt(Math.max(now + 1, program.worldTime(clock, first)));
            }
        }
        if (old != 0) {
            memory.putNanos(old, every);
            memory.putNanos(old + Itimerspec.IT_VALUE, left);
        }
        return OK;
    }

    @Override
    public void set(long inNanos, long everyNanos) {
        this.everyNanos = everyNanos;
        expireAt(inNanos == 0 ? 0 : program.nanos() + inNanos);
    }

    @Override
    public long left() {
        return at == 0 ? 0 : Math.max(1, at - program.nanos());
    }

    @Override
    public long everyNanos() {
        return everyNanos;
    }

    private void expireAt(long time) {
        at = time;
        count = 0;
        next(++setting);
    }

    private void next(long mine) {
        if (at == 0) {
            return;
        }
        ProgramTimers.Counter timer = watch.await(program, at);
        program.after(
                at - program.nanos(),
                () -> {
                    if (setting == mine) {
                        count++;
                        timer.fire();
                        at = everyNanos == 0 ? 0 : at + everyNanos;
                        next(mine);
                        onExpiry.run();
                        wakeWaiters();
                    }
                });
    }

    @Override
    public int ready() {
        return count > 0 ? POLLIN : 0;
    }

    @Override
    public Result read(Memory memory, List<Iovec> to) {
        if (Memory.size(to) < 8) {
            return EINVAL;
        }
        if (count == 0) {
            return BLOCKED;
        }
        memory.putLongs(to.getFirst().address(), count);
        count = 0;
        return Result.of(8);
    }

    @Override
    public void close() {
        setting++;
    }
}
