package dev.ordeal.checker.data;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Models;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// A bank under snapshot isolation, as Jepsen judges it: a read may be old, but it has every account and the same total. The total is
/// that of the initial balances and the writes, or else that of the first read.
public final class BankSnapshots extends DataRules {
    static final String PREFIX = "snapshot-isolation ";

    private static final String OVERDRAFT = "; --model overdraft-bank allows negative balances";

    private final Bank bank;
    private int reads;

    public BankSnapshots(Bank bank, History history, Budget budget) {
        super(PREFIX + bank.name(), history, budget);
        this.bank = bank;
    }

    /// The bank of a check such as `snapshot-isolation bank from [5, 5]`.
    public static Optional<Bank> bank(String check) {
        return Optional.of(check)
                .filter(name -> name.startsWith(PREFIX))
                .flatMap(name -> Models.named(name.substring(PREFIX.length())))
                .filter(Bank.class::isInstance)
                .map(Bank.class::cast);
    }

    /// What to add to a violation if a read shows a negative balance; otherwise empty.
    static String overdraftHint(Bank bank, History history) {
        Values values = history.values();
        boolean negative =
                IntStream.range(0, history.size())
                        .map(history::resultId)
                        .filter(answer -> values.isMap(answer) || values.isList(answer))
                        .flatMap(answer ->
                                IntStream.range(0, values.listSize(answer))
                                        .map(place -> values.element(answer, place)))
                        .anyMatch(part -> values.isLong(part) && values.asLong(part) < 0);
        return negative && !bank.overdraft() ? OVERDRAFT : "";
    }

    @Override
    public Finding check() {
        Map<Integer, List<Integer>> banks = new LinkedHashMap<>();
        for (int i = 0; i < history.size(); i++) {
            if (!Set.of("write", "transfer", "read").contains(history.f(i))) {
                throw unknown(i, "write, transfer, read");
            }
            if (history.outcome(i) != Outcome.FAILED) {
                banks.computeIfAbsent(history.keyId(i), key -> new ArrayList<>()).add(i);
            }
        }
        banks.values().forEach(this::check);
        if (reads == 0) {
            open("no read can be compared with a total: --initial says the first balances");
        }
        Compared compared = Compared.of(reads, Unit.READ);
        return finding(
                compared.words(Unit.READ) + " had all accounts and the same total",
                compared,
                Map.of("reads", reads));
    }

    private void check(List<Integer> operations) {
        Map<String, Long> opening = new HashMap<>(bank.initial().amounts());
        int opened = -1;
        boolean transfers = false;
        for (int i : operations) {
            transfers |= history.f(i).equals("transfer");
            if (history.f(i).equals("write")) {
                if (transfers) {
                    open("balances were written after a transfer, so the total is unknown");
                    return;
                }
                opening.putAll(Bank.balances("write", history.argument(i)));
                opened = Math.max(opened, history.returnRank(i));
            }
        }
        Object origin = "the bank";
        for (int i : operations) {
            budget.step();
            if (history.f(i).equals("read")
                    && history.resultId(i) != Values.NONE
                    && history.invokeRank(i) > opened) {
                Object answer = history.values().get(history.resultId(i));
                Map<String, Long> seen = Bank.balances("read", answer);
                if (opening.isEmpty()) {
                    opening.putAll(seen);
                    origin = the(i);
                } else {
                    reads++;
                }
                if (Bank.lacksABalance(answer) || !seen.keySet().containsAll(opening.keySet())) {
                    broken("missing balance: %s has none for an account", the(i));
                } else if (total(seen) != total(opening)) {
                    broken(
                            "wrong total: %s shows %s in all, but %s had %s",
                            the(i), total(seen), origin, total(opening));
                } else if (!bank.overdraft()
                        && seen.values().stream().anyMatch(balance -> balance < 0)) {
                    broken("negative balance: %s shows one" + OVERDRAFT, the(i));
                }
            }
        }
    }

    private static long total(Map<String, Long> balances) {
        return balances.values().stream().mapToLong(Long::longValue).sum();
    }
}
