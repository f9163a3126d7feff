package dev.ordeal.virtual.kernel;

/// What all calls share that open something.
final class Open {
    /// In place of the descriptor of a folder: the one in which the process is.
    static final int HERE = -100;

    static final int NONBLOCKING = 0x800;
    static final int CLOSES_ON_EXEC = 0x8_0000;
    static final int PATH_ONLY = 0x20_0000;

    private Open() {}
}
