package dev.ordeal.checker.lag;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Backdated;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.linear.Decision;
import dev.ordeal.checker.linear.Linearizability;
import dev.ordeal.checker.linear.Verifier;
import dev.ordeal.checker.model.Access;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Register;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Decides whether the changes of each key have a linearization in which each read returns a state that the key had at
/// some time before the read ended.
///
/// That is exactly linearizability of the history in which the reads begin at its start. To keep few of them open at a
/// time, reads that others imply are left out, and a read of a register begins only with the first write of its value.
public final class LaggingReads {
    private final History history;
    private final Model<?> model;

    /// For each operation, the rank at which it begins if reads lag.
    private final int[] invokeRanks;

    private record KeyValue(int key, int value) {}

    private record Observation(int f, int argument, KeyValue result) {}

    public LaggingReads(History history, Model<?> model) {
        this.history = history;
        this.model = model;
        this.invokeRanks = IntStream.range(0, history.size()).map(history::invokeRank).toArray();
        backdateReads();
    }

    /// Whether an operation is an answered read. A refused compare-and-set is none, and so must not lag.
    public boolean isRead(int operation) {
        return history.outcome(operation) == Outcome.OK
                && model.readOnly(Call.of(history, operation));
    }

    /// Whether an operation wrote or read the value with this number.
    public boolean leavesOrReads(int operation, int value) {
        return written(operation).map(KeyValue::value).orElse(history.resultId(operation)) == value;
    }

    private void backdateReads() {
        boolean valuesNeedWriters =
                model instanceof Register
                        && IntStream.range(0, history.size())
                                .allMatch(i -> model.accesses().containsKey(history.f(i)));
        Map<KeyValue, Integer> firstSent = new HashMap<>();
        Set<KeyValue> acknowledged = new HashSet<>();
        Set<Observation> observed = new HashSet<>();
        int[] operationAt = history.operationByRank();
        for (int rank = 0; rank < operationAt.length; rank++) {
            int i = operationAt[rank];
            if (rank == history.invokeRank(i)) {
                written(i).ifPresent(value -> firstSent.putIfAbsent(value, history.invokeRank(i)));
            } else if (isRead(i)) {
                KeyValue seen = new KeyValue(history.keyId(i), history.resultId(i));
                boolean isImplied =
                        !observed.add(new Observation(history.fId(i), history.argumentId(i), seen))
                                || (model.accesses().get(history.f(i)) == Access.READ
                                        && acknowledged.contains(seen))
                                || fitsInitialState(model, i);
                int earliest = valuesNeedWriters ? firstSent.getOrDefault(seen, invokeRanks[i]) : 0;
                invokeRanks[i] = isImplied ? Backdated.LEFT_OUT : earliest;
            } else if (history.outcome(i) == Outcome.OK) {
                written(i).ifPresent(acknowledged::add);
            }
        }
    }

    private <S> boolean fitsInitialState(Model<S> typed, int read) {
        return typed.step(typed.initial(), Call.of(history, read)).isPresent();
    }

    /// The value that a write or a compare-and-set leaves if it takes effect.
    private Optional<KeyValue> written(int operation) {
        Access access = model.accesses().get(history.f(operation));
        int argument = history.argumentId(operation);
        Values values = history.values();
        if (access == Access.CAS && values.isList(argument) && values.listSize(argument) == 2) {
            return Optional.of(new KeyValue(history.keyId(operation), values.element(argument, 1)));
        }
        return access == Access.WRITE
                ? Optional.of(new KeyValue(history.keyId(operation), argument))
                : Optional.empty();
    }

    /// Returns the decisions for the keys that are violated or undecided, by [History#keyId].
    ///
    /// @param keys selects the keys to decide
    /// @param currentReads the reads that must not lag
    public Map<Integer, Decision> unexplained(
            IntPredicate keys, Set<Integer> currentReads, Bounds bounds) {
        int[] ranks = invokeRanks.clone();
        currentReads.forEach(read -> ranks[read] = history.invokeRank(read));
        Arrays.setAll(ranks, i -> keys.test(history.keyId(i)) ? ranks[i] : Backdated.LEFT_OUT);
        Backdated copy = new Backdated(history, ranks);
        Map<Integer, Decision> unexplained = new LinkedHashMap<>();
        List<int[]> orders = new ArrayList<>();
        for (var result : Linearizability.check(copy.history(), model, bounds)) {
            if (result.operations() == 0) {
                continue;
            }
            int key = history.keyId(copy.originals(result.part().operation(0))[0]);
            switch (result.decision()) {
                case Decision.Linearizable(int[] order) -> orders.add(order);
                case Decision.NotLinearizable violated ->
                        unexplained.put(
                                key,
                                new Decision.NotLinearizable("", copy.originals(violated.core())));
                case Decision.Open open -> unexplained.put(key, new Decision.Open(open.why()));
                case Decision.Unfit(String why) -> unexplained.put(key, new Decision.Open(why));
            }
        }
        if (unexplained.isEmpty()) {
            Optional<String> wrong = Verifier.refute(copy.history(), model, orders, bounds.start());
            if (wrong.isPresent()) {
                throw new IllegalStateException(
                        "a witness of ours is wrong, please report this history: " + wrong.get());
            }
        }
        return unexplained;
    }
}
