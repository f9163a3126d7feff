package dev.ordeal.virtual.kernel;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Locks of files. The kernel keeps them, but nobody waits in it.
final class Locks {
    // Of flock
    private static final int DO_NOT_WAIT = 4;
    private static final int GIVE_BACK = 8;

    // Of fcntl
    private static final int LOOK = 5;
    private static final int SET = 6;
    private static final int SET_FOR_FILE = 37;
    private static final int FREE = 2;

    private static final Scratch LOCK = new Scratch(32);

    private final Set<LinuxThread> waiting = new LinkedHashSet<>();

    /// Whether a command of `fcntl` takes or gives back a lock.
    static boolean isSetBy(int command) {
        return command == SET
                || command == SET + 1
                || command == SET_FOR_FILE
                || command == SET_FOR_FILE + 1;
    }

    /// `flock`: the lock belongs to the open file, so the supervisor can take it.
    long whole(LinuxThread thread) {
        long[] a = thread.arguments;
        int file = Linux.copy(thread.process.handle, (int) a[0]);
        if (file < 0) {
            return Calls.BY_KERNEL;
        }
        long result = Linux.call(SystemCall.FLOCK, file, a[1] | DO_NOT_WAIT, 0);
        Linux.close(file);
        if ((a[1] & GIVE_BACK) != 0) {
            givenBack();
        }
        boolean waits = result == LinuxError.AGAIN && (a[1] & DO_NOT_WAIT) == 0;
        return waits ? waits(thread) : result;
    }

    /// `fcntl`: the lock belongs to the process, which asks the kernel when nobody has it.
    long range(LinuxThread thread) {
        long[] a = thread.arguments;
        byte[] wanted = thread.memory().bytes(a[2], 32);
        if (wanted[0] == FREE) {
            givenBack();
            return Calls.BY_KERNEL;
        }
        if (a[1] == SET || a[1] == SET_FOR_FILE) {
            return Calls.BY_KERNEL;
        }
        int file = Linux.copy(thread.process.handle, (int) a[0]);
        if (file < 0) {
            return Calls.BY_KERNEL;
        }
        LOCK.put(wanted, 0, 32);
        if (a[1] > SET_FOR_FILE) {
            long result = Linux.call(SystemCall.FCNTL, file, SET_FOR_FILE, LOCK.address);
            Linux.close(file);
            return result == LinuxError.AGAIN ? waits(thread) : result;
        }
        // Who would have to wait, asks the kernel when nobody has it.
        long unused = Linux.call(SystemCall.FCNTL, file, LOOK, LOCK.address);
        Linux.close(file);
        boolean isFree = (LOCK.getInt(0) & 0xffff) == FREE || LOCK.getInt(24) == thread.process.id;
        return isFree ? Calls.BY_KERNEL : waits(thread);
    }

    private long waits(LinuxThread thread) {
        waiting.add(thread);
        return Calls.WAITS;
    }

    /// A lock may be free now: it was given back, or a file or a process is gone.
    void givenBack() {
        if (!waiting.isEmpty()) {
            List<LinuxThread> woken = List.copyOf(waiting);
            waiting.clear();
            woken.forEach(LinuxThread::wake);
        }
    }
}
