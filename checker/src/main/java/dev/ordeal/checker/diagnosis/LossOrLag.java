package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.lag.FinalRound;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Estimates from the reads of one core whether a newer value is gone, or their nodes lag. Stored bug ids depend on that first
/// impression. [DamageSurvey] decides what is reported.
final class LossOrLag {
    /// Without a fault, a value that is missing for less than this may still be on its way.
    static final long SETTLED_NANOS = 2_000_000_000L;

    private static final int NONE = -1;

    private final History history;

    /// For each node, the index of the last read that it answered. This and the next field are computed on first use.
    private @Nullable Map<String, Integer> lastReadByNode;

    private @Nullable Boolean hasLaggingRead;

    LossOrLag(History history) {
        this.history = history;
    }

    /// @param reads those that found the old value after `newer`, in the order of their calls
    boolean isLoss(Operation newer, List<Operation> reads) {
        if (reads.isEmpty()) {
            return false;
        }
        NavigableSet<Long> rounds = FinalRound.allIn(history);
        if (rounds.isEmpty()) {
            // The ids of stored bugs depend on the names that runs without such rounds have given.
            boolean isRun = history.nemesis(NemesisEvent.PhaseEntered.class).findAny().isPresent();
            return reads.size() > 1 && (isRun || coverAllNodes(reads));
        }
        long lastNanos = reads.getLast().invokedNanos();
        boolean allLackIt =
                lastNanos >= rounds.first()
                        || (reads.size() > 1 && coverAllNodes(reads) && !hasLaggingRead());
        return allLackIt
                && (lastNanos - newer.returnedNanos() >= SETTLED_NANOS
                        || hasFaultBetween(newer.invokedNanos(), lastNanos));
    }

    /// Whether each node that answers reads from then on has answered one of these.
    boolean coverAllNodes(List<Operation> reads) {
        Set<String> nodes =
                reads.stream()
                        .map(Operation::node)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet());
        return lastReadByNode().entrySet().stream()
                .filter(last -> last.getValue() >= reads.getFirst().index())
                .allMatch(last -> nodes.contains(last.getKey()));
    }

    private Map<String, Integer> lastReadByNode() {
        if (lastReadByNode == null) {
            lastReadByNode = new HashMap<>();
            for (int i = 0; i < history.size(); i++) {
                String node = history.node(i);
                if (node != null
                        && history.outcome(i) == Outcome.OK
                        && Operation.reads(history.f(i), null)) {
                    lastReadByNode.put(node, i);
                }
            }
        }
        return lastReadByNode;
    }

    /// Whether some read has missed an acknowledged write that was read later. In such a store, all nodes may lag at
    /// once, for example after a restart, and only the final reads show what is gone.
    boolean hasLaggingRead() {
        if (hasLaggingRead == null) {
            int[] writeByValue = new int[history.values().size()];
            Arrays.fill(writeByValue, NONE);
            hasLaggingRead =
                    history.keyIds()
                            .filter(key -> key > Values.ABSENT)
                            .anyMatch(key -> hasLaggingRead(key, writeByValue));
        }
        return hasLaggingRead;
    }

    /// @param writeByValue the latest successful write of each value. It may be one of a key that was searched before
    private boolean hasLaggingRead(int key, int[] writeByValue) {
        int previous = NONE;
        for (int i :
                history.operationsOnKey(key)
                        .filter(i -> history.outcome(i) == Outcome.OK)
                        .toArray()) {
            if (history.f(i).equals("write")) {
                writeByValue[Math.max(Values.ABSENT, history.argumentId(i))] = i;
            } else if (history.f(i).equals("read")) {
                int write = findSource(i, writeByValue);
                if (write != NONE
                        && previous != NONE
                        && precedes(previous, i)
                        && hasMissed(previous, write, writeByValue)) {
                    return true;
                }
                previous = i;
            }
        }
        return false;
    }

    private boolean hasMissed(int read, int write, int[] writeByValue) {
        int source = findSource(read, writeByValue);
        return precedes(write, read)
                && (source == NONE
                        ? history.resultId(read) == Values.ABSENT
                        : precedes(source, write));
    }

    /// The write of the value that a read saw, to the same key; [#NONE] if there has been none.
    private int findSource(int read, int[] writeByValue) {
        int value = history.resultId(read);
        int write = value == Values.NONE ? NONE : writeByValue[value];
        return write != NONE && history.keyId(write) == history.keyId(read) ? write : NONE;
    }

    private boolean precedes(int one, int other) {
        return history.returnedNanos(one) < history.invokedNanos(other);
    }

    boolean hasFaultBetween(long fromNanos, long toNanos) {
        Set<Object> strikes = new HashSet<>();
        history.nemesis(NemesisEvent.FaultInjected.class)
                .filter(injected -> injected.timeNanos() <= toNanos)
                .forEach(injected -> strikes.add(injected.fault().strike()));
        history.nemesis(NemesisEvent.FaultLifted.class)
                .filter(lifted -> lifted.timeNanos() < fromNanos)
                .forEach(lifted -> strikes.remove(lifted.fault().strike()));
        return !strikes.isEmpty();
    }
}
