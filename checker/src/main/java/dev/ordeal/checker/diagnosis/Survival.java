package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.Damage.Fate;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.lag.FinalRound;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// What a record says, beyond the operations of one key, about whether a write survived: which reads are final, what the nodes have
/// committed, and how long reads have lagged.
final class Survival {
    private final History history;
    private final LossOrLag lossOrLag;
    private final IntPredicate isCommitted;
    private final long finalNanos;

    /// Whether the history says which reads are final. One of a run does, also if it was cut short and has none.
    private final boolean marksFinalReads;

    private long longestLagNanos;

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

    /// Notes how far behind a stale read was.
    void noteLag(Miss miss) {
        if (miss.fate() == Fate.SURVIVED) {
            longestLagNanos = Math.max(longestLagNanos, measureAge(miss));
        }
    }

    /// Makes the fate of a lost write unknown if the final reads came so soon after it that all nodes may still have [lagged][#noteLag].
    Miss doubtEarlyLoss(Miss miss) {
        return miss.fate() == Fate.LOST && mayBeOnItsWay(miss) ? miss.with(Fate.UNKNOWN) : miss;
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
}
