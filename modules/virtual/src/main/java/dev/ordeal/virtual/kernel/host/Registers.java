package dev.ordeal.virtual.kernel.host;

import static dev.ordeal.virtual.kernel.abi.PtraceRequest.NT_PRFPREG;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.NT_PRSTATUS;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_GETREGSET;
import static dev.ordeal.virtual.kernel.abi.PtraceRequest.PTRACE_SETREGSET;

import dev.ordeal.virtual.kernel.abi.Architecture;
import dev.ordeal.virtual.kernel.abi.Structs.UserRegsStruct;
import dev.ordeal.virtual.kernel.abi.SystemCall;

/// The registers of a thread that [Ptrace] has stopped, by their offsets in `struct user_regs_struct`.
public final class Registers {
    /// The number of the next system call: `rax`, `x8`.
    public static final int NEXT_CALL = Architecture.pick(80, 64);

    /// The call that the kernel would restart: `orig_rax`, `x8`.
    public static final int RESTARTED_CALL = Architecture.pick(120, 64);

    public static final int FIRST_ARGUMENT = Architecture.pick(112, 0);
    public static final int SECOND_ARGUMENT = Architecture.pick(104, 8);
    public static final int NEXT_INSTRUCTION = Architecture.pick(128, 256);
    public static final int STACK_POINTER = Architecture.pick(152, 248);

    /// Only on x86-64.
    public static final int GS_BASE = 176;

    private static final int PSTATE = 264;

    /// A bit of `pstate` on arm64 that is set from the first single step on. It is no part of the program's state.
    private static final long DBG_SPSR_SS = 1L << 21;

    private static final Scratch VALUES =
            new Scratch(UserRegsStruct.SIZE + Architecture.pick(512, 528));
    private static final Scratch IOVEC = new Scratch(2 * Long.BYTES);

    private Registers() {}

    public static long get(int thread, int register) {
        transfer(PTRACE_GETREGSET, thread, NT_PRSTATUS, 0, UserRegsStruct.SIZE);
        return VALUES.getLong(register);
    }

    public static void set(int thread, int register, long value) {
        if (get(thread, register) != value) {
            VALUES.putLong(register, value);
            transfer(PTRACE_SETREGSET, thread, NT_PRSTATUS, 0, UserRegsStruct.SIZE);
        }
    }

    /// Whether it was stopped within a system call. On arm64 it is then back before the call's instruction.
    public static boolean isInCall(int thread) {
        return Architecture.CURRENT == Architecture.X86_64 && get(thread, RESTARTED_CALL) >= 0;
    }

    /// Returns the general registers, as a `struct user_regs_struct`.
    public static byte[] general(int thread) {
        transfer(PTRACE_GETREGSET, thread, NT_PRSTATUS, 0, UserRegsStruct.SIZE);
        return VALUES.bytes(UserRegsStruct.SIZE);
    }

    public static void setGeneral(int thread, byte[] registers) {
        VALUES.put(0, registers);
        transfer(PTRACE_SETREGSET, thread, NT_PRSTATUS, 0, UserRegsStruct.SIZE);
    }

    /// The general ones, and then those for floating point.
    public static byte[] all(int thread) {
        transfer(PTRACE_GETREGSET, thread, NT_PRSTATUS, 0, UserRegsStruct.SIZE);
        transfer(PTRACE_GETREGSET, thread, NT_PRFPREG, UserRegsStruct.SIZE, VALUES.size());
        if (Architecture.CURRENT == Architecture.ARM64) {
            VALUES.putLong(PSTATE, VALUES.getLong(PSTATE) & ~DBG_SPSR_SS);
        }
        return VALUES.bytes(VALUES.size());
    }

    /// Of [#all], those that say where a thread is in its program.
    public static byte[] place(byte[] all) {
        byte[] place = new byte[2 * Long.BYTES];
        System.arraycopy(all, NEXT_INSTRUCTION, place, 0, Long.BYTES);
        System.arraycopy(all, STACK_POINTER, place, Long.BYTES, Long.BYTES);
        return place;
    }

    private static void transfer(int request, int thread, int set, int from, int to) {
        IOVEC.putLong(0, VALUES.address + from).putLong(Long.BYTES, to - from);
        var _ = Linux.call(SystemCall.PTRACE, request, thread, set, IOVEC.address);
    }
}
