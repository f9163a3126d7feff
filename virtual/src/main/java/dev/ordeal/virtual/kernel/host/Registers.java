package dev.ordeal.virtual.kernel.host;

import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_GETFPREGS;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_GETREGS;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_PEEKUSER;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_POKEUSER;

import dev.ordeal.virtual.kernel.abi.SystemCall;

/// The registers of a thread that the [Ptrace] has stopped, by their places among all.
public final class Registers {
    /// The number of a call before it, and its answer after it.
    public static final int ANSWER = 80;

    public static final int SECOND_ARGUMENT = 104;
    public static final int FIRST_ARGUMENT = 112;

    /// The call that the kernel would begin again.
    public static final int CALL = 120;

    public static final int NEXT_INSTRUCTION = 128;
    public static final int STACK_POINTER = 152;

    private static final int GENERAL_BYTES = 216;
    private static final Scratch VALUES = new Scratch(GENERAL_BYTES + 512);

    private Registers() {}

    public static long get(int thread, int register) {
        long unused =
                Linux.call(SystemCall.PTRACE, PTRACE_PEEKUSER, thread, register, VALUES.address);
        return VALUES.getLong(0);
    }

    public static void set(int thread, int register, long value) {
        long unused = Linux.call(SystemCall.PTRACE, PTRACE_POKEUSER, thread, register, value);
    }

    /// Of [#all], those that say where a thread is in its program.
    public static byte[] place(byte[] all) {
        byte[] place = new byte[2 * Long.BYTES];
        System.arraycopy(all, NEXT_INSTRUCTION, place, 0, Long.BYTES);
        System.arraycopy(all, STACK_POINTER, place, Long.BYTES, Long.BYTES);
        return place;
    }

    public static byte[] all(int thread) {
        long unused = Linux.call(SystemCall.PTRACE, PTRACE_GETREGS, thread, 0, VALUES.address);
        long floating = VALUES.address + GENERAL_BYTES;
        unused = Linux.call(SystemCall.PTRACE, PTRACE_GETFPREGS, thread, 0, floating);
        return VALUES.bytes(VALUES.size());
    }
}
