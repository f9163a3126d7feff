package dev.ordeal.virtual.kernel.time;

import static dev.ordeal.virtual.kernel.abi.Clock.ADJ_OFFSET_SS_READ;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_MONOTONIC;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_PROCESS_CPUTIME_ID;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_THREAD_CPUTIME_ID;
import static dev.ordeal.virtual.kernel.abi.Clock.TIMER_ABSTIME;
import static dev.ordeal.virtual.kernel.abi.Clock.TIME_OK;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.EOPNOTSUPP;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static dev.ordeal.virtual.kernel.abi.Resource.RUSAGE_CHILDREN;
import static dev.ordeal.virtual.kernel.abi.Resource.RUSAGE_THREAD;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.Timex;
import dev.ordeal.virtual.kernel.process.GoSysmon;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;

/// Reading clocks, and sleeping.
public final class ClockCalls {
    /// A negative clock counts CPU time, and has a pid in it; with this bit, a tid.
    private static final int CPUCLOCK_PERTHREAD_MASK = 4;

    private static final long TICK = 10_000_000;

    /// What a look at a clock takes if it is a system call.
    private static final long LOOK_NANOS = 20_000;

    private final Program program;

    public ClockCalls(Program program) {
        this.program = program;
    }

    public Result clock_gettime(LinuxThread thread, int clockid, long tp) {
        chargeForReading();
        long nanos = read(thread, clockid);
        if (nanos < 0) {
            return EINVAL;
        }
        thread.memory().putNanos(tp, nanos);
        return OK;
    }

    public Result clock_getres(LinuxThread thread, int clockid, long res) {
        if (res != 0) {
            thread.memory().putNanos(res, 1);
        }
        return OK;
    }

    public Result gettimeofday(LinuxThread thread, long tv) {
        chargeForReading();
        if (tv != 0) {
            thread.memory().putMicros(tv, program.time(CLOCK_REALTIME));
        }
        return OK;
    }

    public Result time(LinuxThread thread, long tloc) {
        chargeForReading();
        long seconds = program.time(CLOCK_REALTIME) / 1_000_000_000L;
        if (tloc != 0) {
            thread.memory().putLongs(tloc, seconds);
        }
        return Result.of(seconds);
    }

    /// The clock seems synchronized, also when a fault has set it wrong.
    public Result adjtimex(LinuxThread thread, long buf) {
        int modes = thread.memory().i32(buf + Timex.MODES);
        if (modes != 0 && modes != ADJ_OFFSET_SS_READ) {
            return EPERM;
        }
        thread.memory().put(buf, new byte[Timex.SIZE]);
        thread.memory().putMicros(buf + Timex.TIME, program.time(CLOCK_REALTIME));
        thread.memory().putLongs(buf + Timex.TICK, TICK / 1_000);
        return Result.of(TIME_OK);
    }

    public Result clock_adjtime(LinuxThread thread, int clockid, long buf) {
        return clockid == CLOCK_REALTIME ? adjtimex(thread, buf) : EOPNOTSUPP;
    }

    public Result times(LinuxThread thread, long buf) {
        chargeForReading();
        if (buf != 0) {
            long own = read(thread, CLOCK_PROCESS_CPUTIME_ID);
            thread.memory().putLongs(buf, own / TICK, 0, childrensNanos(thread.process) / TICK, 0);
        }
        return Result.of(program.time(CLOCK_MONOTONIC) / TICK);
    }

    public Result getrusage(LinuxThread thread, int who, long usage) {
        chargeForReading();
        long nanos =
                switch (who) {
                    case RUSAGE_CHILDREN -> childrensNanos(thread.process);
                    case RUSAGE_THREAD -> read(thread, CLOCK_THREAD_CPUTIME_ID);
                    default -> read(thread, CLOCK_PROCESS_CPUTIME_ID);
                };
        thread.memory().putRusage(usage, nanos);
        return OK;
    }

    public Result nanosleep(LinuxThread thread, long duration, long rem) {
        long nanos = thread.memory().nanos(duration);
        thread.timeLeft = left -> thread.memory().putNanos(rem, left);
        GoSysmon sysmon = thread.process.sysmon;
        return sysmon.isCaller(thread, nanos)
                ? sysmon.sleep(thread, nanos)
                : sleep(thread, program.nanos() + nanos);
    }

    public Result clock_nanosleep(
            LinuxThread thread, int clockid, int flags, long request, long remain) {
        long nanos = thread.memory().nanos(request);
        if ((flags & TIMER_ABSTIME) != 0) {
            return sleep(thread, program.worldTime(clockid, nanos));
        }
        thread.timeLeft = left -> thread.memory().putNanos(remain, left);
        return sleep(thread, program.nanos() + nanos);
    }

    private Result sleep(LinuxThread thread, long until) {
        if (thread.hasTimedOut()) {
            return OK;
        }
        thread.setDeadline(Math.max(until, program.nanos() + LinuxThread.SHORTEST_SLEEP));
        return BLOCKED;
    }

    /// Whoever asks for the time is mostly in a loop, at the end of its turn: see `SharedClock`.
    private void chargeForReading() {
        program.advanceClock(LOOK_NANOS);
        program.timeSlice().endTurn();
    }

    /// What a clock shows; negative if there is no such clock. Those of the processor count the virtual time that calls take.
    private long read(LinuxThread asking, int clock) {
        if (clock >= 0 && clock != CLOCK_PROCESS_CPUTIME_ID && clock != CLOCK_THREAD_CPUTIME_ID) {
            return program.time(clock);
        }
        asking.countWork();
        boolean ofThread =
                clock == CLOCK_THREAD_CPUTIME_ID
                        || (clock < 0 && (clock & CPUCLOCK_PERTHREAD_MASK) != 0);
        int number = clock < 0 ? ~(clock >> 3) : 0;
        if (number == 0) {
            return ofThread ? asking.busyNanos : asking.process.busyNanos;
        }
        if (ofThread) {
            LinuxThread thread = asking.process.thread(number);
            return thread == null ? -1 : thread.busyNanos;
        }
        LinuxProcess process = program.processes().withPid(number);
        return process == null ? -1 : process.busyNanos;
    }

    private long childrensNanos(LinuxProcess parent) {
        var _ = program.processes().forgetReaped();
        return parent.childrensNanos;
    }
}
