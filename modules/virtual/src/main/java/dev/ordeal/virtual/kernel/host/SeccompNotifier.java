package dev.ordeal.virtual.kernel.host;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_MONOTONIC;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOSYS;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDWR;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_ADDFD_FLAG_SETFD;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_IOCTL_NOTIF_ADDFD;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_IOCTL_NOTIF_ID_VALID;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_IOCTL_NOTIF_RECV;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_IOCTL_NOTIF_SEND;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_IOCTL_NOTIF_SET_FLAGS;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_USER_NOTIF_FD_SYNC_WAKE_UP;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_USER_NOTIF_FLAG_CONTINUE;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.SeccompData;
import dev.ordeal.virtual.kernel.abi.Structs.SeccompNotif;
import dev.ordeal.virtual.kernel.abi.Structs.SeccompNotifAddfd;
import dev.ordeal.virtual.kernel.abi.Structs.SeccompNotifResp;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.io.IOException;

/// The filter that hands the system calls of a program to this supervisor, and takes the answers.
public final class SeccompNotifier {

    private static final Scratch NOTICE = new Scratch(SeccompNotif.SIZE);
    private static final Scratch ANSWER = new Scratch(SeccompNotifResp.SIZE);
    private static final Scratch DESCRIPTOR = new Scratch(SeccompNotifAddfd.SIZE);

    /// What the launcher leaves in its table of descriptors.
    private static final int LAUNCHERS_SOCKET = 3;

    private static final int LAUNCHERS_FILTER = 4;

    /// About a second of them: a few come while the launcher starts.
    private static final int MOST_REFUSALS = 5_000;

    private final int listener;

    /// In the network of the machine, which has nothing but interfaces.
    private final int socket;

    private final int devNull = Linux.open("/dev/null", O_RDWR);

    private SeccompNotifier(int listener, int socket) {
        this.listener = listener;
        this.socket = socket;
        var _ =
                Linux.call(
                        SystemCall.IOCTL,
                        listener,
                        SECCOMP_IOCTL_NOTIF_SET_FLAGS,
                        SECCOMP_USER_NOTIF_FD_SYNC_WAKE_UP);
    }

    /// Takes over the calls of the program that a launcher starts.
    ///
    /// @throws IOException if there is none
    /// @throws HostException if that is because the machine refuses something
    public static SeccompNotifier of(Launcher launcher) throws IOException {
        int handle = Linux.pidfdOpen(launcher.id);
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
                int copy = Linux.pidfdGetfd(handle, LAUNCHERS_FILTER);
                if ((EPERM.is(copy) || ENOSYS.is(copy)) && ++refusals == MOST_REFUSALS) {
                    launcher.kill();
                    var _ = launcher.awaitEnd();
                    throw new HostException(
                            "take a descriptor of a child", "pidfd_getfd", Errno.ofRaw(copy));
                }
                if (copy >= 0
                        && Linux.readlink("/proc/self/fd/" + copy).contains("seccomp")
                        && hasCall(copy, handle)) {
                    return new SeccompNotifier(copy, Linux.pidfdGetfd(handle, LAUNCHERS_SOCKET));
                }
                Linux.close(copy);
                Linux.sleep(100_000);
            }
            throw launcher.failure(launcher.awaitEnd());
        } finally {
            Linux.close(handle);
        }
    }

    /// Whoever takes the first call before it is there might wait for ever.
    private static boolean hasCall(int listener, int launcher) {
        return (Linux.readable(listener, launcher, 100) & 1) != 0;
    }

    /// Whether there is another call, or the process has ended: a sum of 1 and 2; 0 after the time.
    public int poll(int pidfd, int milliseconds) {
        return Linux.readable(listener, pidfd, milliseconds);
    }

    public int pollNanos(int pidfd, long nanos) {
        return Linux.readableWithin(listener, pidfd, nanos);
    }

    /// Takes the next call of any thread.
    ///
    /// @return the number of the thread; negative if it has ended meanwhile
    public int receive() {
        NOTICE.clear();
        return Linux.ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, NOTICE) < 0
                ? -1
                : NOTICE.getInt(SeccompNotif.PID);
    }

    /// A system call that waits for its answer.
    ///
    /// @param returnsTo the address of the instruction after the call
    public record Notification(long id, int number, long returnsTo) {}

    /// The call that was received last.
    ///
    /// @param arguments is filled with its arguments
    public Notification last(long[] arguments) {
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = NOTICE.getLong(SeccompNotif.DATA + SeccompData.ARGS + Long.BYTES * i);
        }
        return new Notification(
                NOTICE.getLong(SeccompNotif.ID),
                NOTICE.getInt(SeccompNotif.DATA + SeccompData.NR),
                NOTICE.getLong(SeccompNotif.DATA + SeccompData.INSTRUCTION_POINTER));
    }

    public void answer(long id, Result result) {
        boolean fails = result instanceof Errno;
        ANSWER.putLong(SeccompNotifResp.ID, id);
        ANSWER.putLong(SeccompNotifResp.VAL, fails ? 0 : result.raw());
        ANSWER.putInt(SeccompNotifResp.ERROR, fails ? (int) result.raw() : 0);
        ANSWER.putInt(
                SeccompNotifResp.FLAGS, result == BY_KERNEL ? SECCOMP_USER_NOTIF_FLAG_CONTINUE : 0);
        var _ = Linux.ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, ANSWER);
    }

    /// Whether the kernel still waits for the answer: not if the thread is being killed.
    public boolean awaitsAnswer(long id) {
        ANSWER.putLong(SeccompNotifResp.ID, id);
        return Linux.ioctl(listener, SECCOMP_IOCTL_NOTIF_ID_VALID, ANSWER) >= 0;
    }

    /// Gives a thread that has made a call a descriptor.
    ///
    /// @param real one of this supervisor that looks like it; negative for any
    /// @param at its number; negative: the lowest free one
    public int addFd(long id, int real, boolean cloexec, int at) {
        DESCRIPTOR.putLong(SeccompNotifAddfd.ID, id);
        DESCRIPTOR.putInt(SeccompNotifAddfd.FLAGS, at < 0 ? 0 : SECCOMP_ADDFD_FLAG_SETFD);
        DESCRIPTOR.putInt(SeccompNotifAddfd.SRCFD, real < 0 ? devNull : real);
        DESCRIPTOR.putInt(SeccompNotifAddfd.NEWFD, Math.max(0, at));
        DESCRIPTOR.putInt(SeccompNotifAddfd.NEWFD_FLAGS, cloexec ? O_CLOEXEC : 0);
        return Linux.ioctl(listener, SECCOMP_IOCTL_NOTIF_ADDFD, DESCRIPTOR);
    }

    public int socket() {
        return socket;
    }

    public void close() {
        Linux.close(listener);
        Linux.close(socket);
        Linux.close(devNull);
    }
}
