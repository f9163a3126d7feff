package dev.ordeal.checker.data;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.diagnosis.Diagnosis;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Two processes never hold a lock at the same time, and fencing tokens increase.
///
/// A process certainly held the lock from the end of its acquire to the beginning of its release, if the release succeeded, because
/// the system then confirmed it. If the release was refused or has no response, the lease may have expired earlier, and only
/// [HeldLocks] can tell. O(operations · log operations).
public final class LockHolders extends DataRules {
    public static final String NAME = "lock";

    private static final int BYTES_AN_OPERATION = 120;

    public LockHolders(History history, Budget budget) {
        super(NAME, history, budget);
    }

    /// A process certainly held the lock between these two operations.
    private record Hold(int acquire, int release) {}

    private static final class Lock {
        final List<Integer> acquires = new ArrayList<>();
        final List<Hold> holds = new ArrayList<>();

        /// For each process, an acquire that no release has followed yet.
        final Map<Integer, Integer> held = new HashMap<>();
    }

    @Override
    public Finding check() {
        budget.take((long) BYTES_AN_OPERATION * history.size());
        Map<Integer, Lock> locks = new TreeMap<>();
        for (int i = 0; i < history.size(); i++) {
            budget.step();
            Lock lock = locks.computeIfAbsent(history.keyId(i), id -> new Lock());
            boolean ok = history.outcome(i) == Outcome.OK;
            switch (history.f(i)) {
                case "acquire", "lock" -> {
                    if (ok) {
                        lock.acquires.add(i);
                        lock.held.put(history.processId(i), i);
                    }
                }
                case "release", "unlock" -> {
                    Integer acquire = lock.held.remove(history.processId(i));
                    if (ok
                            && acquire != null
                            && history.argumentId(acquire) == history.argumentId(i)) {
                        lock.holds.add(new Hold(acquire, i));
                    }
                }
                default -> throw unknown(i, "acquire, release");
            }
        }
        int holds = 0;
        for (Lock lock : locks.values()) {
            holds += lock.holds.size();
            exclusive(lock);
            tokens(lock.acquires);
        }
        if (holds == 0) {
            open("no lock was acquired and released, so this proves nothing");
        }
        String valid = "locks were held %s times, and never by two".formatted(holds);
        return finding(valid, Compared.of(holds, Unit.HOLD), Map.of("holds", holds));
    }

    /// Finds an acquire that succeeded while another process held the lock, or two processes that held it at the same time.
    private void exclusive(Lock lock) {
        Map<Integer, Hold> byAcquire = new HashMap<>();
        lock.holds.forEach(hold -> byAcquire.put(hold.acquire, hold));
        // By the end of the acquire: of the holds that began before it, the one that lasted
        // longest.
        TreeMap<Integer, Hold> longest = new TreeMap<>();
        lock.holds.sort(Comparator.comparingInt(hold -> history.returnRank(hold.acquire)));
        Hold last = null;
        for (Hold hold : lock.holds) {
            budget.step();
            if (last == null || end(hold) > end(last)) {
                last = hold;
            }
            longest.put(history.returnRank(hold.acquire), last);
        }
        for (int acquire : lock.acquires) {
            budget.step();
            // Whoever continued to hold the lock held it at the end of the acquire; others at some
            // time during it.
            boolean kept = byAcquire.containsKey(acquire);
            int from = kept ? history.returnRank(acquire) : history.invokeRank(acquire);
            var before = longest.lowerEntry(from);
            Hold other = before == null ? null : before.getValue();
            if (other != null && end(other) > history.returnRank(acquire)) {
                broken(
                        Diagnosis.TWO_HOLDERS + ": %s succeeded while %s had the lock, until %s",
                        the(acquire),
                        the(other.acquire),
                        the(other.release));
            }
        }
    }

    private int end(Hold hold) {
        return history.invokeRank(hold.release);
    }

    /// A token is greater than those of all acquires that ended before its own acquire began.
    private void tokens(List<Integer> acquires) {
        List<Integer> byInvocation = acquires.stream().filter(it -> token(it) != null).toList();
        List<Integer> byReturn = new ArrayList<>(byInvocation);
        byReturn.sort(Comparator.comparingInt(history::returnRank));
        int next = 0;
        int greatest = -1;
        for (int acquire : byInvocation) {
            budget.step();
            for (; history.returnRank(byReturn.get(next)) < history.invokeRank(acquire); next++) {
                int ended = byReturn.get(next);
                if (greatest < 0 || number(ended) > number(greatest)) {
                    greatest = ended;
                }
            }
            if (greatest >= 0 && number(acquire) <= number(greatest)) {
                broken(
                        "fencing token does not grow: %s was given a token that is not greater than that of %s, which had ended before",
                        the(acquire), the(greatest));
            }
        }
    }

    private long number(int acquire) {
        return Objects.requireNonNull(token(acquire));
    }

    private @Nullable Long token(int acquire) {
        int result = history.resultId(acquire);
        // A recorded answer may repeat the owner.
        boolean known = result > Values.ABSENT && result != history.argumentId(acquire);
        return known && history.values().get(result) instanceof Long token ? token : null;
    }
}
