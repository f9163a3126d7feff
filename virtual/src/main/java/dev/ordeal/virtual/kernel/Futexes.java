package dev.ordeal.virtual.kernel;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Waiting at an address in memory until another thread wakes whoever waits there. The locks of all languages are made of it.
final class Futexes {
    private static final int PRIVATE = 128;
    private static final int WALL_CLOCK = 256;
    private static final int WAIT = 0;
    private static final int WAKE = 1;
    private static final int REQUEUE = 3;
    private static final int COMPARE_AND_REQUEUE = 4;
    private static final int WAKE_AND_CHANGE = 5;
    private static final int WAIT_BITS = 9;
    private static final int WAKE_BITS = 10;
    private static final int ALL = -1;

    // Locks that know their owner (`PTHREAD_PRIO_INHERIT`). The word has its number.
    private static final int LOCK = 6;
    private static final int UNLOCK = 7;
    private static final int TRY_LOCK = 8;
    private static final int LOCK_BY_ANY_CLOCK = 13;
    private static final int OWNER = 0x3fff_ffff;
    private static final int OWNER_DIED = 0x4000_0000;
    private static final int HAS_WAITERS = 0x8000_0000;

    /// The same place in the memory of all processes that share it.
    private record Place(String space, long address) {}

    private record Waiter(LinuxThread thread, long call, int bits) {
        boolean isGone() {
            return thread.callsMade() != call || thread.isOver();
        }

        boolean isAtAbandonedLock() {
            int expected = (int) thread.arguments[2];
            return !isGone()
                    && (expected & (HAS_WAITERS | OWNER_DIED)) == HAS_WAITERS
                    && thread.memory().i32(thread.arguments[0]) == (HAS_WAITERS | OWNER_DIED);
        }
    }

    /// In the order of waiting: a place has the number of a real inode in it.
    private final Map<Place, ArrayDeque<Waiter>> waiting = new LinkedHashMap<>();

    long call(LinuxThread thread) {
        long[] a = thread.arguments;
        int operation = (int) a[1] & ~(PRIVATE | WALL_CLOCK);
        boolean own = (a[1] & PRIVATE) != 0;
        return switch (operation) {
            case WAIT, WAIT_BITS -> wait(thread, own, operation == WAIT ? ALL : (int) a[5]);
            case WAKE -> wake(place(thread, a[0], own), (int) a[2], ALL);
            case WAKE_BITS -> wake(place(thread, a[0], own), (int) a[2], (int) a[5]);
            case REQUEUE -> requeue(thread, own);
            case COMPARE_AND_REQUEUE ->
                    thread.memory().i32(a[0]) == (int) a[5]
                            ? requeue(thread, own)
                            : LinuxError.AGAIN;
            case WAKE_AND_CHANGE -> change(thread, own);
            case LOCK, LOCK_BY_ANY_CLOCK, TRY_LOCK -> lock(thread, own, operation);
            case UNLOCK -> unlock(thread, own);
            default -> LinuxError.NOT_THERE;
        };
    }

    private long wait(LinuxThread thread, boolean own, int bits) {
        long[] a = thread.arguments;
        if (thread.isWoken()) {
            return 0;
        }
        if (thread.hasWaited()) {
            if (thread.isLate()) {
                waiting.values().forEach(each -> each.removeIf(one -> one.thread == thread));
                return LinuxError.TIMED_OUT;
            }
            return Calls.WAITS;
        }
        if (thread.memory().i32(a[0]) != (int) a[2]) {
            return LinuxError.AGAIN;
        }
        if (a[3] != 0) {
            long time = thread.memory().nanos(a[3]);
            boolean relative = ((int) a[1] & 127) == WAIT;
            int clock = (a[1] & WALL_CLOCK) != 0 ? 0 : 1;
            LinuxProgram program = thread.process.program;
            thread.waitsUntil(relative ? program.nanos() + time : program.worldTime(clock, time));
        }
        waiting.computeIfAbsent(place(thread, a[0], own), each -> new ArrayDeque<>())
                .add(new Waiter(thread, thread.callsMade(), bits));
        return Calls.WAITS;
    }

    private static int number(LinuxThread thread) {
        return LinuxProcess.innerNumber(thread.process.id, thread.id);
    }

    private long lock(LinuxThread thread, boolean own, int operation) {
        long[] a = thread.arguments;
        if (thread.isWoken()) {
            return 0; // Its last owner has given it to this thread.
        }
        if (thread.hasWaited()) {
            if (thread.isLate()) {
                waiting.values().forEach(each -> each.removeIf(one -> one.thread == thread));
                return LinuxError.TIMED_OUT;
            }
            return Calls.WAITS;
        }
        int word = thread.memory().i32(a[0]);
        int number = number(thread);
        if ((word & OWNER) == 0) {
            thread.memory().putInt(a[0], number | (word & OWNER_DIED));
            return 0;
        }
        if ((word & OWNER) == number) {
            return LinuxError.DEADLOCK;
        }
        if (operation == TRY_LOCK) {
            return LinuxError.AGAIN;
        }
        thread.memory().putInt(a[0], word | HAS_WAITERS);
        if (a[3] != 0) {
            boolean isWall = operation == LOCK || (a[1] & WALL_CLOCK) != 0;
            long time = thread.memory().nanos(a[3]);
            thread.waitsUntil(thread.process.program.worldTime(isWall ? 0 : 1, time));
        }
        waiting.computeIfAbsent(place(thread, a[0], own), each -> new ArrayDeque<>())
                .add(new Waiter(thread, thread.callsMade(), ALL));
        return Calls.WAITS;
    }

    /// Gives a lock to whoever has waited longest.
    private long unlock(LinuxThread thread, boolean own) {
        long at = thread.arguments[0];
        if ((thread.memory().i32(at) & OWNER) != number(thread)) {
            return LinuxError.NOT_PERMITTED;
        }
        ArrayDeque<Waiter> queue = waiting.get(place(thread, at, own));
        Waiter next = null;
        while (queue != null && next == null && !queue.isEmpty()) {
            next = queue.remove();
            next = next.isGone() ? null : next;
        }
        int waiters = queue == null || queue.isEmpty() ? 0 : HAS_WAITERS;
        thread.memory().putInt(at, next == null ? 0 : number(next.thread) | waiters);
        if (next != null) {
            next.thread.wakeForGood();
        }
        return 0;
    }

    private int wake(Place place, int most, int bits) {
        ArrayDeque<Waiter> queue = waiting.get(place);
        if (queue == null) {
            return 0;
        }
        int woken = 0;
        for (var each = queue.iterator(); each.hasNext() && woken < most; ) {
            Waiter waiter = each.next();
            if (waiter.isGone()) {
                each.remove(); // A signal has ended its wait.
            } else if ((waiter.bits & bits) != 0) {
                each.remove();
                waiter.thread.wakeForGood();
                woken++;
            }
        }
        if (queue.isEmpty()) {
            waiting.remove(place);
        }
        return woken;
    }

    /// After a thread has ended, or changed a word that others wait at.
    void wakeAll(LinuxThread by, long address) {
        int unused = wake(place(by, address, false), Integer.MAX_VALUE, ALL);
        unused = wake(place(by, address, true), Integer.MAX_VALUE, ALL);
    }

    /// After a thread has ended: the kernel has marked the robust locks that it had.
    void wakeAtAbandonedLocks() {
        for (ArrayDeque<Waiter> queue : waiting.values()) {
            for (Waiter each : List.copyOf(queue)) {
                if (each.isAtAbandonedLock()) {
                    queue.remove(each);
                    each.thread.wakeForGood();
                }
            }
        }
    }

    /// After a process has ended: it may have held locks in memory that others share. Whoever wakes looks again.
    void wakeEverybody() {
        for (ArrayDeque<Waiter> queue : List.copyOf(waiting.values())) {
            queue.forEach(each -> each.thread.wakeForGood());
        }
        waiting.clear();
    }

    private long requeue(LinuxThread thread, boolean own) {
        long[] a = thread.arguments;
        Place from = place(thread, a[0], own);
        Place to = place(thread, a[4], own);
        int count = wake(from, (int) a[2], ALL);
        ArrayDeque<Waiter> queue = waiting.get(from);
        for (int moved = 0; queue != null && moved < (int) a[3] && !queue.isEmpty(); moved++) {
            waiting.computeIfAbsent(to, each -> new ArrayDeque<>()).add(queue.remove());
            count++;
        }
        return count;
    }

    /// Changes the second word, wakes those at the first, and those at the second if it had a certain value.
    private long change(LinuxThread thread, boolean own) {
        long[] a = thread.arguments;
        int code = (int) a[5];
        int operand = code << 8 >> 20;
        if ((code >> 28 & 8) != 0) {
            operand = 1 << operand;
        }
        int compared = code << 20 >> 20;
        int old = thread.memory().i32(a[4]);
        int changed =
                switch (code >> 28 & 7) {
                    case 0 -> operand;
                    case 1 -> old + operand;
                    case 2 -> old | operand;
                    case 3 -> old & ~operand;
                    default -> old ^ operand;
                };
        thread.memory().putInt(a[4], changed);
        boolean also =
                switch (code >> 24 & 15) {
                    case 0 -> old == compared;
                    case 1 -> old != compared;
                    case 2 -> old < compared;
                    case 3 -> old <= compared;
                    case 4 -> old > compared;
                    default -> old >= compared;
                };
        int count = wake(place(thread, a[0], own), (int) a[2], ALL);
        return also ? count + wake(place(thread, a[4], own), (int) a[3], ALL) : count;
    }

    /// Memory that processes share is known by its file: the same lock in all of them.
    private static Place place(LinuxThread thread, long address, boolean own) {
        LinuxProcess process = thread.process;
        if (!own && process.program.processes().areSeveral()) {
            for (MemoryMap.Region each : MemoryMap.of(process.id)) {
                if (address >= each.from() && address < each.to()) {
                    if (each.isShared()) {
                        return new Place(each.file(), each.offset() + address - each.from());
                    }
                    break;
                }
            }
        }
        return new Place(Long.toString(process.space), address);
    }
}
