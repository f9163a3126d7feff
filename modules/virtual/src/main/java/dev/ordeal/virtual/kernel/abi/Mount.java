package dev.ordeal.virtual.kernel.abi;

/// Flags of mount(2), and types of file systems.
public final class Mount {
    public static final int EXT4_SUPER_MAGIC = 0xef53;
    public static final int TMPFS_MAGIC = 0x01021994;

    public static final int MS_REMOUNT = 0x20;

    private Mount() {}
}
