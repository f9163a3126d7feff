package dev.ordeal.virtual.kernel.abi;

/// The layouts of Linux's structures: the offset of each member that is used, and the size of the whole.
public final class Structs {
    private Structs() {}

    /// `struct user_regs_struct`
    public static final class UserRegsStruct {
        public static final int SIZE = Architecture.pick(216, 272);

        private UserRegsStruct() {}
    }

    /// `struct stat`
    public static final class Stat {
        public static final int ST_DEV = 0;
        public static final int ST_INO = 8;
        public static final int ST_NLINK = Architecture.pick(16, 20);
        public static final int ST_MODE = Architecture.pick(24, 16);
        public static final int ST_UID = Architecture.pick(28, 24);
        public static final int ST_SIZE = 48;
        public static final int ST_BLKSIZE = 56;
        public static final int ST_BLOCKS = 64;
        public static final int ST_ATIM = 72;
        public static final int ST_MTIM = 88;
        public static final int ST_CTIM = 104;
        public static final int SIZE = Architecture.pick(144, 128);

        private Stat() {}
    }

    /// `struct statx`
    public static final class Statx {
        public static final int STX_BLKSIZE = 4;
        public static final int STX_NLINK = 16;
        public static final int STX_UID = 20;
        public static final int STX_MODE = 28;
        public static final int STX_INO = 32;
        public static final int STX_SIZE = 40;
        public static final int STX_BLOCKS = 48;
        public static final int STX_ATIME = 64;
        public static final int STX_BTIME = 80;
        public static final int STX_CTIME = 96;
        public static final int STX_MTIME = 112;
        public static final int STX_DEV_MAJOR = 136;
        public static final int STX_DEV_MINOR = 140;
        public static final int STX_MNT_ID = 144;
        public static final int SIZE = 256;

        private Statx() {}
    }

    /// `struct statfs`
    public static final class Statfs {
        public static final int F_TYPE = 0;
        public static final int F_BSIZE = 8;
        public static final int F_BLOCKS = 16;
        public static final int F_BFREE = 24;
        public static final int F_BAVAIL = 32;
        public static final int F_FILES = 40;
        public static final int F_FFREE = 48;
        public static final int F_FSID = 56;
        public static final int F_NAMELEN = 64;
        public static final int F_FRSIZE = 72;
        public static final int SIZE = 120;

        private Statfs() {}
    }

    /// `struct dirent64`
    public static final class Dirent64 {
        public static final int D_RECLEN = 16;
        public static final int D_TYPE = 18;
        public static final int D_NAME = 19;

        private Dirent64() {}
    }

    /// `struct flock`
    public static final class Flock {
        public static final int L_TYPE = 0;
        public static final int L_WHENCE = 2;
        public static final int L_START = 8;
        public static final int L_LEN = 16;
        public static final int L_PID = 24;
        public static final int SIZE = 32;

        private Flock() {}
    }

    /// `struct open_how`
    public static final class OpenHow {
        public static final int FLAGS = 0;
        public static final int RESOLVE = 16;
        public static final int SIZE = 24;

        private OpenHow() {}
    }

    /// `struct timespec`
    public static final class Timespec {
        public static final int TV_SEC = 0;
        public static final int TV_NSEC = 8;
        public static final int SIZE = 16;

        private Timespec() {}
    }

    /// `struct timeval`
    public static final class Timeval {
        public static final int TV_USEC = 8;
        public static final int SIZE = 16;

        private Timeval() {}
    }

    /// `struct itimerspec`
    public static final class Itimerspec {
        public static final int IT_VALUE = 16;

        private Itimerspec() {}
    }

    /// `struct itimerval`
    public static final class Itimerval {
        public static final int IT_INTERVAL = 0;
        public static final int IT_VALUE = 16;

        private Itimerval() {}
    }

    /// `struct utimbuf`
    public static final class Utimbuf {
        public static final int MODTIME = 8;

        private Utimbuf() {}
    }

    /// `struct timex`
    public static final class Timex {
        public static final int MODES = 0;
        public static final int TIME = 72;
        public static final int TICK = 88;
        public static final int SIZE = 208;

        private Timex() {}
    }

    /// `struct rusage`
    public static final class Rusage {
        public static final int RU_UTIME = 0;
        public static final int SIZE = 144;

        private Rusage() {}
    }

    /// `struct sysinfo`
    public static final class Sysinfo {
        public static final int UPTIME = 0;
        public static final int TOTALRAM = 32;
        public static final int FREERAM = 40;
        public static final int PROCS = 80;
        public static final int MEM_UNIT = 104;
        public static final int SIZE = 112;

        private Sysinfo() {}
    }

    /// `struct sigevent`
    public static final class Sigevent {
        public static final int SIGEV_VALUE = 0;
        public static final int SIGEV_SIGNO = 8;
        public static final int SIGEV_NOTIFY = 12;
        public static final int SIGEV_NOTIFY_THREAD_ID = 16;
        public static final int SIZE = 64;

        private Sigevent() {}
    }

    /// `siginfo_t`
    public static final class Siginfo {
        public static final int SI_SIGNO = 0;
        public static final int SI_CODE = 8;
        public static final int SI_VALUE = 24;
        public static final int SIZE = 128;

        private Siginfo() {}
    }

    /// `struct msghdr`
    public static final class Msghdr {
        public static final int MSG_NAMELEN = 8;
        public static final int MSG_IOV = 16;
        public static final int MSG_IOVLEN = 24;
        public static final int MSG_CONTROL = 32;
        public static final int MSG_CONTROLLEN = 40;
        public static final int MSG_FLAGS = 48;

        private Msghdr() {}
    }

    /// `struct mmsghdr`
    public static final class Mmsghdr {
        public static final int MSG_LEN = 56;
        public static final int SIZE = 64;

        private Mmsghdr() {}
    }

    /// `struct cmsghdr`
    public static final class Cmsghdr {
        public static final int CMSG_LEVEL = 8;
        public static final int CMSG_TYPE = 12;
        public static final int SIZE = 16;

        private Cmsghdr() {}
    }

    /// `struct sockaddr_in`
    public static final class SockaddrIn {
        public static final int SIN_PORT = 2;
        public static final int SIN_ADDR = 4;
        public static final int SIN_ZERO = 8;
        public static final int SIZE = 16;

        private SockaddrIn() {}
    }

    /// `struct sockaddr_in6`
    public static final class SockaddrIn6 {
        public static final int SIN6_ADDR = 8;
        public static final int SIN6_SCOPE_ID = 24;
        public static final int SIZE = 28;

        private SockaddrIn6() {}
    }

    /// `struct sockaddr_un`
    public static final class SockaddrUn {
        public static final int SUN_PATH = 2;

        private SockaddrUn() {}
    }

    /// `struct tcp_info`
    public static final class TcpInfo {
        public static final int TCPI_STATE = 0;
        public static final int TCPI_RTO = 8;
        public static final int TCPI_SND_MSS = 16;
        public static final int TCPI_RCV_MSS = 20;
        public static final int TCPI_UNACKED = 24;
        public static final int TCPI_SACKED = 28;
        public static final int TCPI_PMTU = 60;
        public static final int TCPI_RTT = 68;
        public static final int TCPI_RTTVAR = 72;
        public static final int TCPI_SND_CWND = 80;
        public static final int TCPI_ADVMSS = 84;

        private TcpInfo() {}
    }

    /// `struct pollfd`
    public static final class Pollfd {
        public static final int EVENTS = 4;
        public static final int REVENTS = 6;
        public static final int SIZE = 8;

        private Pollfd() {}
    }

    /// `struct epoll_event`
    public static final class EpollEvent {
        public static final int EVENTS = 0;
        public static final int DATA = Architecture.pick(4, 8);
        public static final int SIZE = Architecture.pick(12, 16);

        private EpollEvent() {}
    }

    /// `struct inotify_event`
    public static final class InotifyEvent {
        public static final int COOKIE = 8;
        public static final int LEN = 12;
        public static final int SIZE = 16;

        private InotifyEvent() {}
    }

    /// `struct iocb`
    public static final class Iocb {
        public static final int AIO_DATA = 0;
        public static final int AIO_RW_FLAGS = 12;
        public static final int AIO_LIO_OPCODE = 16;
        public static final int AIO_FILDES = 20;
        public static final int AIO_BUF = 24;
        public static final int AIO_NBYTES = 32;
        public static final int AIO_OFFSET = 40;
        public static final int AIO_FLAGS = 56;
        public static final int AIO_RESFD = 60;
        public static final int SIZE = 64;

        private Iocb() {}
    }

    /// `struct io_event`
    public static final class IoEvent {
        public static final int SIZE = 32;

        private IoEvent() {}
    }

    /// `struct seccomp_data`
    public static final class SeccompData {
        public static final int NR = 0;
        public static final int ARCH = 4;
        public static final int INSTRUCTION_POINTER = 8;
        public static final int ARGS = 16;

        private SeccompData() {}
    }

    /// `struct seccomp_notif`
    public static final class SeccompNotif {
        public static final int ID = 0;
        public static final int PID = 8;
        public static final int DATA = 16;
        public static final int SIZE = 80;

        private SeccompNotif() {}
    }

    /// `struct seccomp_notif_resp`
    public static final class SeccompNotifResp {
        public static final int ID = 0;
        public static final int VAL = 8;
        public static final int ERROR = 16;
        public static final int FLAGS = 20;
        public static final int SIZE = 24;

        private SeccompNotifResp() {}
    }

    /// `struct seccomp_notif_addfd`
    public static final class SeccompNotifAddfd {
        public static final int ID = 0;
        public static final int FLAGS = 8;
        public static final int SRCFD = 12;
        public static final int NEWFD = 16;
        public static final int NEWFD_FLAGS = 20;
        public static final int SIZE = 24;

        private SeccompNotifAddfd() {}
    }

    /// `Elf64_Ehdr`
    public static final class Elf64Ehdr {
        public static final int E_SHOFF = 40;
        public static final int E_SHENTSIZE = 58;
        public static final int E_SHNUM = 60;
        public static final int E_SHSTRNDX = 62;
        public static final int SIZE = 64;

        private Elf64Ehdr() {}
    }

    /// `Elf64_Phdr`
    public static final class Elf64Phdr {
        public static final int P_FLAGS = 4;
        public static final int P_VADDR = 16;
        public static final int P_MEMSZ = 40;
        public static final int SIZE = 56;

        private Elf64Phdr() {}
    }

    /// `Elf64_Shdr`
    public static final class Elf64Shdr {
        public static final int SH_TYPE = 4;
        public static final int SH_FLAGS = 8;
        public static final int SH_ADDR = 16;
        public static final int SH_OFFSET = 24;
        public static final int SH_SIZE = 32;
        public static final int SH_LINK = 40;
        public static final int SIZE = 64;

        private Elf64Shdr() {}
    }

    /// `Elf64_Rela`
    public static final class Elf64Rela {
        public static final int R_INFO = 8;
        public static final int R_ADDEND = 16;
        public static final int SIZE = 24;

        private Elf64Rela() {}
    }

    /// `Elf64_Sym`
    public static final class Elf64Sym {
        public static final int ST_INFO = 4;
        public static final int ST_VALUE = 8;
        public static final int ST_SIZE = 16;
        public static final int SIZE = 24;

        private Elf64Sym() {}
    }
}
