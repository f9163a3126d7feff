package dev.ordeal.virtual.kernel.abi;

/// Options of wait(2).
public final class Wait {
    public static final int WNOHANG = 1;
    public static final int __WALL = 0x40000000;

    public static final int P_ALL = 0;
    public static final int P_PID = 1;
    public static final int P_PGID = 2;

    private Wait() {}
}
