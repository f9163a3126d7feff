package dev.ordeal.virtual.kernel;

import java.io.IOException;

/// The filter that hands the system calls of a program to this supervisor, and takes the answers.
final class Filter {
    // Of ioctl
    private static final long RECEIVE = 0xC0502100L;
    private static final long SEND = 0xC0182101L;
    private static final long IS_VALID = 0x40082102L;
    private static final long ADD_DESCRIPTOR = 0x40182103L;
    private static final long SET_FLAGS = 0x40082104L;
    private static final long WAKES_AT_ONCE = 1;

    private static final Scratch NOTICE = new Scratch(80);
    private static final Scratch ANSWER = new Scratch(24);
    private static final Scratch DESCRIPTOR = new Scratch(24);

    /// What the launcher leaves in its table of descriptors.
    private static final int LAUNCHERS_SOCKET = 3;

    private static final int LAUNCHERS_FILTER = 4;

    private static final int NOT_PERMITTED = -1;

    /// Some seconds of them: a few come while the launcher starts.
    private static final int MOST_REFUSALS = 20_000;

    private final int listener;

    /// In the network of the machine, which has nothing but interfaces.
    private final int socket;

    private final int devNull = Linux.open("/dev/null", 2);

    private Filter(int listener, int socket) {
        this.listener = listener;
        this.socket = socket;
        long unused = Linux.call(SystemCall.IOCTL, listener, SET_FLAGS, WAKES_AT_ONCE);
    }

    /// Takes over the calls of the program that a launcher starts.
    ///
    /// @throws IOException if there is none; the message says why, and what to do
    static Filter of(Launcher launcher) throws IOException {
        int handle = Linux.process(launcher.id);
        try {
            int refusals = 0;
            long begun = Linux.clock(1);
            while (launcher.isAlive()) {
                if (Linux.clock(1) - begun > Launcher.PATIENCE_NANOS) {
                    launcher.kill();
                    throw new IOException(
                            "a simulated machine did not start within a minute. "
                                    + launcher.awaitEnd());
                }
                int copy = Linux.copy(handle, LAUNCHERS_FILTER);
                if (copy == NOT_PERMITTED && ++refusals == MOST_REFUSALS) {
                    launcher.kill();
                    String unused = launcher.awaitEnd();
                    throw new IOException(
                            "this machine lets no process look into its children: allow it with sudo sysctl kernel.yama.ptrace_scope=1, or in a container with --cap-add SYS_PTRACE");
                }
                if (copy >= 0
                        && Linux.target("/proc/self/fd/" + copy).contains("seccomp")
                        && hasCall(copy, handle)) {
                    return new Filter(copy, Linux.copy(handle, LAUNCHERS_SOCKET));
                }
                Linux.close(copy);
                Linux.sleep(100_000);
            }
            throw new IOException(Requirements.explained(launcher.awaitEnd()));
        } finally {
            Linux.close(handle);
        }
    }

    /// Whoever takes the first call before it is there might wait for ever.
    private static boolean hasCall(int listener, int launcher) {
        return (Linux.readable(listener, launcher, 100) & 1) != 0;
    }

    /// Whether there is another call, or the process has ended: a sum of 1 and 2; 0 after the time.
    int awaits(LinuxProcess process, int milliseconds) {
        return Linux.readable(listener, process.handle, milliseconds);
    }

    /// Takes the next call of any thread.
    ///
    /// @return the number of the thread; negative if it has ended meanwhile
    int receive() {
        NOTICE.clear();
        return Linux.ioctl(listener, RECEIVE, NOTICE) < 0 ? -1 : NOTICE.getInt(8);
    }

    /// Whether the call that was received last only changes what memory a process has, or reads a link or the machine's name. It is no step of the run: how
    /// often a program makes it depends on trifles, such as the length of a path.
    boolean isAside() {
        int call = NOTICE.getInt(16);
        return call == SystemCall.MPROTECT
                || call == SystemCall.PKEY_MPROTECT
                || call == SystemCall.MREMAP
                || call == SystemCall.UNAME
                || call == SystemCall.READLINK
                || call == SystemCall.READLINKAT;
    }

    /// Tells a thread the call that was received last.
    void tell(LinuxThread thread) {
        for (int i = 0; i < thread.arguments.length; i++) {
            thread.arguments[i] = NOTICE.getLong(32 + 8 * i);
        }
        thread.returnsTo = NOTICE.getLong(24);
        thread.calls(NOTICE.getLong(0), NOTICE.getInt(16));
    }

    void answer(LinuxThread thread, long answer) {
        boolean byKernel = answer == Calls.BY_KERNEL;
        ANSWER.putLong(0, thread.notification);
        ANSWER.putLong(8, byKernel || answer < 0 ? 0 : answer);
        ANSWER.putInt(16, byKernel || answer >= 0 ? 0 : (int) answer);
        ANSWER.putInt(20, byKernel ? 1 : 0);
        int unused = Linux.ioctl(listener, SEND, ANSWER);
    }

    /// Whether the kernel still waits for the answer: not if the thread is being killed.
    boolean awaitsAnswer(LinuxThread thread) {
        ANSWER.putLong(0, thread.notification);
        return Linux.ioctl(listener, IS_VALID, ANSWER) >= 0;
    }

    /// Gives a thread that has made a call a descriptor.
    ///
    /// @param real one of this supervisor that looks like it; negative for any
    /// @param at its number; negative: the lowest free one
    int add(LinuxThread thread, int real, boolean closesOnExec, int at) {
        DESCRIPTOR.putLong(0, thread.notification);
        DESCRIPTOR.putInt(8, at < 0 ? 0 : 1);
        DESCRIPTOR.putInt(12, real < 0 ? devNull : real);
        DESCRIPTOR.putInt(16, Math.max(0, at));
        DESCRIPTOR.putInt(20, closesOnExec ? 0x80000 : 0);
        return Linux.ioctl(listener, ADD_DESCRIPTOR, DESCRIPTOR);
    }

    int socket() {
        return socket;
    }

    void close() {
        Linux.close(listener);
        Linux.close(socket);
        Linux.close(devNull);
    }
}
