package dev.ordeal.virtual.kernel.abi;

/// Operations of prctl(2).
public final class Prctl {
    public static final int PR_GET_DUMPABLE = 3;
    public static final int PR_SET_DUMPABLE = 4;
    public static final int PR_SET_KEEPCAPS = 8;
    public static final int PR_SET_NAME = 15;

    private Prctl() {}
}
