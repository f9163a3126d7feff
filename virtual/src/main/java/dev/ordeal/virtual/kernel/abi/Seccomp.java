package dev.ordeal.virtual.kernel.abi;

/// Filters and their notifications; see seccomp(2) and seccomp_unotify(2).
public final class Seccomp {
    public static final int SECCOMP_ADDFD_FLAG_SETFD = 0x1;

    public static final long SECCOMP_IOCTL_NOTIF_ID_VALID = 0x40082102L;
    public static final long SECCOMP_IOCTL_NOTIF_SET_FLAGS = 0x40082104L;
    public static final long SECCOMP_IOCTL_NOTIF_ADDFD = 0x40182103L;
    public static final long SECCOMP_IOCTL_NOTIF_SEND = 0xc0182101L;
    public static final long SECCOMP_IOCTL_NOTIF_RECV = 0xc0502100L;

    public static final int SECCOMP_USER_NOTIF_FD_SYNC_WAKE_UP = 0x1;
    public static final int SECCOMP_USER_NOTIF_FLAG_CONTINUE = 0x1;

    private Seccomp() {}
}
