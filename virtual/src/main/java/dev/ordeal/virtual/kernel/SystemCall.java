package dev.ordeal.virtual.kernel;

import java.util.BitSet;
import java.util.List;

/// The numbers of Linux' system calls on x86-64, and their names for messages.
final class SystemCall {
    static final int READ = 0;
    static final int WRITE = 1;
    static final int OPEN = 2;
    static final int CLOSE = 3;
    static final int STAT = 4;
    static final int FSTAT = 5;
    static final int LSTAT = 6;
    static final int POLL = 7;
    static final int LSEEK = 8;
    static final int MMAP = 9;
    static final int MPROTECT = 10;
    static final int RT_SIGACTION = 13;
    static final int IOCTL = 16;
    static final int PREAD64 = 17;
    static final int PWRITE64 = 18;
    static final int READV = 19;
    static final int WRITEV = 20;
    static final int ACCESS = 21;
    static final int PIPE = 22;
    static final int SELECT = 23;
    static final int SCHED_YIELD = 24;
    static final int MREMAP = 25;
    static final int MSYNC = 26;
    static final int DUP = 32;
    static final int DUP2 = 33;
    static final int PAUSE = 34;
    static final int NANOSLEEP = 35;
    static final int GETITIMER = 36;
    static final int ALARM = 37;
    static final int SETITIMER = 38;
    static final int GETPID = 39;
    static final int SENDFILE = 40;
    static final int SOCKET = 41;
    static final int CONNECT = 42;
    static final int ACCEPT = 43;
    static final int SENDTO = 44;
    static final int RECVFROM = 45;
    static final int SENDMSG = 46;
    static final int RECVMSG = 47;
    static final int SHUTDOWN = 48;
    static final int BIND = 49;
    static final int LISTEN = 50;
    static final int GETSOCKNAME = 51;
    static final int GETPEERNAME = 52;
    static final int SOCKETPAIR = 53;
    static final int SETSOCKOPT = 54;
    static final int GETSOCKOPT = 55;
    static final int CLONE = 56;
    static final int FORK = 57;
    static final int VFORK = 58;
    static final int EXECVE = 59;
    static final int EXIT = 60;
    static final int WAIT4 = 61;
    static final int KILL = 62;
    static final int UNAME = 63;
    static final int FCNTL = 72;
    static final int FLOCK = 73;
    static final int FSYNC = 74;
    static final int FDATASYNC = 75;
    static final int TRUNCATE = 76;
    static final int FTRUNCATE = 77;
    static final int CHDIR = 80;
    static final int FCHDIR = 81;
    static final int RENAME = 82;
    static final int MKDIR = 83;
    static final int RMDIR = 84;
    static final int CREAT = 85;
    static final int LINK = 86;
    static final int UNLINK = 87;
    static final int SYMLINK = 88;
    static final int READLINK = 89;
    static final int CHMOD = 90;
    static final int FCHMOD = 91;
    static final int CHOWN = 92;
    static final int FCHOWN = 93;
    static final int LCHOWN = 94;
    static final int UMASK = 95;
    static final int GETTIMEOFDAY = 96;
    static final int GETRUSAGE = 98;
    static final int SYSINFO = 99;
    static final int TIMES = 100;
    static final int PTRACE = 101;
    static final int GETUID = 102;
    static final int RT_SIGPENDING = 127;
    static final int RT_SIGTIMEDWAIT = 128;
    static final int RT_SIGQUEUEINFO = 129;
    static final int RT_SIGSUSPEND = 130;
    static final int UTIME = 132;
    static final int MKNOD = 133;
    static final int STATFS = 137;
    static final int FSTATFS = 138;
    static final int PRCTL = 157;
    static final int ADJTIMEX = 159;
    static final int SYNC = 162;
    static final int SETTIMEOFDAY = 164;
    static final int MOUNT = 165;
    static final int REBOOT = 169;
    static final int TKILL = 200;
    static final int TIME = 201;
    static final int FUTEX = 202;
    static final int SCHED_SETAFFINITY = 203;
    static final int SCHED_GETAFFINITY = 204;
    static final int IO_SETUP = 206;
    static final int EPOLL_CREATE = 213;
    static final int GETDENTS64 = 217;
    static final int SET_TID_ADDRESS = 218;
    static final int TIMER_CREATE = 222;
    static final int TIMER_SETTIME = 223;
    static final int TIMER_GETTIME = 224;
    static final int TIMER_GETOVERRUN = 225;
    static final int TIMER_DELETE = 226;
    static final int CLOCK_SETTIME = 227;
    static final int CLOCK_GETTIME = 228;
    static final int CLOCK_GETRES = 229;
    static final int CLOCK_NANOSLEEP = 230;
    static final int EXIT_GROUP = 231;
    static final int EPOLL_WAIT = 232;
    static final int EPOLL_CTL = 233;
    static final int TGKILL = 234;
    static final int UTIMES = 235;
    static final int WAITID = 247;
    static final int INOTIFY_INIT = 253;
    static final int OPENAT = 257;
    static final int MKDIRAT = 258;
    static final int MKNODAT = 259;
    static final int FUTIMESAT = 261;
    static final int NEWFSTATAT = 262;
    static final int UNLINKAT = 263;
    static final int RENAMEAT = 264;
    static final int LINKAT = 265;
    static final int SYMLINKAT = 266;
    static final int READLINKAT = 267;
    static final int PSELECT6 = 270;
    static final int PPOLL = 271;
    static final int UNSHARE = 272;
    static final int SPLICE = 275;
    static final int TEE = 276;
    static final int SYNC_FILE_RANGE = 277;
    static final int UTIMENSAT = 280;
    static final int EPOLL_PWAIT = 281;
    static final int SIGNALFD = 282;
    static final int TIMERFD_CREATE = 283;
    static final int EVENTFD = 284;
    static final int FALLOCATE = 285;
    static final int TIMERFD_SETTIME = 286;
    static final int TIMERFD_GETTIME = 287;
    static final int ACCEPT4 = 288;
    static final int SIGNALFD4 = 289;
    static final int EVENTFD2 = 290;
    static final int EPOLL_CREATE1 = 291;
    static final int DUP3 = 292;
    static final int PIPE2 = 293;
    static final int INOTIFY_INIT1 = 294;
    static final int PREADV = 295;
    static final int PWRITEV = 296;
    static final int RT_TGSIGQUEUEINFO = 297;
    static final int RECVMMSG = 299;
    static final int SYNCFS = 306;
    static final int PRLIMIT64 = 302;
    static final int SENDMMSG = 307;
    static final int SETNS = 308;
    static final int GETCPU = 309;
    static final int PROCESS_VM_READV = 310;
    static final int PROCESS_VM_WRITEV = 311;
    static final int RENAMEAT2 = 316;
    static final int GETRANDOM = 318;
    static final int MEMFD_CREATE = 319;
    static final int EXECVEAT = 322;
    static final int COPY_FILE_RANGE = 326;
    static final int PREADV2 = 327;
    static final int PWRITEV2 = 328;
    static final int PKEY_MPROTECT = 329;
    static final int STATX = 332;
    static final int PIDFD_SEND_SIGNAL = 424;
    static final int IO_URING_SETUP = 425;
    static final int IO_URING_ENTER = 426;
    static final int IO_URING_REGISTER = 427;
    static final int PIDFD_OPEN = 434;
    static final int CLONE3 = 435;
    static final int CLOSE_RANGE = 436;
    static final int OPENAT2 = 437;
    static final int PIDFD_GETFD = 438;
    static final int EPOLL_PWAIT2 = 441;

    private static final String[] FIRST =
            """
            read write open close stat fstat lstat poll lseek mmap mprotect munmap brk rt_sigaction rt_sigprocmask rt_sigreturn
            ioctl pread64 pwrite64 readv writev access pipe select sched_yield mremap msync mincore madvise shmget shmat shmctl dup
            dup2 pause nanosleep getitimer alarm setitimer getpid sendfile socket connect accept sendto recvfrom sendmsg recvmsg
            shutdown bind listen getsockname getpeername socketpair setsockopt getsockopt clone fork vfork execve exit wait4 kill
            uname semget semop semctl shmdt msgget msgsnd msgrcv msgctl fcntl flock fsync fdatasync truncate ftruncate getdents
            getcwd chdir fchdir rename mkdir rmdir creat link unlink symlink readlink chmod fchmod chown fchown lchown umask
            gettimeofday getrlimit getrusage sysinfo times ptrace getuid syslog getgid setuid setgid geteuid getegid setpgid getppid
            getpgrp setsid setreuid setregid getgroups setgroups setresuid getresuid setresgid getresgid getpgid setfsuid setfsgid
            getsid capget capset rt_sigpending rt_sigtimedwait rt_sigqueueinfo rt_sigsuspend sigaltstack utime mknod uselib
            personality ustat statfs fstatfs sysfs getpriority setpriority sched_setparam sched_getparam sched_setscheduler
            sched_getscheduler sched_get_priority_max sched_get_priority_min sched_rr_get_interval mlock munlock mlockall munlockall
            vhangup modify_ldt pivot_root _sysctl prctl arch_prctl adjtimex setrlimit chroot sync acct settimeofday mount umount2
            swapon swapoff reboot sethostname setdomainname iopl ioperm create_module init_module delete_module get_kernel_syms
            query_module quotactl nfsservctl getpmsg putpmsg afs_syscall tuxcall security gettid readahead setxattr lsetxattr
            fsetxattr getxattr lgetxattr fgetxattr listxattr llistxattr flistxattr removexattr lremovexattr fremovexattr tkill time
            futex sched_setaffinity sched_getaffinity set_thread_area io_setup io_destroy io_getevents io_submit io_cancel
            get_thread_area lookup_dcookie epoll_create epoll_ctl_old epoll_wait_old remap_file_pages getdents64 set_tid_address
            restart_syscall semtimedop fadvise64 timer_create timer_settime timer_gettime timer_getoverrun timer_delete
            clock_settime clock_gettime clock_getres clock_nanosleep exit_group epoll_wait epoll_ctl tgkill utimes vserver mbind
            set_mempolicy get_mempolicy mq_open mq_unlink mq_timedsend mq_timedreceive mq_notify mq_getsetattr kexec_load waitid
            add_key request_key keyctl ioprio_set ioprio_get inotify_init inotify_add_watch inotify_rm_watch migrate_pages openat
            mkdirat mknodat fchownat futimesat newfstatat unlinkat renameat linkat symlinkat readlinkat fchmodat faccessat pselect6
            ppoll unshare set_robust_list get_robust_list splice tee sync_file_range vmsplice move_pages utimensat epoll_pwait
            signalfd timerfd_create eventfd fallocate timerfd_settime timerfd_gettime accept4 signalfd4 eventfd2 epoll_create1 dup3
            pipe2 inotify_init1 preadv pwritev rt_tgsigqueueinfo perf_event_open recvmmsg fanotify_init fanotify_mark prlimit64
            name_to_handle_at open_by_handle_at clock_adjtime syncfs sendmmsg setns getcpu process_vm_readv process_vm_writev kcmp
            finit_module sched_setattr sched_getattr renameat2 seccomp getrandom memfd_create kexec_file_load bpf execveat
            userfaultfd membarrier mlock2 copy_file_range preadv2 pwritev2 pkey_mprotect pkey_alloc pkey_free statx io_pgetevents
            rseq
            """
                    .split("\\s+", -1);

    /// Since number 424 all processors have the same.
    private static final String[] COMMON =
            """
            pidfd_send_signal io_uring_setup io_uring_enter io_uring_register open_tree move_mount fsopen fsconfig fsmount fspick
            pidfd_open clone3 close_range openat2 pidfd_getfd faccessat2 process_madvise epoll_pwait2 mount_setattr quotactl_fd
            landlock_create_ruleset landlock_add_rule landlock_restrict_self memfd_secret process_mrelease futex_waitv
            set_mempolicy_home_node
            """
                    .split("\\s+", -1);

    private SystemCall() {}

    static String name(int number) {
        if (number >= 0 && number < FIRST.length - 1) {
            return FIRST[number];
        }
        int common = number - 424;
        return common >= 0 && common < COMMON.length - 1 ? COMMON[common] : "system call " + number;
    }

    static BitSet numbers(String names) {
        BitSet numbers = new BitSet();
        List<String> wanted = List.of(names.strip().split("\\s+", -1));
        for (int number = 0; number < 451; number++) {
            if (wanted.contains(name(number))) {
                numbers.set(number);
            }
        }
        return numbers;
    }
}
