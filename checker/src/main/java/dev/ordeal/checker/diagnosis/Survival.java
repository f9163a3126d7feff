package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.Damage.Fate;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.lag.FinalRound;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// What a record says, beyond the operations of one key, about whether a write survived: which reads are final, what the nodes have
/// committed, and which nodes lagged.
final class Survival {
    private final History history;
    private final LossOrLag lossOrLag;
    private final IntPredicate isCommitted;
    private final long finalNanos;

    /// Whether the history says which reads are final. One of a run does, also if it was cut short and has none.
    private final boolean marksFinalReads;

    /// A time in which a node acknowledged no change.
    ///
    /// @param earlierChanges the number of changes that it had acknowledged before
    private record PassivePeriod(String node, int earlierChanges) {}

    private long longestLagNanos;

    private final Set<PassivePeriod> laggingPeriods = new HashSet<>();

    /// For each node, the changes that it has acknowledged. It is computed on first use.
    private @Nullable Map<String, List<Integer>> changesByNode;

    /// Computed on first use.
    private @Nullable Partitions partitions;

    /// @param isCommitted whether the log on which all nodes agree has an operation
    Survival(History history, LossOrLag lossOrLag, IntPredicate isCommitted) {
        this.history = history;
        this.lossOrLag = lossOrLag;
        this.isCommitted = isCommitted;
        finalNanos =
                FinalRound.allIn(history).stream()
                        .reduce(history.enteredNanos(RunPhase.FINAL), Math::min);
        marksFinalReads =
                finalNanos != Long.MAX_VALUE
                        || history.enteredNanos(RunPhase.LOAD) != Long.MAX_VALUE
                        || IntStream.range(0, history.size()).anyMatch(history::isMarkedFinal);
    }

    boolean isRead(int operation) {
        return history.onlyReads(operation) || history.f(operation).equals("watch");
    }

    boolean isAcknowledgedChange(int operation) {
        return history.outcome(operation) == Outcome.OK && !isRead(operation);
    }

    boolean isFinal(int operation) {
        return history.isMarkedFinal(operation) || history.invokedNanos(operation) >= finalNanos;
    }

    boolean isCommitted(int write) {
        return isCommitted.test(write);
    }

    /// Finds the last final read of each node.
    ///
    /// @param reads the answered reads of one key, in the order of their calls
    List<Integer> findLastAnswers(List<Integer> reads) {
        Map<String, Integer> byNode = new HashMap<>();
        reads.stream()
                .filter(this::isFinal)
                .forEach(read -> byNode.put(String.valueOf(history.answeringNode(read)), read));
        return byNode.values().stream().sorted().toList();
    }

    /// Whether the last reads of a key stand for final ones. They do in a history that marks none, if every node has answered one.
    boolean areImplicitlyFinal(List<Integer> lastReads) {
        return !marksFinalReads
                && lossOrLag.coverAllNodes(lastReads.stream().map(history::operation).toList());
    }

    /// Whether every node lacked a write after a fault, in a store that never lags. Then it is lost, even if it is overwritten later.
    ///
    /// @param reads those that have missed it, in the order of their calls
    boolean isLostInFault(int write, List<Integer> reads) {
        return reads.size() > 1
                && !isCommitted(write)
                && lossOrLag.hasFaultBetween(
                        history.invokedNanos(write), history.invokedNanos(reads.getFirst()))
                && lossOrLag.coverAllNodes(reads.stream().map(history::operation).toList())
                && !lossOrLag.hasLaggingRead();
    }

    /// Notes that the node of a stale read was behind the others at that time.
    void noteLag(Miss miss) {
        String node = history.answeringNode(miss.reader());
        if (miss.fate() == Fate.SURVIVED && node != null) {
            laggingPeriods.add(findPeriod(node, miss.reader()));
        }
        if (miss.fate() == Fate.SURVIVED) {
            longestLagNanos = Math.max(longestLagNanos, measureAge(miss));
        }
    }

    /// Counts a miss of unknown fate as a stale read if its node is [known to have lagged][#noteLag] then, and has acknowledged no
    /// change since another node took the write. Such a node, as a deposed leader, would have missed that write in any case.
    ///
    /// It also doubts a loss if the final reads came so soon after the write that all nodes may still have lagged.
    Miss explainByLag(Miss miss) {
        if (miss.fate() == Fate.LOST && mayBeOnItsWay(miss)) {
            return miss.with(Fate.UNKNOWN);
        }
        String node = history.answeringNode(miss.reader());
        if (miss.fate() != Fate.UNKNOWN || node == null || isFinal(miss.reader())) {
            return miss;
        }
        PassivePeriod period = findPeriod(node, miss.reader());
        return laggingPeriods.contains(period)
                        && period.equals(findPeriod(node, Collections.min(miss.writes())))
                ? miss.with(Fate.SURVIVED)
                : miss;
    }

    /// Counts a miss of unknown fate as a stale read if a partition kept all its writes from the node that answered. That node had to
    /// miss them, so its answer is no sign of a loss.
    Miss explainByPartition(Miss miss) {
        if (miss.fate() != Fate.UNKNOWN || isFinal(miss.reader())) {
            return miss;
        }
        if (partitions == null) {
            partitions = new Partitions(history);
        }
        for (int write : miss.writes()) {
            if (!partitions.separates(write, miss.reader())) {
                return miss;
            }
        }
        return miss.with(Fate.SURVIVED);
    }

    private boolean mayBeOnItsWay(Miss miss) {
        long readNanos = history.invokedNanos(miss.reader());
        long ageNanos = measureAge(miss);
        return isFinal(miss.reader())
                && ageNanos < Math.min(2 * longestLagNanos, LossOrLag.SETTLED_NANOS)
                && !lossOrLag.hasFaultBetween(readNanos - ageNanos, readNanos);
    }

    /// Returns how long before a read the oldest write that it has missed had ended.
    private long measureAge(Miss miss) {
        return history.invokedNanos(miss.reader())
                - history.lastNanos(Collections.min(miss.writes()));
    }

    private PassivePeriod findPeriod(String node, int operation) {
        if (changesByNode == null) {
            changesByNode = new HashMap<>();
            for (int i = 0; i < history.size(); i++) {
                String by = history.answeringNode(i);
                if (by != null && isAcknowledgedChange(i)) {
                    changesByNode.computeIfAbsent(by, _ -> new ArrayList<>()).add(i);
                }
            }
        }
        int place =
                Collections.binarySearch(changesByNode.getOrDefault(node, List.of()), operation);
        return new PassivePeriod(node, place < 0 ? -place - 1 : place);
    }
}
