package dev.ordeal.benchmarks.service;

import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.plan.Scenario;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Makes a [MemoryStore] lose data once, as soon as it can after a given time.
public final class DataLoss {
    private static final long MINUTE_NANOS = 60_000_000_000L;

    /// By then, the client has the acknowledgement of a change.
    private static final long ACKNOWLEDGED_NANOS = 20_000_000;

    public enum Kind {
        NONE,
        /// The last acknowledged change of a key, just before an operation whose answer shows that.
        CHANGE,
        /// All data of a key that has not changed since the first minute.
        OLD_KEY;

        /// The name of the planted bug.
        String at(Duration time) {
            return name() + "@" + time;
        }

        public Scenario plantedIn(Scenario plan) {
            return this == NONE ? plan : plan.planting(at(timeIn(plan)));
        }
    }

    /// Minute 55 of an hour.
    static Duration timeIn(Scenario plan) {
        return plan.spec().time().multipliedBy(11).dividedBy(12);
    }

    /// @param before the state of the key before it
    /// @param isCertain whether the store answered it
    private record Change(@Nullable Object before, long atNanos, boolean isCertain) {}

    private final KeyStates states;
    private final long fromNanos;
    private final Map<String, Change> lastChanges = new LinkedHashMap<>();

    /// Keys on which a change was neither made nor answered. It might explain the loss.
    private final Set<String> doubtful = new HashSet<>();

    /// Keys with an unanswered delete. It may take effect at any time, so no history can show that they were lost.
    private final Set<String> maybeDeleted = new HashSet<>();

    private Kind pending;

    DataLoss(String bug, KeyStates states) {
        String[] parts = bug.split("@", 2);
        this.states = states;
        pending = Kind.valueOf(parts[0]);
        fromNanos = Duration.parse(parts[1]).toNanos();
    }

    private static List<String> keys(Operation operation) {
        return operation.key() == null
                ? operation.steps().stream().map(Operation.Step::key).toList()
                : List.of(operation.key());
    }

    void noteDropped(Operation operation) {
        if (!operation.reads()) {
            doubtful.addAll(keys(operation));
        }
        noteUnanswered(operation);
    }

    private void noteUnanswered(Operation operation) {
        if (operation.f().equals(Operation.DELETE)) {
            maybeDeleted.add(operation.requiredKey());
        }
    }

    /// Applies an operation, perhaps after the loss.
    Completion apply(Operation operation, long nowNanos, boolean isAnswered) {
        if (pending == Kind.NONE) {
            return states.apply(operation, nowNanos);
        }
        if (!isAnswered) {
            noteUnanswered(operation);
        }
        if (isAnswered
                && nowNanos >= fromNanos
                && (pending == Kind.CHANGE ? loseChange(operation, nowNanos) : loseOldKey())) {
            pending = Kind.NONE;
        }
        KeyStates before = copy(operation);
        Completion completion = states.apply(operation, nowNanos);
        for (String key : keys(operation)) {
            if (!Objects.equals(before.byKey.get(key), states.byKey.get(key))) {
                lastChanges.put(key, new Change(before.byKey.get(key), nowNanos, isAnswered));
            }
        }
        return completion;
    }

    private KeyStates copy(Operation operation) {
        KeyStates copy = new KeyStates();
        keys(operation).forEach(key -> copy.set(key, states.byKey.get(key)));
        return copy;
    }

    private boolean loseChange(Operation next, long nowNanos) {
        String key = keys(next).getFirst();
        Change last = lastChanges.get(key);
        if (last == null
                || !last.isCertain
                || last.atNanos < fromNanos
                || nowNanos - last.atNanos < ACKNOWLEDGED_NANOS) {
            return false;
        }
        if (last.before == null && states.byKey.get(key) instanceof Map) {
            return false; // The lost opening of a bank is much easier to find than a lost transfer.
        }
        KeyStates without = copy(next);
        without.set(key, last.before);
        Completion wrong = without.apply(next, nowNanos);
        if (!(wrong instanceof Completion.Ok ok && ok.seen() instanceof Result.Value)
                || wrong.equals(copy(next).apply(next, nowNanos))) {
            return false;
        }
        states.set(key, last.before);
        return true;
    }

    /// It takes the longest list, because the final reads of a queue have unknown outcomes too.
    private boolean loseOldKey() {
        lastChanges.entrySet().stream()
                .filter(last -> last.getValue().isCertain && last.getValue().atNanos < MINUTE_NANOS)
                .map(Map.Entry::getKey)
                .filter(key -> states.byKey.containsKey(key) && !maybeDeleted.contains(key))
                .max(
                        Comparator.comparing((String key) -> !doubtful.contains(key))
                                .thenComparingInt(key -> states.list(key).size()))
                .ifPresent(states.byKey::remove);
        return true;
    }
}
