package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_MONOTONIC;
import static dev.ordeal.virtual.kernel.abi.Wait.P_ALL;
import static dev.ordeal.virtual.kernel.abi.Wait.P_PGID;
import static dev.ordeal.virtual.kernel.abi.Wait.P_PID;
import static dev.ordeal.virtual.kernel.abi.Wait.WNOHANG;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Processes, threads, and what a program asks about its machine.
final class ProcessCalls {

    private final LinuxProgram program;

    ProcessCalls(LinuxProgram program) {
        this.program = program;
    }

    long answer(LinuxThread thread) {
        long[] a = thread.arguments;
        Memory memory = thread.memory();
        return switch (thread.call) {
            case SystemCall.WAIT4 -> awaitChild(thread, (int) a[0], a[2], a[3]);
            case SystemCall.WAITID ->
                    switch ((int) a[0]) {
                        case P_ALL -> awaitChild(thread, -1, a[3], a[4]);
                        case P_PID -> awaitChild(thread, (int) a[1], a[3], a[4]);
                        case P_PGID -> awaitChild(thread, -(int) a[1], a[3], a[4]);
                        default -> LinuxError.INVALID;
                    };
            case SystemCall.SET_TID_ADDRESS -> {
                thread.clearedAtEnd = a[0];
                yield Calls.BY_KERNEL;
            }
            case SystemCall.SCHED_YIELD -> {
                program.turns().yields();
                yield 0;
            }
            case SystemCall.SCHED_GETAFFINITY -> {
                memory.putLongs(a[2], 1); // One processor: one thread runs at a time.
                yield 8;
            }
            case SystemCall.SCHED_SETAFFINITY -> 0;
            case SystemCall.GETCPU -> {
                for (int i = 0; i < 2; i++) {
                    if (a[i] != 0) {
                        memory.putInt(a[i], 0);
                    }
                }
                yield 0;
            }
            case SystemCall.GETRANDOM -> {
                byte[] bytes = new byte[(int) Math.min(a[1], 1 << 20)];
                program.random.nextBytes(bytes);
                memory.put(a[0], bytes);
                yield bytes.length;
            }
            case SystemCall.SYSINFO -> {
                ByteBuffer answer = ByteBuffer.allocate(112).order(ByteOrder.LITTLE_ENDIAN);
                answer.putLong(program.time(CLOCK_MONOTONIC) / 1_000_000_000L);
                answer.putLong(0).putLong(0).putLong(0); // the load
                answer.putLong(LinuxProgram.MEMORY_BYTES).putLong(LinuxProgram.MEMORY_BYTES / 2);
                answer.putShort(80, (short) 1).putInt(104, 1);
                memory.put(a[0], answer.array());
                yield 0;
            }
            case SystemCall.MMAP -> program.files.maps(thread);
            case SystemCall.CLONE3, SystemCall.PIDFD_OPEN ->
                    LinuxError.NOT_THERE; // Runtimes try them, and know older ways.
            default -> {
                program.lacks("system call " + SystemCall.name(thread.call));
                yield LinuxError.NOT_THERE;
            }
        };
    }

    /// The kernel answers at once if a child has ended, or if there is none.
    ///
    /// @param wanted as `waitpid` has it: a process, -1 for any, 0 for the own group, or another group, negative
    /// @param usage where the program wants to hear how much the child has worked; 0: nowhere
    private long awaitChild(LinuxThread thread, int wanted, long options, long usage) {
        boolean waits = (options & WNOHANG) == 0;
        if (!waits && usage == 0) {
            return Calls.BY_KERNEL;
        }
        boolean anyLives = false;
        for (LinuxProcess each : program.processes().children(thread.process)) {
            if (isWanted(each, wanted, thread.process)) {
                if (each.over) {
                    replacesUsage(thread, usage);
                    return Calls.BY_KERNEL;
                }
                anyLives = true;
            }
        }
        return anyLives && waits ? Calls.WAITS : Calls.BY_KERNEL;
    }

    private static boolean isWanted(LinuxProcess child, int wanted, LinuxProcess parent) {
        if (wanted > 0) {
            return child.number == wanted;
        }
        return wanted == -1 || child.group() == (wanted == 0 ? parent.group() : -wanted);
    }

    /// The kernel writes the real one, so the thread is held before it can read it.
    private void replacesUsage(LinuxThread thread, long at) {
        if (at != 0) {
            TimeCalls.putUsage(thread.memory(), at, 0); // A bad address fails here.
            thread.holdAfterAnswer(() ->
                    TimeCalls.putUsage(thread.memory(), at, program.processes().forgetsAwaited()));
        }
    }
}
