package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.lag.FinalRound;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Decides whether reads of an old value show that a newer one is gone, or may come from nodes that lag.
record LossOrLag(History history) {
    /// Without a fault, a value that is missing for less than this may still be on its way.
    private static final long SETTLED_NANOS = 2_000_000_000L;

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
                lastNanos >= rounds.first() || (reads.size() > 1 && coverAllNodes(reads));
        return allLackIt
                && (lastNanos - newer.returnedNanos() >= SETTLED_NANOS
                        || hasFaultBetween(newer.invokedNanos(), lastNanos));
    }

    /// Whether each node that answers reads from then on has answered one of these.
    private boolean coverAllNodes(List<Operation> reads) {
        Set<String> nodes =
                reads.stream()
                        .map(Operation::node)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet());
        return IntStream.range(reads.getFirst().index(), history.size())
                .filter(i ->
                        history.outcome(i) == Outcome.OK && Operation.reads(history.f(i), null))
                .mapToObj(history::node)
                .filter(Objects::nonNull)
                .allMatch(nodes::contains);
    }

    private boolean hasFaultBetween(long fromNanos, long toNanos) {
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
