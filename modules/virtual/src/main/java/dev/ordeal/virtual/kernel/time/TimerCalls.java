package dev.ordeal.virtual.kernel.time;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_MONOTONIC;
import static dev.ordeal.virtual.kernel.abi.Clock.ITIMER_PROF;
import static dev.ordeal.virtual.kernel.abi.Clock.ITIMER_REAL;
import static dev.ordeal.virtual.kernel.abi.Clock.ITIMER_VIRTUAL;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Result.OK;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGALRM;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGEV_NONE;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGEV_THREAD_ID;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.Itimerval;
import dev.ordeal.virtual.kernel.abi.Structs.Sigevent;
import dev.ordeal.virtual.kernel.process.IntervalTimer;
import dev.ordeal.virtual.kernel.process.Itimer;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Timers: timerfds, POSIX timers, and those of `setitimer`.
public final class TimerCalls {

    private final Program program;

    public TimerCalls(Program program) {
        this.program = program;
    }

    public Result timerfd_create(LinuxThread thread, int clockid, int flags) {
        return program.openNew(thread, new IntervalTimer(program, clockid, () -> {}), flags);
    }

    public Result timerfd_settime(
            LinuxThread thread, int fd, int flags, long newValue, long oldValue) {
        return thread.process.fds.get(fd) instanceof IntervalTimer timer
                ? timer.set(thread.memory(), flags, newValue, oldValue)
                : EINVAL;
    }

    public Result timerfd_gettime(LinuxThread thread, int fd, long currValue) {
        return timerfd_settime(thread, fd, 0, 0, currValue);
    }

    public Result timer_create(LinuxThread thread, int clockid, long sevp, long timerid) {
        LinuxProcess process = thread.process;
        int id = process.timers.size();
        Runnable notify =
                sevp == 0
                        ? () -> program.signals.sendFromTimer(process, 0, SIGALRM, id)
                        : notification(process, sevp);
        process.timers.add(new IntervalTimer(program, clockid, notify));
        thread.memory().putInt(timerid, id);
        return OK;
    }

    private Runnable notification(LinuxProcess process, long sevp) {
        ByteBuffer event = process.memory.structure(sevp, Sigevent.SIZE);
        int how = event.getInt(Sigevent.SIGEV_NOTIFY);
        int signal = how == SIGEV_NONE ? 0 : event.getInt(Sigevent.SIGEV_SIGNO);
        int tid = how == SIGEV_THREAD_ID ? event.getInt(Sigevent.SIGEV_NOTIFY_THREAD_ID) : 0;
        long value = event.getLong(Sigevent.SIGEV_VALUE);
        return () -> program.signals.sendFromTimer(process, tid, signal, value);
    }

    public Result timer_settime(
            LinuxThread thread, int timerid, int flags, long newValue, long oldValue) {
        return isTimer(thread.process, timerid)
                ? thread.process.timers.get(timerid).set(thread.memory(), flags, newValue, oldValue)
                : EINVAL;
    }

    public Result timer_gettime(LinuxThread thread, int timerid, long currValue) {
        return timer_settime(thread, timerid, 0, 0, currValue);
    }

    public Result timer_getoverrun(LinuxThread thread) {
        return OK;
    }

    public Result timer_delete(LinuxThread thread, int timerid) {
        if (!isTimer(thread.process, timerid)) {
            return EINVAL;
        }
        thread.process.timers.get(timerid).close();
        return OK;
    }

    private static boolean isTimer(LinuxProcess process, int timerid) {
        return timerid >= 0 && timerid < process.timers.size();
    }

    public Result alarm(LinuxThread thread, int seconds) {
        IntervalTimer timer = realTimer(thread.process);
        long left = timer.left();
        timer.set(Integer.toUnsignedLong(seconds) * 1_000_000_000L, 0);
        return Result.of(Math.ceilDiv(left, 1_000_000_000L));
    }

    public Result getitimer(LinuxThread thread, int which, long currValue) {
        Itimer timer = itimer(thread.process, which);
        if (timer == null) {
            return EINVAL;
        }
        if (currValue != 0) {
            thread.memory().putMicros(currValue + Itimerval.IT_INTERVAL, timer.everyNanos());
            thread.memory().putMicros(currValue + Itimerval.IT_VALUE, timer.left());
        }
        return OK;
    }

    public Result setitimer(LinuxThread thread, int which, long newValue, long oldValue) {
        long first = newValue == 0 ? 0 : thread.memory().micros(newValue + Itimerval.IT_VALUE);
        long interval =
                newValue == 0 ? 0 : thread.memory().micros(newValue + Itimerval.IT_INTERVAL);
        Result result = getitimer(thread, which, oldValue);
        Itimer timer = itimer(thread.process, which);
        if (timer != null) {
            timer.set(first, interval);
        }
        return result;
    }

    private @Nullable Itimer itimer(LinuxProcess process, int which) {
        return switch (which) {
            case ITIMER_REAL -> realTimer(process);
            case ITIMER_VIRTUAL -> process.virtualTimer;
            case ITIMER_PROF -> process.profilingTimer;
            default -> null;
        };
    }

    private IntervalTimer realTimer(LinuxProcess process) {
        if (process.alarm == null) {
            process.alarm =
                    new IntervalTimer(
                            program, CLOCK_MONOTONIC, () -> program.signals.send(process, SIGALRM));
        }
        return process.alarm;
    }
}
