package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_MONOTONIC;
import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Errno.EAGAIN;
import static dev.ordeal.virtual.kernel.abi.Errno.EDEADLK;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOSYS;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static dev.ordeal.virtual.kernel.abi.Errno.ERESTARTNOINTR;
import static dev.ordeal.virtual.kernel.abi.Errno.ETIMEDOUT;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_BITSET_MATCH_ANY;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_CMD_MASK;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_CMP_REQUEUE;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_LOCK_PI;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_LOCK_PI2;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_OP_ADD;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_OP_ANDN;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_OP_CMP_EQ;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_OP_CMP_GT;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_OP_CMP_LE;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_OP_CMP_LT;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_OP_CMP_NE;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_OP_OPARG_SHIFT;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_OP_OR;
import static dev.ordeal.virtual.kernel.abi.Futex.FUTEX_OP_SET;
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
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Waiting at an address in memory until another thread wakes whoever waits there. The locks of all languages are made of it.
public final class Futexes {

    /// The bitset of who waits for a lock with priority inheritance. No wake matches it: the waiter would take itself for the owner.
    private static final int PI = 0;

    /// The same place in the memory of all processes that share it.
    ///
    /// @param program null for a file, which other programs may map too
    private record Place(@Nullable Program program, String space, long address) {}

    /// A futex word, as one thread sees it.
    private record Word(LinuxThread thread, long address, boolean isPrivate) {
        int get() {
            return thread.memory().i32(address);
        }

        void set(int value) {
            thread.memory().putInt(address, value);
        }

        /// Memory that processes share is known by its file: the same futex in all of them.
        Place place() {
            LinuxProcess process = thread.process;
            if (!isPrivate
                    && (process.program.processes().areSeveral()
                            || process.program.disk.sharesFiles())) {
                for (MemoryMap.Region region : MemoryMap.of(process.hostPid)) {
                    if (region.isShared() && region.overlaps(address, address + 1)) {
                        return new Place(null, region.file(), region.inFile(address));
                    }
                }
            }
            return new Place(process.program, Long.toString(process.space), address);
        }
    }

    private record Waiter(Word word, long call, int expected, int bits) {
        LinuxThread thread() {
            return word.thread;
        }

        boolean isGone() {
            return thread().callsMade() != call || !thread().hasCalled() || thread().isOver();
        }

        /// A robust lock may also be free: its owner has ended between the unlock and the wake.
        boolean isAtAbandonedLock() {
            if (bits != PI && (word.isPrivate || (expected & FUTEX_WAITERS) == 0)) {
                return false;
            }
            try {
                int owner = word.get() & FUTEX_TID_MASK;
                return bits == PI ? !isAlive(owner) : owner == 0;
            } catch (Memory.Gone | Memory.BadAddress e) {
                return false;
            }
        }

        private boolean isAlive(int tid) {
            return thread().process.program.processes().alive().stream()
                    .anyMatch(process -> process.thread(tid) != null);
        }
    }

    /// In the order of waiting: a place has the number of a real inode in it.
    private final Map<Place, ArrayDeque<Waiter>> waiting = new LinkedHashMap<>();

    /// For some operations, `timeout` is a number of waiters (the manual calls it val2).
    public Result futex(
            LinuxThread thread, long uaddr, int op, int val, long timeout, long uaddr2, int val3) {
        if (thread.hasWaited()) {
            return goOnWaiting(thread);
        }
        boolean isPrivate = (op & FUTEX_PRIVATE_FLAG) != 0;
        Word word = new Word(thread, uaddr, isPrivate);
        Word second = new Word(thread, uaddr2, isPrivate);
        int clock = (op & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
        return switch (op & FUTEX_CMD_MASK) {
            case FUTEX_WAIT -> wait(word, val, FUTEX_BITSET_MATCH_ANY, relative(thread, timeout));
            case FUTEX_WAIT_BITSET -> wait(word, val, val3, absolute(thread, clock, timeout));
            case FUTEX_WAKE -> Result.of(wake(word.place(), val, FUTEX_BITSET_MATCH_ANY));
            case FUTEX_WAKE_BITSET -> Result.of(wake(word.place(), val, val3));
            case FUTEX_REQUEUE -> requeue(word, val, second, (int) timeout);
            case FUTEX_CMP_REQUEUE ->
                    word.get() == val3 ? requeue(word, val, second, (int) timeout) : EAGAIN;
            case FUTEX_WAKE_OP -> wakeOp(word, val, second, (int) timeout, val3);
            case FUTEX_LOCK_PI -> lockPi(word, absolute(thread, CLOCK_REALTIME, timeout));
            case FUTEX_LOCK_PI2 -> lockPi(word, absolute(thread, clock, timeout));
            case FUTEX_TRYLOCK_PI -> tryLockPi(word);
            case FUTEX_UNLOCK_PI -> unlockPi(word);
            default -> thread.refuse("operation " + (op & FUTEX_CMD_MASK), ENOSYS);
        };
    }

    private static long relative(LinuxThread thread, long timeout) {
        return timeout == 0
                ? LinuxThread.NEVER
                : thread.process.program.nanos() + thread.memory().nanos(timeout);
    }

    private static long absolute(LinuxThread thread, int clock, long timeout) {
        return timeout == 0
                ? LinuxThread.NEVER
                : thread.process.program.worldTime(clock, thread.memory().nanos(timeout));
    }

    private Result goOnWaiting(LinuxThread thread) {
        if (thread.isWoken()) {
            return OK;
        }
        if (!thread.hasTimedOut()) {
            return BLOCKED;
        }
        waiting.values().forEach(queue -> queue.removeIf(waiter -> waiter.thread() == thread));
        return ETIMEDOUT;
    }

    private Result wait(Word word, int expected, int bits, long deadline) {
        if (bits == 0) {
            return EINVAL;
        }
        return word.get() == expected ? enqueue(word, expected, bits, deadline) : EAGAIN;
    }

    private Result enqueue(Word word, int expected, int bits, long deadline) {
        word.thread.setDeadline(deadline);
        waiting.computeIfAbsent(word.place(), each -> new ArrayDeque<>())
                .add(new Waiter(word, word.thread.callsMade(), expected, bits));
        return BLOCKED;
    }

    /// The word of a lock with priority inheritance has the tid of its owner.
    private static Result tryLockPi(Word word) {
        int value = word.get();
        int owner = value & FUTEX_TID_MASK;
        if (owner == 0) {
            word.set(word.thread.tid() | (value & FUTEX_OWNER_DIED));
            return OK;
        }
        return owner == word.thread.tid() ? EDEADLK : EAGAIN;
    }

    private Result lockPi(Word word, long deadline) {
        Result result = tryLockPi(word);
        if (result != EAGAIN) {
            return result;
        }
        word.set(word.get() | FUTEX_WAITERS);
        word.thread.onSignal = ERESTARTNOINTR;
        return enqueue(word, 0, PI, deadline);
    }

    private Result unlockPi(Word word) {
        if ((word.get() & FUTEX_TID_MASK) != word.thread.tid()) {
            return EPERM;
        }
        ArrayDeque<Waiter> queue = waiting.getOrDefault(word.place(), new ArrayDeque<>());
        queue.removeIf(Waiter::isGone);
        if (queue.isEmpty()) {
            word.set(0);
        } else {
            handOver(queue, 0);
        }
        return OK;
    }

    /// Gives a lock to whoever has waited longest.
    private static void handOver(ArrayDeque<Waiter> queue, int flags) {
        Waiter next = queue.remove();
        next.word.set(next.thread().tid() | flags | (queue.isEmpty() ? 0 : FUTEX_WAITERS));
        next.thread().wakeForGood();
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
                waiter.thread().wakeForGood();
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
        int unused =
                wake(
                        new Word(by, address, false).place(),
                        Integer.MAX_VALUE,
                        FUTEX_BITSET_MATCH_ANY);
        unused =
                wake(
                        new Word(by, address, true).place(),
                        Integer.MAX_VALUE,
                        FUTEX_BITSET_MATCH_ANY);
    }

    /// After a thread or a process has ended. The kernel has marked its robust locks, and knows nothing of who waits for them.
    void wakeAtAbandonedLocks() {
        for (ArrayDeque<Waiter> queue : waiting.values()) {
            queue.removeIf(Waiter::isGone);
            Waiter first = queue.peek();
            if (first == null || !first.isAtAbandonedLock()) {
                continue;
            }
            if (first.bits == PI) {
                handOver(queue, FUTEX_OWNER_DIED);
            } else {
                queue.forEach(waiter -> waiter.thread().wakeForGood());
                queue.clear();
            }
        }
        waiting.values().removeIf(ArrayDeque::isEmpty);
    }

    private Result requeue(Word word, int most, Word second, int mostAtSecond) {
        Place from = word.place();
        Place to = second.place();
        int count = wake(from, most, FUTEX_BITSET_MATCH_ANY);
        ArrayDeque<Waiter> queue = waiting.getOrDefault(from, new ArrayDeque<>());
        queue.removeIf(Waiter::isGone);
        int moved = Math.clamp(mostAtSecond, 0, queue.size());
        for (int i = 0; i < moved; i++) {
            waiting.computeIfAbsent(to, each -> new ArrayDeque<>()).add(queue.remove());
        }
        return Result.of(count + moved);
    }

    /// Changes the second word, wakes those at the first, and those at the second if it had a certain value.
    private Result wakeOp(Word word, int most, Word second, int mostAtSecond, int code) {
        int operand = code << 8 >> 20;
        if ((code >> 28 & FUTEX_OP_OPARG_SHIFT) != 0) {
            operand = 1 << operand;
        }
        int compared = code << 20 >> 20;
        int old = second.get();
        int changed =
                switch (code >> 28 & 7) {
                    case FUTEX_OP_SET -> operand;
                    case FUTEX_OP_ADD -> old + operand;
                    case FUTEX_OP_OR -> old | operand;
                    case FUTEX_OP_ANDN -> old & ~operand;
                    default -> old ^ operand;
                };
        second.set(changed);
        boolean also =
                switch (code >> 24 & 15) {
                    case FUTEX_OP_CMP_EQ -> old == compared;
                    case FUTEX_OP_CMP_NE -> old != compared;
                    case FUTEX_OP_CMP_LT -> old < compared;
                    case FUTEX_OP_CMP_LE -> old <= compared;
                    case FUTEX_OP_CMP_GT -> old > compared;
                    default -> old >= compared;
                };
        int count = wake(word.place(), most, FUTEX_BITSET_MATCH_ANY);
        return Result.of(
                also ? count + wake(second.place(), mostAtSecond, FUTEX_BITSET_MATCH_ANY) : count);
    }
}
