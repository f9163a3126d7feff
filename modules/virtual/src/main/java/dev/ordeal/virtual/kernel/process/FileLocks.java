package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Errno.EAGAIN;
import static dev.ordeal.virtual.kernel.abi.Errno.EDEADLK;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_GETLK;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_OFD_SETLK;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_OFD_SETLKW;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_SETLK;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_SETLKW;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_UNLCK;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_WRLCK;
import static dev.ordeal.virtual.kernel.abi.Fcntl.LOCK_NB;
import static dev.ordeal.virtual.kernel.abi.Fcntl.SEEK_CUR;
import static dev.ordeal.virtual.kernel.abi.Fcntl.SEEK_END;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.Flock;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.host.HostFiles;
import dev.ordeal.virtual.kernel.host.Inode;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Scratch;
import dev.ordeal.virtual.world.Network;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Locks of files. The kernel keeps them, but nobody waits in it. All machines of a world share them, because each can lock a file that
/// it only reads.
public final class FileLocks {
    /// Stands for whoever has a lock that belongs to an open file.
    private static final int SOMEBODY = -1;

    private static final int NOBODY = 0;

    /// A line of `/proc/PID/fdinfo/NUMBER`: the kind of a lock, its first byte and its last.
    private static final Pattern HELD =
            Pattern.compile("(?:POSIX|OFDLCK) +ADVISORY +(READ|WRITE) \\S+ \\S+ (\\d+) (\\d+|EOF)");

    private static final Scratch LOCK = new Scratch(Flock.SIZE);

    /// A descriptor by which a process has asked for a lock.
    private record Holder(LinuxProcess process, int fd) {}

    private final Map<Holder, Inode> holders = new LinkedHashMap<>();

    /// Who waits, and the process that it waits for.
    private final Map<LinuxThread, Integer> waiting = new LinkedHashMap<>();

    static FileLocks of(Network machines) {
        return machines.attachments.get(FileLocks.class, FileLocks::new);
    }

    /// Whether a command of `fcntl` takes or gives back a lock.
    public static boolean isSetBy(int command) {
        return command == F_SETLK
                || command == F_SETLKW
                || command == F_OFD_SETLK
                || command == F_OFD_SETLKW;
    }

    /// `flock`: the lock belongs to the open file, so the supervisor can take it.
    public Result flock(LinuxThread thread, int fd, int operation) {
        int file = Linux.pidfdGetfd(thread.process.pidfd, fd);
        if (file < 0) {
            return BY_KERNEL;
        }
        long result = Linux.call(SystemCall.FLOCK, file, operation | LOCK_NB, 0);
        Linux.close(file);
        if (!thread.hasWaited()) {
            wakeWaiters(); // Whoever asks for another kind of lock loses the one that it had.
        }
        boolean waits = EAGAIN.is(result) && (operation & LOCK_NB) == 0;
        return waits ? block(thread, SOMEBODY) : Result.ofRaw(result);
    }

    /// `fcntl`: the lock belongs to the process, which asks the kernel when nobody has it.
    public Result fcntl(LinuxThread thread, int fd, int command, long lock) {
        byte[] wanted = thread.memory().bytes(lock, Flock.SIZE);

        int file = Linux.pidfdGetfd(thread.process.pidfd, fd);
        if (file < 0) {
            return BY_KERNEL;
        }
        holders.put(new Holder(thread.process, fd), HostFiles.inode(file));
        Result answer =
                wanted[Flock.L_TYPE] == F_UNLCK ? BY_KERNEL : take(thread, file, command, wanted);
        Linux.close(file);
        if (answer != BLOCKED && wanted[Flock.L_TYPE] != F_WRLCK) {
            wakeWaiters(); // A shared lock may take the place of an exclusive one.
        }
        return answer;
    }

    private Result take(LinuxThread thread, int file, int command, byte[] wanted) {
        LOCK.put(wanted, 0, Flock.SIZE);
        if (command == F_OFD_SETLKW) {
            long result = Linux.call(SystemCall.FCNTL, file, F_OFD_SETLK, LOCK.address);
            return EAGAIN.is(result) ? block(thread, SOMEBODY) : Result.ofRaw(result);
        }
        if (command != F_SETLKW
                || Linux.call(SystemCall.FCNTL, file, F_GETLK, LOCK.address) < 0
                || LOCK.getShort(Flock.L_TYPE) == F_UNLCK) {
            return BY_KERNEL;
        }
        int holder = LOCK.getInt(Flock.L_PID);
        if (holder == thread.process.hostPid) {
            LOCK.put(wanted, 0, Flock.SIZE);
            holder = otherHolder(thread.process, file);
        }
        if (holder == NOBODY) {
            return BY_KERNEL;
        }
        return waitsFor(holder, thread.process.hostPid) ? EDEADLK : block(thread, holder);
    }

    /// Who else is in the way of the wanted lock. The kernel names only the first lock that it finds, also one of the asking process.
    private int otherHolder(LinuxProcess asking, int file) {
        long start =
                LOCK.getLong(Flock.L_START)
                        + switch (LOCK.getShort(Flock.L_WHENCE)) {
                            case SEEK_CUR -> Linux.call(SystemCall.LSEEK, file, 0, SEEK_CUR);
                            case SEEK_END -> HostFiles.size(file);
                            default -> 0;
                        };
        long length = LOCK.getLong(Flock.L_LEN);
        long first = start + Math.min(0, length);
        long last = length == 0 ? Long.MAX_VALUE : start + Math.max(0, length) - 1;
        boolean isExclusive = LOCK.getShort(Flock.L_TYPE) == F_WRLCK;
        Inode inode = HostFiles.inode(file);
        for (Holder each : holders.keySet()) {
            if (each.process == asking || !inode.equals(holders.get(each))) {
                continue;
            }
            Matcher held =
                    HELD.matcher(
                            Linux.text("/proc/" + each.process.hostPid + "/fdinfo/" + each.fd));
            while (held.find()) {
                if ((isExclusive || held.group(1).equals("WRITE"))
                        && Long.parseLong(held.group(2)) <= last
                        && (held.group(3).equals("EOF")
                                || Long.parseLong(held.group(3)) >= first)) {
                    return each.process.hostPid;
                }
            }
        }
        return NOBODY;
    }

    /// Whether a process waits for another one, perhaps by way of others.
    private boolean waitsFor(int process, int other) {
        Set<Integer> reached = new HashSet<>(Set.of(process));
        for (int steps = 0; steps < waiting.size(); steps++) {
            waiting.forEach((thread, holder) -> {
                if (reached.contains(thread.process.hostPid)
                        && thread.call == SystemCall.FCNTL
                        && thread.hasWaited()) {
                    reached.add(holder);
                }
            });
        }
        return reached.contains(other);
    }

    private Result block(LinuxThread thread, int holder) {
        waiting.put(thread, holder);
        return BLOCKED;
    }

    /// A process has ended, by itself or with its node.
    void forget(LinuxProcess process) {
        holders.keySet().removeIf(each -> each.process == process);
        wakeWaiters();
    }

    /// A lock may be free now: it was given back, or a file is closed.
    public void wakeWaiters() {
        if (!waiting.isEmpty()) {
            List<LinuxThread> woken = List.copyOf(waiting.keySet());
            waiting.clear();
            woken.forEach(LinuxThread::wake);
        }
    }
}
