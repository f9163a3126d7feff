package dev.ordeal.virtual.kernel.abi;

/// Flags of clone(2).
public final class Clone {
    public static final int CLONE_VM = 0x100;
    public static final int CLONE_FILES = 0x400;
    public static final int CLONE_VFORK = 0x4000;
    public static final int CLONE_THREAD = 0x10000;
    public static final int CLONE_CHILD_CLEARTID = 0x200000;
    public static final int CLONE_UNTRACED = 0x800000;

    private Clone() {}
}
