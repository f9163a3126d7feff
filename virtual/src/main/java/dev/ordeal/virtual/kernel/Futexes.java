package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_BITSET_MATCH_ANY;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_CMP_REQUEUE;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_LOCK_PI;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_LOCK_PI2;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_OWNER_DIED;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_PRIVATE_FLAG;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_REQUEUE;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_TID_MASK;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_TRYLOCK_PI;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_UNLOCK_PI;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_WAIT;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_WAITERS;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_WAIT_BITSET;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_WAKE;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_WAKE_BITSET;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_WAKE_OP;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Waiting at an address in memory until another thread wakes whoever waits there. The locks of all languages are made of it.
final class Futexes {

    /// The same place in the memory of all processes that share it.
    private record Place(String space, long address) {}

    private record Waiter(LinuxThread thread, long call, int bits) {
        boolean isGone() {
            return thread.callsMade() != call || thread.isOver();
        }

        boolean isAtAbandonedLock() {
            int expected = (int) thread.arguments[2];
            return !isGone()
                    && (expected & (FUTEX_WAITERS | FUTEX_OWNER_DIED)) == FUTEX_WAITERS
                    && thread.memory().i32(thread.arguments[0])
                            == (FUTEX_WAITERS | FUTEX_OWNER_DIED);
        }
    }

    /// In the order of waiting: a place has the number of a real inode in it.
    private final Map<Place, ArrayDeque<Waiter>> waiting = new LinkedHashMap<>();

    long call(LinuxThread thread) {
        long[] a = thread.arguments;
        int operation = (int) a[1] & ~(FUTEX_PRIVATE_FLAG | FUTEX_CLOCK_REALTIME);
        boolean own = (a[1] & FUTEX_PRIVATE_FLAG) != 0;
        return switch (operation) {
            case FUTEX_WAIT, FUTEX_WAIT_BITSET ->
                    wait(
                            thread,
                            own,
                            operation == FUTEX_WAIT ? FUTEX_BITSET_MATCH_ANY : (int) a[5]);
            case FUTEX_WAKE -> wake(place(thread, a[0], own), (int) a[2], FUTEX_BITSET_MATCH_ANY);
            case FUTEX_WAKE_BITSET -> wake(place(thread, a[0], own), (int) a[2], (int) a[5]);
            case FUTEX_REQUEUE -> requeue(thread, own);
            case FUTEX_CMP_REQUEUE ->
                    thread.memory().i32(a[0]) == (int) a[5]
                            ? requeue(thread, own)
                            : LinuxError.AGAIN;
            case FUTEX_WAKE_OP -> change(thread, own);
            case FUTEX_LOCK_PI, FUTEX_LOCK_PI2, FUTEX_TRYLOCK_PI -> lock(thread, own, operation);
            case FUTEX_UNLOCK_PI -> unlock(thread, own);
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
            boolean relative = ((int) a[1] & 127) == FUTEX_WAIT;
            int clock = (a[1] & FUTEX_CLOCK_REALTIME) != 0 ? 0 : 1;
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
        if ((word & FUTEX_TID_MASK) == 0) {
            thread.memory().putInt(a[0], number | (word & FUTEX_OWNER_DIED));
            return 0;
        }
        if ((word & FUTEX_TID_MASK) == number) {
            return LinuxError.DEADLOCK;
        }
        if (operation == FUTEX_TRYLOCK_PI) {
            return LinuxError.AGAIN;
        }
        thread.memory().putInt(a[0], word | FUTEX_WAITERS);
        if (a[3] != 0) {
            boolean isWall = operation == FUTEX_LOCK_PI || (a[1] & FUTEX_CLOCK_REALTIME) != 0;
            long time = thread.memory().nanos(a[3]);
            thread.waitsUntil(thread.process.program.worldTime(isWall ? 0 : 1, time));
        }
        waiting.computeIfAbsent(place(thread, a[0], own), each -> new ArrayDeque<>())
                .add(new Waiter(thread, thread.callsMade(), FUTEX_BITSET_MATCH_ANY));
        return Calls.WAITS;
    }

    /// Gives a lock to whoever has waited longest.
    private long unlock(LinuxThread thread, boolean own) {
        long at = thread.arguments[0];
        if ((thread.memory().i32(at) & FUTEX_TID_MASK) != number(thread)) {
            return LinuxError.NOT_PERMITTED;
        }
        ArrayDeque<Waiter> queue = waiting.get(place(thread, at, own));
        Waiter next = null;
        while (queue != null && next == null && !queue.isEmpty()) {
            next = queue.remove();
            next = next.isGone() ? null : next;
        }
        int waiters = queue == null || queue.isEmpty() ? 0 : FUTEX_WAITERS;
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
        int unused = wake(place(by, address, false), Integer.MAX_VALUE, FUTEX_BITSET_MATCH_ANY);
        unused = wake(place(by, address, true), Integer.MAX_VALUE, FUTEX_BITSET_MATCH_ANY);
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
        int count = wake(from, (int) a[2], FUTEX_BITSET_MATCH_ANY);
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
        int count = wake(place(thread, a[0], own), (int) a[2], FUTEX_BITSET_MATCH_ANY);
        return also
                ? count + wake(place(thread, a[4], own), (int) a[3], FUTEX_BITSET_MATCH_ANY)
                : count;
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
