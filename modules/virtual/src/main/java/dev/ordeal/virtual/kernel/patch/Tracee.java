package dev.ordeal.virtual.kernel.patch;

import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Ptrace;
import dev.ordeal.virtual.kernel.host.Registers;

/// A process of which ptrace holds one thread. Only then can its code be written over: newer kernels allow nobody else to.
public record Tracee(int hostPid, int hostTid) {
    Memory memory() {
        return new Memory(hostPid);
    }

    void write(long at, byte... bytes) {
        Ptrace.poke(hostTid, at, bytes);
    }

    /// Where a program that has not begun has its auxiliary vector: on its stack, behind the addresses of its arguments and its environment.
    public long auxvAddress() {
        long stack = Registers.get(hostTid, Registers.STACK_POINTER);
        long at = stack + Long.BYTES * (memory().i64(stack) + 2);
        while (memory().i64(at) != 0) {
            at += Long.BYTES;
        }
        return at + Long.BYTES;
    }
}
