package dev.ordeal.virtual.kernel.abi;

/// Signals, and how they are sent; see signal(7).
public final class Signal {
    public static final int SIGTRAP = 5;
    public static final int SIGKILL = 9;
    public static final int SIGPIPE = 13;
    public static final int SIGALRM = 14;
    public static final int SIGCHLD = 17;
    public static final int SIGCONT = 18;
    public static final int SIGSTOP = 19;
    public static final int SIGTSTP = 20;
    public static final int SIGTTIN = 21;
    public static final int SIGTTOU = 22;
    public static final int SIGURG = 23;
    public static final int SIGVTALRM = 26;
    public static final int SIGPROF = 27;
    public static final int SIGWINCH = 28;

    public static final int SIGEV_NONE = 1;
    public static final int SIGEV_THREAD_ID = 4;

    public static final int SIG_IGN = 1;

    public static final int SI_TIMER = -2;

    private Signal() {}
}
