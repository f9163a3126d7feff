package dev.ordeal.virtual.kernel.abi;

/// Filters and their notifications; see seccomp(2) and seccomp_unotify(2).
public final class Seccomp {
    public static final int AUDIT_ARCH_X86_64 = 0xc000003e;
    public static final int AUDIT_ARCH_AARCH64 = 0xc00000b7;

    public static final int BPF_K = 0;
    public static final int BPF_LD = 0;
    public static final int BPF_W = 0;
    public static final int BPF_JMP = 0x5;
    public static final int BPF_RET = 0x6;
    public static final int BPF_JEQ = 0x10;
    public static final int BPF_ABS = 0x20;
    public static final int BPF_JSET = 0x40;

    public static final int SECCOMP_ADDFD_FLAG_SETFD = 0x1;

    public static final long SECCOMP_IOCTL_NOTIF_ID_VALID = 0x40082102L;
    public static final long SECCOMP_IOCTL_NOTIF_SET_FLAGS = 0x40082104L;
    public static final long SECCOMP_IOCTL_NOTIF_ADDFD = 0x40182103L;
    public static final long SECCOMP_IOCTL_NOTIF_SEND = 0xc0182101L;
    public static final long SECCOMP_IOCTL_NOTIF_RECV = 0xc0502100L;

    public static final int SECCOMP_RET_ERRNO = 0x50000;
    public static final int SECCOMP_RET_USER_NOTIF = 0x7fc00000;
    public static final int SECCOMP_RET_ALLOW = 0x7fff0000;

    public static final int SECCOMP_USER_NOTIF_FD_SYNC_WAKE_UP = 0x1;
    public static final int SECCOMP_USER_NOTIF_FLAG_CONTINUE = 0x1;

    private Seccomp() {}
}
