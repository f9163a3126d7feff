package dev.ordeal.virtual.kernel;

/// Memory of the supervisor that each program maps before its first instruction. One serves all, because one thread runs at a time. Its
/// first page has the [SharedClock], and the rest the code and data of a [Batch].
final class SharedMemory {
    static final int PAGE = 4096;
    static final int SIZE = 64 << 10;

    /// Where `batch.c` begins in place of a system call.
    static final int BATCH_ENTRY = PAGE;

    static final int FILE = Linux.memfd(new byte[SIZE]);
    static final Scratch BYTES = Linux.map(FILE, SIZE);

    private SharedMemory() {}
}
