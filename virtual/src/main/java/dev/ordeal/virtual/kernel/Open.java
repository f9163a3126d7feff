package dev.ordeal.virtual.kernel;

/// What all calls share that open something.
final class Open {
    /// In place of the descriptor of a folder: the one in which the process is.
    static final int HERE = -100;

    /// Beside such a descriptor: a link stands for itself.
    static final int OF_LINK = 0x100;

    static final int READS = 0;
    static final int WRITES = 1;
    static final int READS_AND_WRITES = 2;
    static final int NONBLOCKING = 0x800;
    static final int CLOSES_ON_EXEC = 0x8_0000;
    static final int PATH_ONLY = 0x20_0000;

    private Open() {}
}
