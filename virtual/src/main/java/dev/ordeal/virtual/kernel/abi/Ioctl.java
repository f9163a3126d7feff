package dev.ordeal.virtual.kernel.abi;

/// Requests of ioctl(2).
public final class Ioctl {
    public static final int TIOCOUTQ = 0x5411;
    public static final int FIONREAD = 0x541b;
    public static final int FIONBIO = 0x5421;
    public static final int FIONCLEX = 0x5450;
    public static final int FIOCLEX = 0x5451;

    private Ioctl() {}
}
