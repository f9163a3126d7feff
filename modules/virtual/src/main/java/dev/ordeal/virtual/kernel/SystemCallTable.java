package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOSYS;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;

import dev.ordeal.virtual.kernel.Row.Cost;
import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.files.AioCalls;
import dev.ordeal.virtual.kernel.files.CopyCalls;
import dev.ordeal.virtual.kernel.files.FdCalls;
import dev.ordeal.virtual.kernel.files.IoCalls;
import dev.ordeal.virtual.kernel.files.MemoryCalls;
import dev.ordeal.virtual.kernel.files.NameCalls;
import dev.ordeal.virtual.kernel.files.OpenCalls;
import dev.ordeal.virtual.kernel.files.OwnerCalls;
import dev.ordeal.virtual.kernel.files.PollCalls;
import dev.ordeal.virtual.kernel.files.SizeCalls;
import dev.ordeal.virtual.kernel.files.StatCalls;
import dev.ordeal.virtual.kernel.files.StatusCalls;
import dev.ordeal.virtual.kernel.files.SyncCalls;
import dev.ordeal.virtual.kernel.files.UtimeCalls;
import dev.ordeal.virtual.kernel.process.CredentialCalls;
import dev.ordeal.virtual.kernel.process.Futexes;
import dev.ordeal.virtual.kernel.process.LimitCalls;
import dev.ordeal.virtual.kernel.process.ProcessCalls;
import dev.ordeal.virtual.kernel.process.SignalCalls;
import dev.ordeal.virtual.kernel.process.Tracers;
import dev.ordeal.virtual.kernel.sockets.MessageCalls;
import dev.ordeal.virtual.kernel.sockets.SocketCalls;
import dev.ordeal.virtual.kernel.time.ClockCalls;
import dev.ordeal.virtual.kernel.time.TimerCalls;

/// What happens to each system call of a program. The handler of a simulated call is the method with the call's name in the class of its
/// row. The [SeccompFilter] and `docs/reference/system-calls.md` are made from this table.
final class SystemCallTable {
    private SystemCallTable() {}

    // spotless:off
    static Row row(SystemCall call) {
        return switch (call) {
            case ACCEPT -> simulated(SocketCalls.class);
            case ACCEPT4 -> simulated(SocketCalls.class);
            case ACCESS -> notIntercepted();
            case ACCT -> refused(ENOSYS);
            case ADD_KEY -> refused(ENOSYS);
            case ADJTIMEX -> simulated(ClockCalls.class).note("only reads");
            case ALARM -> simulated(TimerCalls.class);
            case ARCH_PRCTL -> notIntercepted();
            case BIND -> simulated(SocketCalls.class);
            case BPF -> refused(ENOSYS);
            case BRK -> notIntercepted();
            case CACHESTAT -> refused(ENOSYS);
            case CAPGET -> notIntercepted();
            case CAPSET -> passed();
            case CHDIR -> notIntercepted();
            case CHMOD -> simulated(StatusCalls.class);
            case CHOWN -> simulated(StatusCalls.class).pretendedBy(OwnerCalls.class);
            case CHROOT -> passed();
            case CLOCK_ADJTIME -> simulated(ClockCalls.class).note("only reads");
            case CLOCK_GETRES -> simulated(ClockCalls.class);
            case CLOCK_GETTIME -> simulated(ClockCalls.class);
            case CLOCK_NANOSLEEP -> simulated(ClockCalls.class).note("sleeps at least 1 ms");
            case CLOCK_SETTIME ->
                    refusedQuietly(EPERM).note("only the fault `clock` sets the clock");
            case CLONE -> simulated(ProcessCalls.class);
            case CLONE3 -> refusedQuietly(ENOSYS).note("C libraries fall back to `clone`");
            case CLOSE -> simulated(FdCalls.class);
            case CLOSE_RANGE -> simulated(FdCalls.class);
            case CONNECT -> simulated(SocketCalls.class);
            case COPY_FILE_RANGE -> simulated(CopyCalls.class);
            case CREAT -> simulated(OpenCalls.class);
            case DELETE_MODULE -> refused(ENOSYS);
            case DUP -> simulated(FdCalls.class);
            case DUP2 -> simulated(FdCalls.class);
            case DUP3 -> simulated(FdCalls.class);
            case EPOLL_CREATE -> simulated(PollCalls.class);
            case EPOLL_CREATE1 -> simulated(PollCalls.class);
            case EPOLL_CTL -> simulated(PollCalls.class);
            case EPOLL_PWAIT -> simulated(PollCalls.class);
            case EPOLL_PWAIT2 -> simulated(PollCalls.class);
            case EPOLL_WAIT -> simulated(PollCalls.class);
            case EVENTFD -> simulated(FdCalls.class);
            case EVENTFD2 -> simulated(FdCalls.class);
            case EXECVE -> simulated(ProcessCalls.class);
            case EXECVEAT -> simulated(ProcessCalls.class);
            case EXIT -> simulated(ProcessCalls.class);
            case EXIT_GROUP -> simulated(ProcessCalls.class);
            case FACCESSAT -> notIntercepted();
            case FACCESSAT2 -> notIntercepted();
            case FADVISE64 -> notIntercepted();
            case FALLOCATE ->
                    simulated(SizeCalls.class, Cost.DISK)
                            .note(
                                    "no `FALLOC_FL_COLLAPSE_RANGE`, `INSERT_RANGE` or `UNSHARE_RANGE`");
            case FANOTIFY_INIT -> refused(ENOSYS);
            case FANOTIFY_MARK -> refused(ENOSYS);
            case FCHDIR -> notIntercepted();
            case FCHMOD -> simulated(StatusCalls.class);
            case FCHMODAT -> simulated(StatusCalls.class);
            case FCHMODAT2 ->
                    refusedQuietly(ENOSYS).note("Linux 5.19 lacks it; C libraries fall back");
            case FCHOWN -> simulated(StatusCalls.class).pretendedBy(OwnerCalls.class);
            case FCHOWNAT -> simulated(StatusCalls.class).pretendedBy(OwnerCalls.class);
            case FCNTL -> simulated(FdCalls.class);
            case FDATASYNC -> simulated(SyncCalls.class, Cost.DISK);
            case FGETXATTR -> notIntercepted();
            case FINIT_MODULE -> refused(ENOSYS);
            case FLISTXATTR -> notIntercepted();
            case FLOCK -> simulated(FdCalls.class);
            case FORK -> simulated(ProcessCalls.class);
            case FREMOVEXATTR -> simulated(StatusCalls.class);
            case FSCONFIG -> refused(ENOSYS);
            case FSETXATTR -> simulated(StatusCalls.class);
            case FSMOUNT -> refused(ENOSYS);
            case FSOPEN -> refused(ENOSYS);
            case FSPICK -> refused(ENOSYS);
            case FSTAT -> simulated(StatCalls.class);
            case FSTATFS -> simulated(StatCalls.class, Cost.DISK).note("ext4 of 64 GiB");
            case FSYNC -> simulated(SyncCalls.class, Cost.DISK);
            case FTRUNCATE -> simulated(SizeCalls.class, Cost.DISK);
            case FUTEX ->
                    simulated(Futexes.class)
                            .note("no `FUTEX_WAIT_REQUEUE_PI` or `FUTEX_CMP_REQUEUE_PI`");
            case FUTEX_REQUEUE -> refused(ENOSYS);
            case FUTEX_WAIT -> refused(ENOSYS);
            case FUTEX_WAITV -> refused(ENOSYS);
            case FUTEX_WAKE -> refused(ENOSYS);
            case FUTIMESAT -> simulated(UtimeCalls.class, Cost.DISK);
            case GET_MEMPOLICY -> notIntercepted();
            case GET_ROBUST_LIST -> passed();
            case GETCPU -> simulated(MachineCalls.class);
            case GETCWD -> notIntercepted();
            case GETDENTS -> passed();
            case GETDENTS64 -> simulated(StatCalls.class).note("sorted by name");
            case GETEGID -> notIntercepted().pretendedBy(CredentialCalls.class);
            case GETEUID -> notIntercepted().pretendedBy(CredentialCalls.class);
            case GETGID -> notIntercepted().pretendedBy(CredentialCalls.class);
            case GETGROUPS -> notIntercepted().pretendedBy(CredentialCalls.class);
            case GETITIMER -> simulated(TimerCalls.class);
            case GETPEERNAME -> simulated(SocketCalls.class);
            case GETPGID -> notIntercepted();
            case GETPGRP -> notIntercepted();
            case GETPID -> notIntercepted();
            case GETPPID -> notIntercepted();
            case GETPRIORITY -> notIntercepted();
            case GETRANDOM -> simulated(MachineCalls.class).note("drawn from the seed");
            case GETRESGID -> notIntercepted().pretendedBy(CredentialCalls.class);
            case GETRESUID -> notIntercepted().pretendedBy(CredentialCalls.class);
            case GETRLIMIT -> simulated(LimitCalls.class, Cost.NO_STEP);
            case GETRUSAGE -> simulated(ClockCalls.class).note("only the user time is counted");
            case GETSID -> notIntercepted();
            case GETSOCKNAME -> simulated(SocketCalls.class);
            case GETSOCKOPT -> simulated(SocketCalls.class);
            case GETTID -> notIntercepted();
            case GETTIMEOFDAY -> simulated(ClockCalls.class);
            case GETUID -> notIntercepted().pretendedBy(CredentialCalls.class);
            case GETXATTR -> notIntercepted();
            case INIT_MODULE -> refused(ENOSYS);
            case INOTIFY_ADD_WATCH -> passed();
            case INOTIFY_INIT -> simulated(FdCalls.class);
            case INOTIFY_INIT1 -> simulated(FdCalls.class);
            case INOTIFY_RM_WATCH -> passed();
            case IO_CANCEL -> refusedQuietly(EINVAL).note("as Linux answers for files");
            case IO_DESTROY -> simulated(AioCalls.class);
            case IO_GETEVENTS -> simulated(AioCalls.class);
            case IO_PGETEVENTS -> simulated(AioCalls.class);
            case IO_SETUP -> simulated(AioCalls.class);
            case IO_SUBMIT ->
                    simulated(AioCalls.class)
                            .note("reads, writes and fsyncs of files; no `IOCB_CMD_POLL`");
            case IO_URING_ENTER -> refused(ENOSYS);
            case IO_URING_REGISTER -> refused(ENOSYS);
            case IO_URING_SETUP ->
                    refused(ENOSYS)
                            .note(
                                    "the kernel would work beside virtual time; most programs fall back to epoll and threads");
            case IOCTL -> simulated(FdCalls.class);
            case IOPERM -> refused(ENOSYS);
            case IOPL -> refused(ENOSYS);
            case IOPRIO_GET -> passed();
            case IOPRIO_SET -> passed();
            case KCMP -> passed();
            case KEXEC_FILE_LOAD -> refused(ENOSYS);
            case KEXEC_LOAD -> refused(ENOSYS);
            case KEYCTL -> refused(ENOSYS);
            case KILL ->
                    simulated(SignalCalls.class)
                            .note("a signal that would stop a process fails with `EPERM`");
            case LANDLOCK_ADD_RULE -> refused(ENOSYS);
            case LANDLOCK_CREATE_RULESET -> refused(ENOSYS);
            case LANDLOCK_RESTRICT_SELF -> refused(ENOSYS);
            case LCHOWN -> simulated(StatusCalls.class).pretendedBy(OwnerCalls.class);
            case LGETXATTR -> notIntercepted();
            case LINK -> simulated(NameCalls.class, Cost.DISK);
            case LINKAT -> simulated(NameCalls.class, Cost.DISK);
            case LISTEN -> simulated(SocketCalls.class);
            case LISTMOUNT -> refused(ENOSYS);
            case LISTXATTR -> notIntercepted();
            case LLISTXATTR -> notIntercepted();
            case LREMOVEXATTR -> simulated(StatusCalls.class);
            case LSEEK -> notIntercepted();
            case LSETXATTR -> simulated(StatusCalls.class);
            case LSM_GET_SELF_ATTR -> refused(ENOSYS);
            case LSM_LIST_MODULES -> refused(ENOSYS);
            case LSM_SET_SELF_ATTR -> refused(ENOSYS);
            case LSTAT -> simulated(StatCalls.class);
            case MADVISE -> notIntercepted();
            case MAP_SHADOW_STACK -> refused(ENOSYS);
            case MBIND -> notIntercepted();
            case MEMBARRIER -> notIntercepted();
            case MEMFD_CREATE -> passed();
            case MEMFD_SECRET -> refused(ENOSYS);
            case MIGRATE_PAGES -> refused(ENOSYS);
            case MINCORE -> notIntercepted();
            case MKDIR -> simulated(NameCalls.class, Cost.DISK);
            case MKDIRAT -> simulated(NameCalls.class, Cost.DISK);
            case MKNOD -> simulated(NameCalls.class, Cost.DISK);
            case MKNODAT -> simulated(NameCalls.class, Cost.DISK);
            case MLOCK -> simulated(LimitCalls.class, Cost.NO_STEP).note("always succeeds");
            case MLOCK2 -> simulated(LimitCalls.class, Cost.NO_STEP).note("always succeeds");
            case MLOCKALL -> simulated(LimitCalls.class).note("always succeeds");
            case MMAP ->
                    simulated(MemoryCalls.class)
                            .note("intercepted only for files that are shared or executable");
            case MODIFY_LDT -> refused(ENOSYS);
            case MOUNT -> simulated(MachineCalls.class).note("no `MS_REMOUNT`");
            case MOUNT_SETATTR -> refused(ENOSYS);
            case MOVE_MOUNT -> refused(ENOSYS);
            case MOVE_PAGES -> refused(ENOSYS);
            case MPROTECT ->
                    simulated(MemoryCalls.class, Cost.NO_STEP)
                            .note("intercepted only with `PROT_WRITE`");
            case MQ_GETSETATTR -> refused(ENOSYS);
            case MQ_NOTIFY -> refused(ENOSYS);
            case MQ_OPEN -> refused(ENOSYS);
            case MQ_TIMEDRECEIVE -> refused(ENOSYS);
            case MQ_TIMEDSEND -> refused(ENOSYS);
            case MQ_UNLINK -> refused(ENOSYS);
            case MREMAP -> simulated(MemoryCalls.class, Cost.NO_STEP);
            case MSEAL -> refused(ENOSYS);
            case MSGCTL -> refused(ENOSYS);
            case MSGGET -> refused(ENOSYS);
            case MSGRCV -> refused(ENOSYS).note("it would wait in the real kernel");
            case MSGSND -> refused(ENOSYS).note("it would wait in the real kernel");
            case MSYNC -> simulated(SyncCalls.class, Cost.DISK);
            case MUNLOCK -> notIntercepted();
            case MUNLOCKALL -> passed();
            case MUNMAP -> notIntercepted();
            case NAME_TO_HANDLE_AT -> refused(ENOSYS);
            case NANOSLEEP -> simulated(ClockCalls.class).note("sleeps at least 1 ms");
            case NEWFSTATAT -> simulated(StatCalls.class);
            case OPEN ->
                    simulated(OpenCalls.class)
                            .note(
                                    "no terminals, no devices or FIFOs of the host, `O_TMPFILE` only with `O_EXCL`");
            case OPEN_BY_HANDLE_AT -> refused(ENOSYS);
            case OPEN_TREE -> refused(ENOSYS);
            case OPENAT ->
                    simulated(OpenCalls.class)
                            .note(
                                    "no terminals, no devices or FIFOs of the host, `O_TMPFILE` only with `O_EXCL`");
            case OPENAT2 -> simulated(OpenCalls.class);
            case PAUSE -> simulated(SignalCalls.class);
            case PERF_EVENT_OPEN -> refused(ENOSYS);
            case PERSONALITY -> passed();
            case PIDFD_GETFD -> refused(ENOSYS);
            case PIDFD_OPEN -> refusedQuietly(ENOSYS).note("runtimes fall back to `wait4`");
            case PIDFD_SEND_SIGNAL -> refused(ENOSYS);
            case PIPE -> simulated(FdCalls.class);
            case PIPE2 -> simulated(FdCalls.class);
            case PIVOT_ROOT -> passed();
            case PKEY_ALLOC -> notIntercepted();
            case PKEY_FREE -> notIntercepted();
            case PKEY_MPROTECT ->
                    simulated(MemoryCalls.class, Cost.NO_STEP)
                            .note("intercepted only with `PROT_WRITE`");
            case POLL -> simulated(PollCalls.class);
            case PPOLL -> simulated(PollCalls.class);
            case PRCTL -> simulated(ProcessCalls.class).note("`PR_SET_DUMPABLE` is only pretended");
            case PREAD64 -> notIntercepted();
            case PREADV -> simulated(IoCalls.class);
            case PREADV2 -> simulated(IoCalls.class);
            case PRLIMIT64 ->
                    simulated(LimitCalls.class, Cost.NO_STEP).note("some limits are only reported");
            case PROCESS_MADVISE -> passed();
            case PROCESS_MRELEASE -> refused(ENOSYS);
            case PROCESS_VM_READV -> refused(ENOSYS);
            case PROCESS_VM_WRITEV -> refused(ENOSYS);
            case PSELECT6 -> simulated(PollCalls.class).note("`exceptfds` is always empty");
            case PTRACE ->
                    simulated(Tracers.class)
                            .note(
                                    "only what the leak check of a sanitizer needs; otherwise `ENOSYS`, logged");
            case PWRITE64 -> simulated(IoCalls.class);
            case PWRITEV -> simulated(IoCalls.class);
            case PWRITEV2 -> simulated(IoCalls.class);
            case QUOTACTL -> refused(ENOSYS);
            case QUOTACTL_FD -> refused(ENOSYS);
            case READ -> simulated(IoCalls.class);
            case READAHEAD -> passed();
            case READLINK -> simulated(StatCalls.class, Cost.NO_STEP);
            case READLINKAT -> simulated(StatCalls.class, Cost.NO_STEP);
            case READV -> simulated(IoCalls.class);
            case REBOOT -> refused(ENOSYS);
            case RECVFROM -> simulated(MessageCalls.class);
            case RECVMMSG -> simulated(MessageCalls.class).note("waits only for the first message");
            case RECVMSG -> simulated(MessageCalls.class);
            case REMAP_FILE_PAGES -> refused(ENOSYS);
            case REMOVEXATTR -> simulated(StatusCalls.class);
            case RENAME -> simulated(NameCalls.class, Cost.DISK);
            case RENAMEAT -> simulated(NameCalls.class, Cost.DISK);
            case RENAMEAT2 -> simulated(NameCalls.class, Cost.DISK).note("no `RENAME_WHITEOUT`");
            case REQUEST_KEY -> refused(ENOSYS);
            case RESTART_SYSCALL -> passed();
            case RMDIR -> simulated(NameCalls.class, Cost.DISK);
            case RSEQ ->
                    refusedByFilter(ENOSYS).note("it would tell which real CPU runs the thread");
            case RT_SIGACTION -> simulated(SignalCalls.class, Cost.STEP_IN_LOOP);
            case RT_SIGPENDING -> passed();
            case RT_SIGPROCMASK -> notIntercepted();
            case RT_SIGQUEUEINFO -> simulated(SignalCalls.class);
            case RT_SIGRETURN -> notIntercepted();
            case RT_SIGSUSPEND -> simulated(SignalCalls.class);
            case RT_SIGTIMEDWAIT -> simulated(SignalCalls.class);
            case RT_TGSIGQUEUEINFO -> simulated(SignalCalls.class);
            case SCHED_GET_PRIORITY_MAX -> notIntercepted();
            case SCHED_GET_PRIORITY_MIN -> notIntercepted();
            case SCHED_GETAFFINITY -> simulated(MachineCalls.class).note("one CPU");
            case SCHED_GETATTR -> passed();
            case SCHED_GETPARAM -> notIntercepted();
            case SCHED_GETSCHEDULER -> notIntercepted();
            case SCHED_RR_GET_INTERVAL -> passed();
            case SCHED_SETAFFINITY -> simulated(MachineCalls.class).note("changes nothing");
            case SCHED_SETATTR -> passed();
            case SCHED_SETPARAM -> passed();
            case SCHED_SETSCHEDULER -> passed();
            case SCHED_YIELD -> simulated(ProcessCalls.class);
            case SECCOMP -> refused(ENOSYS);
            case SELECT -> simulated(PollCalls.class).note("`exceptfds` is always empty");
            case SEMCTL -> passed();
            case SEMGET -> passed();
            case SEMOP -> refused(ENOSYS).note("it would wait in the real kernel");
            case SEMTIMEDOP -> refused(ENOSYS).note("it would wait in the real kernel");
            case SENDFILE -> simulated(CopyCalls.class);
            case SENDMMSG -> simulated(MessageCalls.class);
            case SENDMSG -> simulated(MessageCalls.class).note("no `MSG_OOB` or `MSG_FASTOPEN`");
            case SENDTO -> simulated(MessageCalls.class).note("no `MSG_OOB` or `MSG_FASTOPEN`");
            case SET_MEMPOLICY -> passed();
            case SET_MEMPOLICY_HOME_NODE -> passed();
            case SET_ROBUST_LIST -> notIntercepted();
            case SET_TID_ADDRESS -> simulated(ProcessCalls.class);
            case SETDOMAINNAME -> passed();
            case SETFSGID -> passed().pretendedBy(CredentialCalls.class);
            case SETFSUID -> passed().pretendedBy(CredentialCalls.class);
            case SETGID -> passed().pretendedBy(CredentialCalls.class);
            case SETGROUPS -> passed().pretendedBy(CredentialCalls.class);
            case SETHOSTNAME -> passed();
            case SETITIMER -> simulated(TimerCalls.class);
            case SETNS -> simulated(ProcessCalls.class);
            case SETPGID -> passed();
            case SETPRIORITY -> passed();
            case SETREGID -> passed().pretendedBy(CredentialCalls.class);
            case SETRESGID -> passed().pretendedBy(CredentialCalls.class);
            case SETRESUID -> passed().pretendedBy(CredentialCalls.class);
            case SETREUID -> passed().pretendedBy(CredentialCalls.class);
            case SETRLIMIT ->
                    simulated(LimitCalls.class, Cost.NO_STEP).note("some limits are only reported");
            case SETSID -> passed();
            case SETSOCKOPT ->
                    simulated(SocketCalls.class).note("the log names options that are ignored");
            case SETTIMEOFDAY ->
                    refusedQuietly(EPERM).note("only the fault `clock` sets the clock");
            case SETUID -> passed().pretendedBy(CredentialCalls.class);
            case SETXATTR -> simulated(StatusCalls.class);
            case SHMAT -> passed();
            case SHMCTL -> passed();
            case SHMDT -> passed();
            case SHMGET -> passed();
            case SHUTDOWN -> simulated(SocketCalls.class);
            case SIGALTSTACK -> notIntercepted();
            case SIGNALFD -> simulated(SignalCalls.class);
            case SIGNALFD4 -> simulated(SignalCalls.class);
            case SOCKET ->
                    simulated(SocketCalls.class).note("TCP, UDP, `AF_UNIX` and `AF_NETLINK`");
            case SOCKETPAIR -> simulated(SocketCalls.class);
            case SPLICE -> simulated(CopyCalls.class);
            case STAT -> simulated(StatCalls.class);
            case STATFS -> simulated(StatCalls.class, Cost.DISK).note("ext4 of 64 GiB");
            case STATMOUNT -> refused(ENOSYS);
            case STATX -> simulated(StatCalls.class);
            case SWAPOFF -> refused(ENOSYS);
            case SWAPON -> refused(ENOSYS);
            case SYMLINK -> simulated(NameCalls.class, Cost.DISK);
            case SYMLINKAT -> simulated(NameCalls.class, Cost.DISK);
            case SYNC -> simulated(SyncCalls.class, Cost.DISK);
            case SYNC_FILE_RANGE ->
                    simulated(SyncCalls.class, Cost.DISK)
                            .note("makes nothing durable, as on Linux");
            case SYNCFS -> simulated(SyncCalls.class, Cost.DISK);
            case SYSFS -> refused(ENOSYS);
            case SYSINFO -> simulated(MachineCalls.class).note("4 GiB of memory");
            case SYSLOG -> refused(ENOSYS);
            case TEE -> refusedQuietly(EINVAL).note("programs read and write instead");
            case TGKILL ->
                    simulated(SignalCalls.class)
                            .note("a signal that would stop a process fails with `EPERM`");
            case TIME -> simulated(ClockCalls.class);
            case TIMER_CREATE -> simulated(TimerCalls.class);
            case TIMER_DELETE -> simulated(TimerCalls.class);
            case TIMER_GETOVERRUN -> simulated(TimerCalls.class).note("always 0");
            case TIMER_GETTIME -> simulated(TimerCalls.class);
            case TIMER_SETTIME -> simulated(TimerCalls.class);
            case TIMERFD_CREATE -> simulated(TimerCalls.class);
            case TIMERFD_GETTIME -> simulated(TimerCalls.class);
            case TIMERFD_SETTIME -> simulated(TimerCalls.class);
            case TIMES -> simulated(ClockCalls.class).note("only the user time is counted");
            case TKILL ->
                    simulated(SignalCalls.class)
                            .note("a signal that would stop a process fails with `EPERM`");
            case TRUNCATE -> simulated(SizeCalls.class, Cost.DISK);
            case UMASK -> notIntercepted();
            case UMOUNT2 -> passed();
            case UNAME -> simulated(MachineCalls.class, Cost.NO_STEP).note("always Linux 5.19");
            case UNLINK -> simulated(NameCalls.class, Cost.DISK);
            case UNLINKAT -> simulated(NameCalls.class, Cost.DISK);
            case UNSHARE -> simulated(ProcessCalls.class);
            case USERFAULTFD -> refused(ENOSYS);
            case USTAT -> refused(ENOSYS);
            case UTIME -> simulated(UtimeCalls.class, Cost.DISK);
            case UTIMENSAT -> simulated(UtimeCalls.class, Cost.DISK);
            case UTIMES -> simulated(UtimeCalls.class, Cost.DISK);
            case VFORK -> simulated(ProcessCalls.class);
            case VHANGUP -> refused(ENOSYS);
            case VMSPLICE -> simulated(IoCalls.class).note("copies the bytes");
            case WAIT4 -> simulated(ProcessCalls.class);
            case WAITID -> simulated(ProcessCalls.class).note("no `P_PIDFD`");
            case WRITE -> simulated(IoCalls.class);
            case WRITEV -> simulated(IoCalls.class);
            case UNKNOWN -> refused(ENOSYS);
        };
    }

    // spotless:on

    private static Row simulated(Class<?> handlers) {
        return simulated(handlers, Cost.STEP);
    }

    private static Row simulated(Class<?> handlers, Cost cost) {
        return new Row(new Row.Simulated(handlers, cost), "");
    }

    private static Row passed() {
        return new Row(new Row.Passed(), "");
    }

    private static Row notIntercepted() {
        return new Row(new Row.NotIntercepted(), "");
    }

    private static Row refused(Errno errno) {
        return new Row(new Row.Refused(errno, true), "");
    }

    private static Row refusedQuietly(Errno errno) {
        return new Row(new Row.Refused(errno, false), "");
    }

    private static Row refusedByFilter(Errno errno) {
        return new Row(new Row.RefusedByFilter(errno), "");
    }
}
