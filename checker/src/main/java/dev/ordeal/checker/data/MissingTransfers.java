package dev.ordeal.checker.data;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.lag.Commits;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Bank.Transfer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Finds the reads of a bank that lack an acknowledged transfer. Transfers commute, so the balances must be the opening ones after all
/// acknowledged transfers and any of the uncertain ones. Balances do not tell which transfer is missing, so the last one stands for all.
final class MissingTransfers implements Commits {
    private static final int BYTES_A_STATE = 400;

    private final History history;
    private final Budget budget;

    /// The balances before the history; empty if it must write them.
    private final Map<String, Long> initial;

    /// A state of the search for uncertain transfers that explain a read.
    ///
    /// @param decided how many of them it has taken or left out
    /// @param surplus for each account, how much more the read found than is explained so far; without zeros
    private record State(int decided, Map<String, Long> surplus) {
        long distance() {
            return surplus.values().stream().mapToLong(Math::abs).sum();
        }
    }

    MissingTransfers(History history, Map<String, Long> initial, Budget budget) {
        this.history = history;
        this.initial = initial;
        this.budget = budget;
    }

    private IntStream acknowledgedTransfers() {
        return IntStream.range(0, history.size())
                .filter(i -> history.f(i).equals("transfer") && history.outcome(i) == Outcome.OK);
    }

    @Override
    public long count() {
        return acknowledgedTransfers().count();
    }

    @Override
    public Set<Integer> changedKeys() {
        return acknowledgedTransfers()
                .mapToObj(history::keyId)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    @Override
    public List<Integer> findKeysReadBy(int operation) {
        boolean lacksAnswer =
                history.outcome(operation) == Outcome.OK
                        && history.resultId(operation) == Values.NONE;
        return history.f(operation).equals("read") && !lacksAnswer
                ? List.of(history.keyId(operation))
                : List.of();
    }

    /// @throws IllegalArgumentException if the opening balances are unknown, or may have been written again
    @Override
    public List<Integer> findMissing(int read, int key) {
        int[] transfers = findEffective(key, "transfer", read);
        Object answer = history.values().get(history.resultId(read));
        Map<String, Long> surplus = new HashMap<>();
        if (answer != null) {
            Bank.balances("read", answer).forEach((account, sum) -> add(surplus, account, sum));
        }
        int[] writes = findEffective(key, "write", read);
        readOpening(writes).forEach((account, sum) -> add(surplus, account, -sum));
        List<Transfer> uncertain = new ArrayList<>();
        int last = -1;
        for (int i : transfers) {
            budget.step();
            Transfer transfer = Transfer.of(history.argument(i));
            if (history.returnRank(i) < history.invokeRank(read)) {
                explain(surplus, transfer);
                last = i;
            } else {
                uncertain.add(transfer);
            }
        }
        if (last < 0 || canExplain(surplus, uncertain)) {
            return List.of();
        }
        int firstRank = history.invokeRank(transfers[0]);
        if (IntStream.of(writes).anyMatch(write -> history.returnRank(write) > firstRank)) {
            throw new IllegalArgumentException(
                    "the final balances do not follow from the acknowledged transfers, but a write of the balances may have come after some of these: let it succeed before the first transfer");
        }
        return List.of(last);
    }

    /// Finds the operations of one kind that may have taken effect before a read ended.
    private int[] findEffective(int key, String f, int read) {
        return history.operationsOnKey(key)
                .filter(i -> history.f(i).equals(f) && history.outcome(i) != Outcome.FAILED)
                .filter(i -> history.invokeRank(i) < history.returnRank(read))
                .toArray();
    }

    private Map<String, Long> readOpening(int[] writes) {
        Map<String, Long> opening = new HashMap<>(initial);
        for (int write : writes) {
            opening.putAll(Bank.balances("write", history.argument(write)));
        }
        if (opening.isEmpty()) {
            throw new IllegalArgumentException(
                    "the final balances cannot be compared with the transfers: --initial says the first balances");
        }
        return opening;
    }

    /// Whether some of the transfers add up to the surplus. The search continues from the state that is nearest to it, because many
    /// uncertain transfers have too many sums to list, and nearly always explain it.
    private boolean canExplain(Map<String, Long> surplus, List<Transfer> transfers) {
        if (surplus.values().stream().mapToLong(Long::longValue).sum() != 0) {
            return false;
        }
        Set<State> seen = new HashSet<>();
        Queue<State> open =
                new PriorityQueue<>(
                        Comparator.comparingLong(State::distance).thenComparingInt(State::decided));
        open.add(new State(0, surplus));
        Budget part = budget.part();
        try {
            while (!open.isEmpty()) {
                part.step();
                State state = open.remove();
                if (state.surplus.isEmpty()) {
                    return true;
                }
                if (state.decided < transfers.size() && seen.add(state)) {
                    part.take(BYTES_A_STATE);
                    Map<String, Long> rest = new HashMap<>(state.surplus);
                    explain(rest, transfers.get(state.decided));
                    open.add(new State(state.decided + 1, rest));
                    open.add(new State(state.decided + 1, state.surplus));
                }
            }
            return false;
        } finally {
            part.release();
        }
    }

    /// Takes the effect of a transfer out of the surplus.
    private static void explain(Map<String, Long> surplus, Transfer transfer) {
        add(surplus, transfer.from(), transfer.amount());
        add(surplus, transfer.to(), -transfer.amount());
    }

    private static void add(Map<String, Long> amounts, String account, long amount) {
        amounts.merge(account, amount, Long::sum);
        amounts.remove(account, 0L);
    }

    @Override
    public String describeChange(int commit, int key) {
        return "was the last of the transfers of "
                + (key == Values.NONE ? "the bank" : Descriptions.value(history.values().get(key)));
    }

    @Override
    public String describeAnswer(int read, int key) {
        return Descriptions.value(history.values().get(history.resultId(read)))
                + ", which is not what these transfers leave";
    }
}
