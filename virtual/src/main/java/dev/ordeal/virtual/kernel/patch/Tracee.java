package dev.ordeal.virtual.kernel.patch;

import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Ptrace;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// A process of which ptrace holds one thread. Only then can its code be written over: newer kernels allow nobody else to.
public record Tracee(int hostPid, int hostTid) {
    Memory memory() {
        return new Memory(hostPid);
    }

    void write(long at, byte... bytes) {
        Ptrace.poke(hostTid, at, bytes);
    }

    void jump(long from, long to) {
        ByteBuffer jmp = ByteBuffer.allocate(5).order(ByteOrder.LITTLE_ENDIAN);
        write(from, jmp.put((byte) 0xe9).putInt((int) (to - from - 5)).array());
    }
}
