package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Call;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The operations of a bank with numbered accounts, by their places in the part. An account that a read lacks has the balance 0.
final class BankOps {
    /// Sums of up to 2³¹ smaller numbers do not overflow.
    private static final long MAX_AMOUNT = 1L << 31;

    final Part part;
    final List<String> accounts = new ArrayList<>();

    /// Of transfers. One that stays within its account has the amount 0, as has a read without an answer.
    final int[] from;

    final int[] to;
    final long[] amount;

    /// The required reads and transfers, and the transfers that may have happened.
    final int[] required;

    final int[] unknown;

    /// Whether the first operation is a write that opens the accounts before all others begin.
    final boolean hasOpening;

    /// The balances before the first transfer; null if the first read determines them.
    final long @Nullable [] start;

    /// Whether a write with an unknown outcome was left out. Then it proves nothing if there is no order.
    boolean ignoresWrites;

    /// Whether balances lack an account, or are negative although they must not be. Then the model may refuse an order.
    boolean hasIrregularBalances;

    private final long[][] balances;
    private final Map<String, Integer> numbers = new HashMap<>();

    /// @throws IllegalArgumentException with the reason why the part does not have this form
    BankOps(Part part, Bank bank, Budget budget) {
        this.part = part;
        int size = part.size();
        from = new int[size];
        to = new int[size];
        amount = new long[size];
        balances = new long[size][];
        hasOpening =
                size > 1
                        && part.call(0).f().equals("write")
                        && part.returnRank(0) < part.invokeRank(1);
        Bank.Accounts first =
                hasOpening ? bank.step(bank.initial(), part.call(0)).orElseThrow() : bank.initial();
        long[] opened = first.known() ? vector(first.amounts(), bank) : null;
        for (int i = hasOpening ? 1 : 0; i < size; i++) {
            budget.step();
            add(i, bank, budget);
        }
        for (int i = 0; i < size; i++) {
            if (isRead(i)) {
                balances[i] = padded(balances[i], budget);
            }
        }
        start = opened == null ? null : padded(opened, budget);
        required = IntStream.range(hasOpening ? 1 : 0, size).filter(part::required).toArray();
        unknown =
                IntStream.range(0, size).filter(i -> !part.required(i) && amount[i] > 0).toArray();
    }

    private void add(int i, Bank bank, Budget budget) {
        Call call = part.call(i);
        if (call.f().equals("transfer")) {
            Bank.Transfer transfer = Bank.Transfer.of(call);
            require(
                    transfer.amount() >= 0 && transfer.amount() < MAX_AMOUNT,
                    "an amount is negative or huge");
            from[i] = number(transfer.from());
            to[i] = number(transfer.to());
            amount[i] = from[i] == to[i] ? 0 : transfer.amount();
        } else if (!call.f().equals("read")) {
            require(!part.required(i), "balances are written while the bank is in use");
            ignoresWrites = true;
        } else if (part.required(i) && call.result() instanceof Result.Value(Object seen)) {
            hasIrregularBalances |= Bank.lacksABalance(seen);
            balances[i] = vector(Bank.balances(call.f(), seen), bank);
            budget.take(8L * accounts.size());
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private int number(String account) {
        if (numbers.putIfAbsent(account, accounts.size()) == null) {
            accounts.add(account);
        }
        return Objects.requireNonNull(numbers.get(account));
    }

    private long[] vector(Map<String, Long> byAccount, Bank bank) {
        byAccount.keySet().forEach(this::number);
        long[] vector = new long[accounts.size()];
        hasIrregularBalances |= byAccount.size() < vector.length;
        byAccount.forEach((account, balance) -> {
            require(balance > -MAX_AMOUNT && balance < MAX_AMOUNT, "a balance is huge");
            hasIrregularBalances |= balance < 0 && !bank.overdraft();
            vector[number(account)] = balance;
        });
        return vector;
    }

    private long[] padded(long[] vector, Budget budget) {
        if (vector.length == accounts.size()) {
            return vector;
        }
        hasIrregularBalances = true;
        budget.take(8L * accounts.size());
        return Arrays.copyOf(vector, accounts.size());
    }

    /// Whether it is a required read with an answer.
    boolean isRead(int i) {
        return balances[i] != null;
    }

    /// What a read saw. Do not change it.
    long[] balances(int read) {
        return balances[read];
    }

    /// Makes a transfer, or with the sign -1 takes it back.
    void apply(int transfer, int sign, long[] vector) {
        if (amount[transfer] > 0) {
            vector[from[transfer]] -= sign * amount[transfer];
            vector[to[transfer]] += sign * amount[transfer];
        }
    }

    boolean areAlike(int transfer, int other) {
        return from[transfer] == from[other]
                && to[transfer] == to[other]
                && amount[transfer] == amount[other];
    }

    /// By how much some balances exceed those of a read.
    long[] surplus(long[] vector, int read) {
        long[] surplus = new long[vector.length];
        Arrays.setAll(surplus, account -> vector[account] - balances[read][account]);
        return surplus;
    }
}
