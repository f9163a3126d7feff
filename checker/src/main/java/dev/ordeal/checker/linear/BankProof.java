package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Bank.Transfer;
import dev.ordeal.checker.model.Call;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Verifies a [BankWindow] with none of the code that found it. It goes through the returns in their order, and keeps every
/// state that the bank can have. It allows overdrafts and takes a missing account for an empty one, which can only excuse.
///
/// It first uses only the operations of the window. If earlier reads are needed to show that some unanswered transfers were
/// already spent, it begins again at the start of the history.
public final class BankProof {
    private static final long STEPS_FOR_WINDOW = 3_000_000;
    private static final int BYTES_A_STATE = 500;

    private final History history;
    private final Budget budget;
    private final Map<Integer, Transfer> unanswered = new LinkedHashMap<>();
    private final Map<Integer, Call> open = new LinkedHashMap<>();

    /// @param balances without empty accounts; null before the first read, if they are unknown
    /// @param done the open operations that have taken effect
    /// @param spent the unanswered transfers that have taken effect
    private record State(
            @Nullable Map<String, Long> balances, Set<Integer> done, Set<Integer> spent) {
        boolean dominates(State other) {
            return done.equals(other.done)
                    && other.spent.containsAll(spent)
                    && Objects.equals(balances, other.balances);
        }
    }

    private BankProof(History history, Budget budget) {
        this.history = history;
        this.budget = budget;
    }

    /// Whether the history has no order up to a read among these operations, and they include the transfers since the read before it.
    ///
    /// @throws Exhausted if the result is unknown
    public static boolean holds(History history, Bank bank, int[] window, Budget budget) {
        if (window.length == 0
                || Arrays.stream(window)
                        .anyMatch(i ->
                                i < 0
                                        || i >= history.size()
                                        || history.outcome(i) != Outcome.OK
                                        || history.keyId(i) != history.keyId(window[0]))) {
            return false;
        }
        List<Integer> all =
                IntStream.range(0, history.size())
                        .filter(i ->
                                history.keyId(i) == history.keyId(window[0])
                                        && history.outcome(i) != Outcome.FAILED)
                        .boxed()
                        .toList();
        Bank.Accounts start = bank.initial();
        if (all.size() > 1
                && history.f(all.getFirst()).equals("write")
                && precedes(history, all.getFirst(), all.get(1))) {
            start = bank.step(start, Call.of(history, all.getFirst())).orElseThrow();
            all = all.subList(1, all.size());
        }
        if (all.stream().anyMatch(i -> history.f(i).equals("write"))) {
            return false;
        }
        Set<Integer> shown = Arrays.stream(window).boxed().collect(Collectors.toSet());
        // Without the earlier operations, a later read of the window may be the first wrong one.
        int wrongInWindow = wrongWithin(history, all, shown, budget.part(STEPS_FOR_WINDOW));
        if (isShownWithItsTransfers(wrongInWindow, history, all, shown)) {
            return true;
        }
        int wrong =
                new BankProof(history, budget)
                        .firstWrong(all, start.known() ? withoutZeros(start.amounts()) : null);
        return isShownWithItsTransfers(wrong, history, all, shown);
    }

    private static boolean precedes(History history, int one, int other) {
        return history.returnRank(one) < history.invokeRank(other);
    }

    /// Leaves out the other reads, and all that precedes the window's own.
    private static int wrongWithin(
            History history, List<Integer> all, Set<Integer> shown, Budget budget) {
        List<Integer> reads = shown.stream().filter(i -> history.f(i).equals("read")).toList();
        List<Integer> near =
                all.stream()
                        .filter(i -> shown.contains(i) || !history.f(i).equals("read"))
                        .filter(i -> !reads.stream().allMatch(read -> precedes(history, i, read)))
                        .filter(i -> !reads.stream().allMatch(read -> precedes(history, read, i)))
                        .toList();
        try {
            return new BankProof(history, budget).firstWrong(near, null);
        } catch (Exhausted e) {
            return -1;
        } finally {
            budget.release();
        }
    }

    private static boolean isShownWithItsTransfers(
            int wrong, History history, List<Integer> all, Set<Integer> shown) {
        if (!shown.contains(wrong)) {
            return false;
        }
        int good =
                shown.stream()
                        .filter(i -> history.f(i).equals("read") && precedes(history, i, wrong))
                        .max(Comparator.naturalOrder())
                        .orElse(-1);
        return all.stream()
                .filter(i -> history.f(i).equals("transfer") && precedes(history, i, wrong))
                .filter(i -> good < 0 || precedes(history, good, i))
                .allMatch(shown::contains);
    }

    /// The operation at whose return no state is left; -1 if there is none.
    private int firstWrong(List<Integer> operations, @Nullable Map<String, Long> start) {
        List<State> states = List.of(new State(start, Set.of(), Set.of()));
        Deque<Integer> later = new ArrayDeque<>(operations);
        for (int due :
                operations.stream()
                        .filter(i -> history.outcome(i) == Outcome.OK)
                        .sorted(Comparator.comparingInt(history::returnRank))
                        .toList()) {
            while (!later.isEmpty() && !precedes(history, due, later.getFirst())) {
                int i = later.removeFirst();
                if (history.outcome(i) == Outcome.OK) {
                    open.put(i, Call.of(history, i));
                } else if (history.f(i).equals("transfer")) {
                    unanswered.put(i, Transfer.of(Call.of(history, i)));
                }
            }
            states = afterReturn(due, states);
            open.remove(due);
            budget.release();
            if (states.isEmpty()) {
                return due;
            }
        }
        return -1;
    }

    private List<State> afterReturn(int due, List<State> before) {
        PriorityQueue<State> queue =
                new PriorityQueue<>(Comparator.comparingInt(state -> state.spent.size()));
        queue.addAll(before);
        Map<Set<Integer>, List<State>> seen = new HashMap<>();
        List<State> after = new ArrayList<>();
        while (!queue.isEmpty()) {
            State state = queue.remove();
            List<State> similar = seen.computeIfAbsent(state.done, first -> new ArrayList<>());
            budget.steps(1L + similar.size());
            if (similar.stream().anyMatch(other -> other.dominates(state))) {
                continue;
            }
            similar.add(state);
            if (state.done.contains(due)) {
                Set<Integer> done = new HashSet<>(state.done);
                done.remove(due);
                after.add(new State(state.balances, done, state.spent));
                continue;
            }
            open.forEach((i, call) -> {
                if (!state.done.contains(i)) {
                    queue.addAll(successors(state, call, with(state.done, i)));
                }
            });
        }
        return after;
    }

    private List<State> successors(State state, Call call, Set<Integer> done) {
        budget.take(BYTES_A_STATE);
        Map<String, Long> balances = state.balances;
        if (call.f().equals("transfer")) {
            return List.of(
                    new State(
                            balances == null ? null : after(Transfer.of(call), balances),
                            done,
                            state.spent));
        }
        if (!(call.result() instanceof Result.Value(Object answer))) {
            return List.of(new State(balances, done, state.spent));
        }
        Map<String, Long> seen = withoutZeros(Bank.balances(call.f(), answer));
        List<State> states = new ArrayList<>();
        if (balances == null) {
            states.add(new State(seen, done, state.spent));
        } else if (total(balances) == total(seen)) {
            List<Map.Entry<Integer, Transfer>> unspent =
                    unanswered.entrySet().stream()
                            .filter(it -> !state.spent.contains(it.getKey()))
                            .toList();
            spend(
                    balances,
                    seen,
                    unspent,
                    state.spent,
                    spent -> states.add(new State(seen, done, spent)));
        }
        return Collections.unmodifiableList(states);
    }

    /// Spends unanswered transfers in all ways that lead to the balances of a read. They are never needed earlier, since transfers commute.
    private void spend(
            Map<String, Long> balances,
            Map<String, Long> seen,
            List<Map.Entry<Integer, Transfer>> unspent,
            Set<Integer> spent,
            Consumer<Set<Integer>> onFit) {
        budget.steps(1L + unspent.size());
        if (balances.equals(seen)) {
            budget.take(BYTES_A_STATE);
            onFit.accept(spent);
            return;
        }
        // Each wrong balance needs one of the transfers that bring it nearer. Those of any one
        // account cover all ways.
        List<Map.Entry<Integer, Transfer>> fewest = unspent;
        Set<String> accounts = new HashSet<>(balances.keySet());
        accounts.addAll(seen.keySet());
        for (String account : accounts) {
            long lacking = seen.getOrDefault(account, 0L) - balances.getOrDefault(account, 0L);
            List<Map.Entry<Integer, Transfer>> helpful = new ArrayList<>();
            double reach = 0;
            for (Map.Entry<Integer, Transfer> each : unspent) {
                long gain = Long.signum(lacking) * gain(each.getValue(), account);
                if (gain > 0) {
                    helpful.add(each);
                    reach += (double) gain;
                }
            }
            if (reach < (double) Math.abs(lacking)) {
                return;
            }
            fewest = lacking != 0 && helpful.size() < fewest.size() ? helpful : fewest;
        }
        List<Map.Entry<Integer, Transfer>> rest = new ArrayList<>(unspent);
        for (Map.Entry<Integer, Transfer> next : fewest) {
            if (rest.remove(next)) {
                spend(
                        after(next.getValue(), balances),
                        seen,
                        rest,
                        with(spent, next.getKey()),
                        onFit);
                rest.removeIf(other -> other.getValue().equals(next.getValue()));
            }
        }
    }

    private static long gain(Transfer transfer, String account) {
        return (transfer.to().equals(account) ? transfer.amount() : 0)
                - (transfer.from().equals(account) ? transfer.amount() : 0);
    }

    private static Map<String, Long> after(Transfer transfer, Map<String, Long> before) {
        Map<String, Long> balances = new HashMap<>(before);
        balances.merge(transfer.from(), -transfer.amount(), Long::sum);
        balances.merge(transfer.to(), transfer.amount(), Long::sum);
        return withoutZeros(balances);
    }

    private static Map<String, Long> withoutZeros(Map<String, Long> balances) {
        Map<String, Long> copy = new HashMap<>(balances);
        copy.values().removeIf(balance -> balance == 0);
        return copy;
    }

    private static long total(Map<String, Long> balances) {
        return balances.values().stream().mapToLong(Long::longValue).sum();
    }

    private static Set<Integer> with(Set<Integer> some, int more) {
        Set<Integer> all = new HashSet<>(some);
        all.add(more);
        return all;
    }
}
