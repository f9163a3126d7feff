package dev.ordeal.checker.data;

import static java.util.Comparator.comparingInt;
import static java.util.function.BinaryOperator.minBy;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Transfers between accounts neither create nor lose money: every read of all accounts shows the initial total, and no balance is
/// negative. O(operations).
public final class BankTotals extends DataRules {
    public static final String NAME = "bank";

    public BankTotals(History history, Budget budget) {
        super(NAME, history, budget);
    }

    @Override
    public Finding check() {
        // For each bank, the first acknowledged write.
        Map<Integer, Integer> opened = new HashMap<>();
        Map<Integer, Long> totals = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            budget.step();
            if (history.f(i).equals("write")) {
                long total = total(history.argument(i));
                Long before = totals.put(history.keyId(i), total);
                if (before != null && before != total) {
                    open("the accounts of a bank were given another total");
                }
                if (history.outcome(i) == Outcome.OK) {
                    opened.merge(history.keyId(i), i, minBy(comparingInt(history::returnRank)));
                }
            }
        }
        int reads = 0;
        int transfers = 0;
        for (int i = 0; i < history.size(); i++) {
            budget.step();
            if (history.outcome(i) != Outcome.OK) {
                continue;
            }
            Integer write = opened.get(history.keyId(i));
            switch (history.f(i)) {
                case "read" -> {
                    if (write != null && history.returnRank(write) < history.invokeRank(i)) {
                        reads++;
                        read(i, write, totals.getOrDefault(history.keyId(i), 0L));
                    }
                }
                case "transfer" -> transfers++;
                case "write" -> {}
                default -> throw unknown(i, "write, transfer, read");
            }
        }
        if (transfers == 0) {
            open("no transfer succeeded, so this proves nothing");
        } else if (reads == 0) {
            open("no read succeeded, so the total is unknown");
        }
        String valid =
                reads + " reads show the total that was there before " + transfers + " transfers";
        return finding(
                valid,
                Compared.of(reads, Unit.READ).and(transfers, Unit.WRITE),
                Map.of("reads", reads, "transfers", transfers));
    }

    private void read(int read, int write, long expected) {
        int result = history.resultId(read);
        Object seen = result == Values.NONE ? null : history.values().get(result);
        if (total(seen) != expected) {
            broken(
                    "wrong total: %s shows %s in all, but %s had brought %s, and transfers change no total",
                    the(read), total(seen), the(write), expected);
        }
        if (seen instanceof Map<?, ?> balances
                && balances.values().stream().anyMatch(it -> it instanceof Long n && n < 0)) {
            broken("negative balance: %s shows one", the(read));
        }
    }

    private static long total(@Nullable Object balances) {
        return balances instanceof Map<?, ?> map
                ? map.values().stream().mapToLong(it -> it instanceof Long n ? n : 0).sum()
                : 0;
    }
}
