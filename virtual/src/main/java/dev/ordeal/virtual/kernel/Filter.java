package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_MONOTONIC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDWR;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_ADDFD_FLAG_SETFD;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_IOCTL_NOTIF_ADDFD;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_IOCTL_NOTIF_ID_VALID;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_IOCTL_NOTIF_RECV;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_IOCTL_NOTIF_SEND;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_IOCTL_NOTIF_SET_FLAGS;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_USER_NOTIF_FD_SYNC_WAKE_UP;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_USER_NOTIF_FLAG_CONTINUE;

import dev.ordeal.virtual.kernel.abi.Structs.SeccompData;
import dev.ordeal.virtual.kernel.abi.Structs.SeccompNotif;
import dev.ordeal.virtual.kernel.abi.Structs.SeccompNotifAddfd;
import dev.ordeal.virtual.kernel.abi.Structs.SeccompNotifResp;
import java.io.IOException;

/// The filter that hands the system calls of a program to this supervisor, and takes the answers.
final class Filter {

    private static final Scratch NOTICE = new Scratch(SeccompNotif.SIZE);
    private static final Scratch ANSWER = new Scratch(SeccompNotifResp.SIZE);
    private static final Scratch DESCRIPTOR = new Scratch(SeccompNotifAddfd.SIZE);

    /// What the launcher leaves in its table of descriptors.
    private static final int LAUNCHERS_SOCKET = 3;

    private static final int LAUNCHERS_FILTER = 4;

    private static final int NOT_PERMITTED = -1;

    /// Some seconds of them: a few come while the launcher starts.
    private static final int MOST_REFUSALS = 20_000;

    private final int listener;

    /// In the network of the machine, which has nothing but interfaces.
    private final int socket;

    private final int devNull = Linux.open("/dev/null", O_RDWR);

    private Filter(int listener, int socket) {
        this.listener = listener;
        this.socket = socket;
        long unused =
                Linux.call(
                        SystemCall.IOCTL,
                        listener,
                        SECCOMP_IOCTL_NOTIF_SET_FLAGS,
                        SECCOMP_USER_NOTIF_FD_SYNC_WAKE_UP);
    }

    /// Takes over the calls of the program that a launcher starts.
    ///
    /// @throws IOException if there is none; the message says why, and what to do
    static Filter of(Launcher launcher) throws IOException {
        int handle = Linux.process(launcher.id);
        try {
            int refusals = 0;
            long begun = Linux.clock(CLOCK_MONOTONIC);
            while (launcher.isAlive()) {
                if (Linux.clock(CLOCK_MONOTONIC) - begun > Launcher.PATIENCE_NANOS) {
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
        return Linux.ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, NOTICE) < 0
                ? -1
                : NOTICE.getInt(SeccompNotif.PID);
    }

    /// Whether the call that was received last only changes what memory a process has, or reads a link or the machine's name. It is no step of the run: how
    /// often a program makes it depends on trifles, such as the length of a path.
    boolean isAside() {
        int call = NOTICE.getInt(SeccompNotif.DATA + SeccompData.NR);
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
            thread.arguments[i] =
                    NOTICE.getLong(SeccompNotif.DATA + SeccompData.ARGS + Long.BYTES * i);
        }
        thread.returnsTo = NOTICE.getLong(SeccompNotif.DATA + SeccompData.INSTRUCTION_POINTER);
        thread.calls(
                NOTICE.getLong(SeccompNotif.ID), NOTICE.getInt(SeccompNotif.DATA + SeccompData.NR));
    }

    void answer(LinuxThread thread, long answer) {
        boolean byKernel = answer == Calls.BY_KERNEL;
        ANSWER.putLong(SeccompNotifResp.ID, thread.notification);
        ANSWER.putLong(SeccompNotifResp.VAL, byKernel || answer < 0 ? 0 : answer);
        ANSWER.putInt(SeccompNotifResp.ERROR, byKernel || answer >= 0 ? 0 : (int) answer);
        ANSWER.putInt(SeccompNotifResp.FLAGS, byKernel ? SECCOMP_USER_NOTIF_FLAG_CONTINUE : 0);
        int unused = Linux.ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, ANSWER);
    }

    /// Whether the kernel still waits for the answer: not if the thread is being killed.
    boolean awaitsAnswer(LinuxThread thread) {
        ANSWER.putLong(SeccompNotifResp.ID, thread.notification);
        return Linux.ioctl(listener, SECCOMP_IOCTL_NOTIF_ID_VALID, ANSWER) >= 0;
    }

    /// Gives a thread that has made a call a descriptor.
    ///
    /// @param real one of this supervisor that looks like it; negative for any
    /// @param at its number; negative: the lowest free one
    int add(LinuxThread thread, int real, boolean closesOnExec, int at) {
        DESCRIPTOR.putLong(SeccompNotifAddfd.ID, thread.notification);
        DESCRIPTOR.putInt(SeccompNotifAddfd.FLAGS, at < 0 ? 0 : SECCOMP_ADDFD_FLAG_SETFD);
        DESCRIPTOR.putInt(SeccompNotifAddfd.SRCFD, real < 0 ? devNull : real);
        DESCRIPTOR.putInt(SeccompNotifAddfd.NEWFD, Math.max(0, at));
        DESCRIPTOR.putInt(SeccompNotifAddfd.NEWFD_FLAGS, closesOnExec ? O_CLOEXEC : 0);
        return Linux.ioctl(listener, SECCOMP_IOCTL_NOTIF_ADDFD, DESCRIPTOR);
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
