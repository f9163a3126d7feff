package dev.ordeal.virtual.kernel.host;

/// Memory of the supervisor that each program maps before its first instruction. One serves all, because one thread runs at a time. Its
/// first page has the `SharedClock`, and the rest the code and data of a `Batch`.
public final class SharedMemory {
    public static final int PAGE = 4096;
    public static final int SIZE = 64 << 10;

    /// Where the clock has the cycle counter.
    public static final int CYCLES = 24;

    /// Where `batch.c` begins in place of a system call.
    public static final int BATCH_ENTRY = PAGE;

    public static final int FILE = Linux.memfd(new byte[SIZE]);
    public static final Scratch BYTES = Linux.map(FILE, SIZE);

    private SharedMemory() {}
}
