package dev.ordeal.virtual.kernel.abi;

/// What getrlimit(2) and getrusage(2) are asked about.
public final class Resource {
    public static final int RLIMIT_NOFILE = 7;

    public static final int RUSAGE_THREAD = 1;
    public static final int RUSAGE_CHILDREN = -1;

    private Resource() {}
}
