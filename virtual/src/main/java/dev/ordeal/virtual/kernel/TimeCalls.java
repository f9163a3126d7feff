package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_MONOTONIC;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_PROCESS_CPUTIME_ID;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_THREAD_CPUTIME_ID;
import static dev.ordeal.virtual.kernel.abi.Clock.TIMER_ABSTIME;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_NONBLOCK;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGALRM;

/// Clocks, sleeping, and timers.
final class TimeCalls {

    // Clocks of the processor. A negative one has the number of a process or thread in it.
    private static final int NAMES_THREAD = 4;

    private static final long TICK = 10_000_000;

    /// Runtimes that poll every few microseconds would be most of the work. POSIX lets a sleep be longer.
    static final long SHORTEST_SLEEP = 1_000_000;

    /// What a look at a clock takes if it is a system call.
    private static final long LOOK_NANOS = 20_000;

    private final LinuxProgram program;

    TimeCalls(LinuxProgram program) {
        this.program = program;
    }

    long answer(LinuxThread thread) {
        long[] a = thread.arguments;
        Memory memory = thread.memory();
        LinuxProcess process = thread.process;
        return switch (thread.call) {
            case SystemCall.CLOCK_GETTIME -> {
                looks();
                long nanos = time(thread, (int) a[0]);
                if (nanos < 0) {
                    yield LinuxError.INVALID;
                }
                memory.putNanos(a[1], nanos);
                yield 0;
            }
            case SystemCall.CLOCK_GETRES -> {
                if (a[1] != 0) {
                    memory.putNanos(a[1], 1);
                }
                yield 0;
            }
            case SystemCall.GETTIMEOFDAY -> {
                looks();
                if (a[0] != 0) {
                    memory.putMicros(a[0], program.time(CLOCK_REALTIME));
                }
                yield 0;
            }
            case SystemCall.TIME -> {
                looks();
                long seconds = program.time(CLOCK_REALTIME) / 1_000_000_000L;
                if (a[0] != 0) {
                    memory.putLongs(a[0], seconds);
                }
                yield seconds;
            }
            case SystemCall.NANOSLEEP -> {
                long nanos = memory.nanos(a[0]);
                yield process.monitor.isCaller(thread, nanos)
                        ? process.monitor.sleep(thread, nanos)
                        : sleep(thread, program.nanos() + nanos);
            }
            case SystemCall.CLOCK_NANOSLEEP -> {
                long time = memory.nanos(a[2]);
                boolean absolute = (a[1] & TIMER_ABSTIME) != 0;
                yield sleep(
                        thread,
                        absolute ? program.worldTime((int) a[0], time) : program.nanos() + time);
            }
            case SystemCall.TIMES -> {
                looks();
                if (a[0] != 0) {
                    long own = time(thread, CLOCK_PROCESS_CPUTIME_ID);
                    memory.putLongs(a[0], own / TICK, 0, childrensNanos(process) / TICK, 0);
                }
                yield program.time(CLOCK_MONOTONIC) / TICK;
            }
            case SystemCall.GETRUSAGE -> {
                looks();
                long nanos =
                        switch ((int) a[0]) {
                            case -1 -> childrensNanos(process);
                            case 1 -> time(thread, CLOCK_THREAD_CPUTIME_ID);
                            default -> time(thread, CLOCK_PROCESS_CPUTIME_ID);
                        };
                putUsage(memory, a[1], nanos);
                yield 0;
            }
            case SystemCall.TIMERFD_CREATE -> {
                Alarm timer = new Alarm(program, (int) a[0], () -> {});
                timer.nonblocking = (a[1] & O_NONBLOCK) != 0;
                yield program.open(thread, timer, (a[1] & O_CLOEXEC) != 0);
            }
            case SystemCall.TIMERFD_SETTIME ->
                    process.descriptors.get(a[0]) instanceof Alarm timer
                            ? timer.set(memory, a[1], a[2], a[3])
                            : LinuxError.INVALID;
            case SystemCall.TIMERFD_GETTIME ->
                    process.descriptors.get(a[0]) instanceof Alarm timer
                            ? timer.set(memory, 0, 0, a[1])
                            : LinuxError.INVALID;
            case SystemCall.TIMER_CREATE -> create(thread);
            case SystemCall.TIMER_SETTIME ->
                    isTimer(process, a[0])
                            ? process.timers.get((int) a[0]).set(memory, a[1], a[2], a[3])
                            : LinuxError.INVALID;
            case SystemCall.TIMER_GETTIME ->
                    isTimer(process, a[0])
                            ? process.timers.get((int) a[0]).set(memory, 0, 0, a[1])
                            : LinuxError.INVALID;
            case SystemCall.TIMER_GETOVERRUN -> 0;
            case SystemCall.TIMER_DELETE -> {
                if (!isTimer(process, a[0])) {
                    yield LinuxError.INVALID;
                }
                process.timers.get((int) a[0]).close();
                yield 0;
            }
            case SystemCall.ALARM -> {
                Alarm alarm = alarm(process);
                long left = alarm.left();
                alarm.set(a[0] * 1_000_000_000L, 0);
                yield (left + 999_999_999L) / 1_000_000_000L;
            }
            case SystemCall.GETITIMER, SystemCall.SETITIMER -> interval(thread);
            default -> // A program does not set the clock of its machine.
                    LinuxError.NOT_PERMITTED;
        };
    }

    /// Whoever asks for the time is mostly in a loop, at the end of its turn: see [SharedClock].
    private void looks() {
        program.passes(LOOK_NANOS);
        program.turns().yields();
    }

    /// What a clock shows; negative if there is no such clock. Those of the processor count the virtual time that calls take.
    private long time(LinuxThread asking, int clock) {
        if (clock >= 0 && clock != CLOCK_PROCESS_CPUTIME_ID && clock != CLOCK_THREAD_CPUTIME_ID) {
            return program.time(clock);
        }
        asking.countsWork();
        boolean ofThread =
                clock == CLOCK_THREAD_CPUTIME_ID || (clock < 0 && (clock & NAMES_THREAD) != 0);
        int number = clock < 0 ? ~(clock >> 3) : 0;
        if (number == 0) {
            return ofThread ? asking.busyNanos : asking.process.busyNanos;
        }
        if (ofThread) {
            LinuxThread thread = asking.process.thread(number);
            return thread == null ? -1 : thread.busyNanos;
        }
        return program.processes().alive().stream()
                .filter(each -> each.number == number)
                .mapToLong(each -> each.busyNanos)
                .findFirst()
                .orElse(-1);
    }

    private long childrensNanos(LinuxProcess parent) {
        long unused = program.processes().forgetsAwaited();
        return parent.childrensNanos;
    }

    /// Writes a `struct rusage`.
    static void putUsage(Memory memory, long at, long busyNanos) {
        memory.put(at, new byte[144]);
        memory.putMicros(at, busyNanos);
    }

    private long sleep(LinuxThread thread, long until) {
        if (thread.isLate()) {
            return 0;
        }
        thread.waitsUntil(Math.max(until, program.nanos() + SHORTEST_SLEEP));
        return Calls.WAITS;
    }

    private static boolean isTimer(LinuxProcess process, long number) {
        return number >= 0 && number < process.timers.size();
    }

    /// A timer that sends a signal to its process or to one of its threads.
    private long create(LinuxThread thread) {
        LinuxProcess process = thread.process;
        Memory memory = thread.memory();
        long[] a = thread.arguments;
        int signal = SIGALRM;
        long value = process.timers.size();
        int receiver = 0;
        if (a[1] != 0) {
            value = memory.i64(a[1]);
            int kind = memory.i32(a[1] + 12);
            signal = kind == 1 ? 0 : memory.i32(a[1] + 8);
            receiver = kind == 4 ? memory.i32(a[1] + 16) : 0;
        }
        int sent = signal;
        long sentValue = value;
        int sentTo = receiver;
        process.timers.add(
                new Alarm(
                        program,
                        (int) a[0],
                        () -> program.signals.ofTimer(process, sentTo, sent, sentValue)));
        memory.putInt(a[2], process.timers.size() - 1);
        return 0;
    }

    private Alarm alarm(LinuxProcess process) {
        if (process.alarm == null) {
            process.alarm = new Alarm(program, 1, () -> program.signals.send(process, SIGALRM));
        }
        return process.alarm;
    }

    private long interval(LinuxThread thread) {
        long[] a = thread.arguments;
        if (a[0] != 0) {
            program.lacks("timers of the processor's time, as profilers use them");
            return 0;
        }
        Memory memory = thread.memory();
        Alarm alarm = alarm(thread.process);
        long every = alarm.everyNanos();
        long left = alarm.left();
        boolean sets = thread.call == SystemCall.SETITIMER;
        if (sets) {
            long first = a[1] == 0 ? 0 : memory.micros(a[1] + 16);
            alarm.set(first, a[1] == 0 ? 0 : memory.micros(a[1]));
        }
        long old = sets ? a[2] : a[1];
        if (old != 0) {
            memory.putMicros(old, every);
            memory.putMicros(old + 16, left);
        }
        return 0;
    }
}
