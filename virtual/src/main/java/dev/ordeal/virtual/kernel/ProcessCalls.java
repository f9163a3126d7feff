package dev.ordeal.virtual.kernel;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Processes, threads, and what a program asks about its machine.
final class ProcessCalls {
    private static final int DO_NOT_WAIT = 1;

    private final LinuxProgram program;

    ProcessCalls(LinuxProgram program) {
        this.program = program;
    }

    long answer(LinuxThread thread) {
        long[] a = thread.arguments;
        Memory memory = thread.memory();
        return switch (thread.call) {
            case SystemCall.WAIT4 -> awaitChild(thread, (int) a[0], (a[2] & DO_NOT_WAIT) != 0);
            case SystemCall.WAITID -> {
                int child = a[0] == 1 ? (int) a[1] : -1;
                yield awaitChild(thread, child, (a[3] & DO_NOT_WAIT) != 0);
            }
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
                answer.putLong(program.time(1) / 1_000_000_000L);
                answer.putLong(0).putLong(0).putLong(0); // the load
                answer.putLong(LinuxProgram.MEMORY_BYTES).putLong(LinuxProgram.MEMORY_BYTES / 2);
                answer.putShort(80, (short) 1).putInt(104, 1);
                memory.put(a[0], answer.array());
                yield 0;
            }
            case SystemCall.MMAP -> program.files.maps(thread);
            default -> {
                // Older ways exist for all of these, and programs take them.
                yield LinuxError.NOT_THERE;
            }
        };
    }

    /// The kernel answers at once if a child has ended, or if there is none.
    private long awaitChild(LinuxThread thread, int wanted, boolean doesNotWait) {
        if (doesNotWait) {
            return Calls.BY_KERNEL;
        }
        boolean anyLives = false;
        for (LinuxProcess each : program.processes().children(thread.process)) {
            if (wanted <= 0 || each.number == wanted) {
                if (each.over) {
                    return Calls.BY_KERNEL;
                }
                anyLives = true;
            }
        }
        return anyLives ? Calls.WAITS : Calls.BY_KERNEL;
    }
}
