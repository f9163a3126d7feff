package dev.ordeal.virtual.kernel.abi;

/// Requests and options of ptrace(2).
public final class PtraceRequest {
    public static final int NT_PRSTATUS = 1;
    public static final int NT_PRFPREG = 2;

    public static final int PTRACE_PEEKTEXT = 1;
    public static final int PTRACE_POKETEXT = 4;
    public static final int PTRACE_SINGLESTEP = 9;
    public static final int PTRACE_ATTACH = 16;
    public static final int PTRACE_DETACH = 17;
    public static final int PTRACE_GETEVENTMSG = 0x4201;
    public static final int PTRACE_GETREGSET = 0x4204;
    public static final int PTRACE_SETREGSET = 0x4205;
    public static final int PTRACE_SEIZE = 0x4206;
    public static final int PTRACE_INTERRUPT = 0x4207;

    public static final int PTRACE_O_TRACEFORK = 2;
    public static final int PTRACE_O_TRACEVFORK = 4;
    public static final int PTRACE_O_TRACECLONE = 8;
    public static final int PTRACE_O_TRACEEXEC = 16;

    private PtraceRequest() {}
}
