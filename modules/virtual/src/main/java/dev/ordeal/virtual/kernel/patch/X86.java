package dev.ordeal.virtual.kernel.patch;

import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import dev.ordeal.virtual.kernel.host.Registers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// The machine code of x86-64.
final class X86 implements InstructionSet {
    // In clock-x86_64.S
    private static final int GET_TIME = 0;
    private static final int GET_TIME_OF_DAY = 80;
    private static final int TIME = 144;

    private static final byte PUSHF = (byte) 0x9c;

    /// `return -ENOSYS;`, so that the program makes the system call.
    private static final byte[] RETURN_ENOSYS = {
        0x48, (byte) 0xc7, (byte) 0xc0, (byte) 0xda, -1, -1, -1, (byte) 0xc3
    };

    /// Programs ask `cpuid` themselves; see [Rdrand].
    @Override
    public void hideFeatures(Tracee tracee) {}

    /// Threads and child processes inherit the register.
    @Override
    public void showCounter(Tracee tracee, long address) {
        Registers.set(tracee.hostTid(), Registers.GS_BASE, address);
    }

    @Override
    public void patch(Tracee tracee, MemoryMap.Region region) {
        Code code = Code.of(tracee, region);
        boolean hasCounter = Registers.get(tracee.hostTid(), Registers.GS_BASE) != 0;
        code.readings().forEach(each -> each.replace(tracee, region.from(), hasCounter));
        code.masks().forEach(at -> tracee.write(region.from() + at, (byte) 0));
    }

    @Override
    public void replace(Tracee tracee, String name, long at, long code) {
        switch (name) {
            case "__vdso_clock_gettime" -> jump(tracee, at, code + GET_TIME);
            case "__vdso_gettimeofday" -> jump(tracee, at, code + GET_TIME_OF_DAY);
            case "__vdso_time" -> jump(tracee, at, code + TIME);
            case "__vdso_getrandom" -> tracee.write(at, RETURN_ENOSYS);
            case "__vdso_getcpu" -> call(tracee, at, SystemCall.GETCPU.number);
            case "__vdso_clock_getres" -> call(tracee, at, SystemCall.CLOCK_GETRES.number);
            default -> {}
        }
    }

    /// `mov eax, NUMBER; syscall; ret`
    private static void call(Tracee tracee, long at, int number) {
        tracee.write(
                at,
                (byte) 0xb8,
                (byte) number,
                (byte) (number >> 8),
                (byte) 0,
                (byte) 0,
                (byte) 0x0f,
                (byte) 0x05,
                (byte) 0xc3);
    }

    static void jump(Tracee tracee, long from, long to) {
        ByteBuffer jmp = ByteBuffer.allocate(5).order(ByteOrder.LITTLE_ENDIAN);
        tracee.write(from, jmp.put((byte) 0xe9).putInt((int) (to - from - 5)).array());
    }

    @Override
    public boolean hasPause(byte[] code) {
        for (int at = 1; at < code.length; at++) {
            if (code[at - 1] == (byte) 0xf3 && code[at] == (byte) 0x90) {
                return true;
            }
        }
        return false;
    }

    /// `pushf` would keep the flag of being stepped.
    @Override
    public boolean canStep(Memory memory, long address) {
        byte[] code = memory.bytes(address, 2);
        boolean isSyscall = code[0] == 0x0f && code[1] == 0x05;
        return !isSyscall && code[0] != PUSHF && code[1] != PUSHF;
    }
}
