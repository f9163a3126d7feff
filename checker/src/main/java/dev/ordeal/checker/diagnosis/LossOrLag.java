package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.lag.FinalRound;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
                lastNanos >= rounds.first()
                        || (reads.size() > 1 && coverAllNodes(reads) && !hasLaggingRead());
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

    /// Whether some read has missed an acknowledged write that was read later. In such a store, all nodes may lag at
    /// once, for example after a restart, and only the final reads show what is gone.
    private boolean hasLaggingRead() {
        return IntStream.range(0, history.size())
                .filter(i -> history.outcome(i) == Outcome.OK)
                .mapToObj(history::operation)
                .filter(operation -> operation.key() != null)
                .collect(Collectors.groupingBy(Operation::key))
                .values()
                .stream()
                .anyMatch(LossOrLag::hasLaggingRead);
    }

    /// @param operations the successful ones of a key, in the order of their calls
    private static boolean hasLaggingRead(List<Operation> operations) {
        Map<Object, Operation> writes = new HashMap<>();
        Operation previous = null;
        for (Operation operation : operations) {
            if (operation.f().equals("write")) {
                writes.put(Core.orAbsent(operation.argument()), operation);
            } else if (operation.f().equals("read")) {
                Operation write = Core.seen(operation).map(writes::get).orElse(null);
                if (write != null
                        && previous != null
                        && previous.returnedNanos() < operation.invokedNanos()
                        && hasMissed(previous, write, writes)) {
                    return true;
                }
                previous = operation;
            }
        }
        return false;
    }

    /// @param writes those of the same key, by their values
    private static boolean hasMissed(
            Operation read, Operation write, Map<Object, Operation> writes) {
        Object value = Core.seen(read).orElse(null);
        Operation source = writes.get(value);
        return write.returnedNanos() < read.invokedNanos()
                && (source == null
                        ? Core.orAbsent(null).equals(value)
                        : source.returnedNanos() < write.invokedNanos());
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
