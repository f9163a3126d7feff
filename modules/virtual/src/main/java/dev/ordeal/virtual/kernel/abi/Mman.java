package dev.ordeal.virtual.kernel.abi;

/// Flags of mmap(2) and msync(2).
public final class Mman {
    public static final int MAP_SHARED = 0x1;
    public static final int MAP_ANONYMOUS = 0x20;

    public static final int MS_SYNC = 0x4;

    public static final int PROT_READ = 0x1;
    public static final int PROT_WRITE = 0x2;
    public static final int PROT_EXEC = 0x4;

    private Mman() {}
}
