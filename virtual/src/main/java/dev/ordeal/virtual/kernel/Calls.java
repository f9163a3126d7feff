package dev.ordeal.virtual.kernel;

/// Leads each system call to the class that answers it.
final class Calls {
    /// The answer is for the kernel to find.
    static final long BY_KERNEL = Long.MIN_VALUE;

    /// There is no answer yet.
    static final long WAITS = Long.MIN_VALUE + 1;

    private final TimeCalls time;
    private final Futexes futexes;
    private final DescriptorCalls descriptors;
    private final PollCalls polls;
    private final SocketCalls sockets;
    private final ProcessCalls processes;
    private final SignalCalls signals;
    private final FileCalls files;

    Calls(LinuxProgram program, Futexes futexes, FileCalls files) {
        this.futexes = futexes;
        this.files = files;
        time = new TimeCalls(program);
        descriptors = new DescriptorCalls(program, files);
        polls = new PollCalls(program);
        sockets = new SocketCalls(program, descriptors);
        processes = new ProcessCalls(program);
        signals = program.signals;
    }

    long answer(LinuxThread thread) {
        try {
            long answer = answerTo(thread);
            return answer == WAITS ? Interruption.of(thread) : answer;
        } catch (Memory.BadAddress e) {
            return LinuxError.BAD_ADDRESS;
        }
    }

    private long answerTo(LinuxThread thread) {
        return switch (thread.call) {
            case SystemCall.CLOCK_GETTIME,
                    SystemCall.CLOCK_GETRES,
                    SystemCall.GETTIMEOFDAY,
                    SystemCall.TIME,
                    SystemCall.NANOSLEEP,
                    SystemCall.CLOCK_NANOSLEEP,
                    SystemCall.TIMES,
                    SystemCall.GETRUSAGE,
                    SystemCall.TIMERFD_CREATE,
                    SystemCall.TIMERFD_SETTIME,
                    SystemCall.TIMERFD_GETTIME,
                    SystemCall.TIMER_CREATE,
                    SystemCall.TIMER_SETTIME,
                    SystemCall.TIMER_GETTIME,
                    SystemCall.TIMER_GETOVERRUN,
                    SystemCall.TIMER_DELETE,
                    SystemCall.ALARM,
                    SystemCall.GETITIMER,
                    SystemCall.SETITIMER,
                    SystemCall.CLOCK_SETTIME,
                    SystemCall.SETTIMEOFDAY,
                    SystemCall.ADJTIMEX ->
                    time.answer(thread);
            case SystemCall.FUTEX -> futexes.call(thread);
            case SystemCall.READ,
                    SystemCall.WRITE,
                    SystemCall.READV,
                    SystemCall.WRITEV,
                    SystemCall.PREADV,
                    SystemCall.PWRITEV,
                    SystemCall.PREADV2,
                    SystemCall.PWRITEV2,
                    SystemCall.PWRITE64,
                    SystemCall.CLOSE,
                    SystemCall.CLOSE_RANGE,
                    SystemCall.DUP,
                    SystemCall.DUP2,
                    SystemCall.DUP3,
                    SystemCall.FCNTL,
                    SystemCall.IOCTL,
                    SystemCall.PIPE,
                    SystemCall.PIPE2,
                    SystemCall.EVENTFD,
                    SystemCall.EVENTFD2,
                    SystemCall.SENDFILE,
                    SystemCall.SPLICE,
                    SystemCall.TEE,
                    SystemCall.COPY_FILE_RANGE ->
                    descriptors.answer(thread);
            case SystemCall.EPOLL_CREATE,
                    SystemCall.EPOLL_CREATE1,
                    SystemCall.EPOLL_CTL,
                    SystemCall.EPOLL_WAIT,
                    SystemCall.EPOLL_PWAIT,
                    SystemCall.EPOLL_PWAIT2,
                    SystemCall.POLL,
                    SystemCall.PPOLL,
                    SystemCall.SELECT,
                    SystemCall.PSELECT6 ->
                    polls.answer(thread);
            case SystemCall.SOCKET,
                    SystemCall.SOCKETPAIR,
                    SystemCall.BIND,
                    SystemCall.LISTEN,
                    SystemCall.ACCEPT,
                    SystemCall.ACCEPT4,
                    SystemCall.CONNECT,
                    SystemCall.GETSOCKNAME,
                    SystemCall.GETPEERNAME,
                    SystemCall.GETSOCKOPT,
                    SystemCall.SETSOCKOPT,
                    SystemCall.SHUTDOWN,
                    SystemCall.SENDTO,
                    SystemCall.RECVFROM,
                    SystemCall.SENDMSG,
                    SystemCall.RECVMSG,
                    SystemCall.SENDMMSG,
                    SystemCall.RECVMMSG ->
                    sockets.answer(thread);
            case SystemCall.KILL,
                    SystemCall.TKILL,
                    SystemCall.TGKILL,
                    SystemCall.RT_SIGQUEUEINFO,
                    SystemCall.RT_TGSIGQUEUEINFO,
                    SystemCall.RT_SIGSUSPEND,
                    SystemCall.RT_SIGTIMEDWAIT,
                    SystemCall.PAUSE,
                    SystemCall.SIGNALFD,
                    SystemCall.SIGNALFD4 ->
                    signals.answer(thread);
            case SystemCall.WAIT4,
                    SystemCall.WAITID,
                    SystemCall.SET_TID_ADDRESS,
                    SystemCall.SCHED_YIELD,
                    SystemCall.SCHED_GETAFFINITY,
                    SystemCall.SCHED_SETAFFINITY,
                    SystemCall.GETCPU,
                    SystemCall.GETRANDOM,
                    SystemCall.SYSINFO,
                    SystemCall.MMAP,
                    SystemCall.CLONE3,
                    SystemCall.PIDFD_OPEN,
                    SystemCall.IO_URING_SETUP,
                    SystemCall.IO_SETUP,
                    SystemCall.PTRACE,
                    SystemCall.PROCESS_VM_READV,
                    SystemCall.PROCESS_VM_WRITEV ->
                    processes.answer(thread);
            default -> files.answer(thread);
        };
    }
}
