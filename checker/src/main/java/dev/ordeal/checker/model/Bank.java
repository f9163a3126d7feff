package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import dev.ordeal.checker.history.Result;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Accounts with transfers between them: `transfer` with `{"from": a, "to": b, "amount": n}`, `read` of all accounts and balances
/// as a map or as a list by account number, and `write` of some balances. If the initial balances are unknown, the first read in an
/// order determines them.
///
/// @param overdraft whether a balance may be negative
@Knows(
        writes = "transfer write",
        takes = "read",
        also = {"read: get balances", "transfer: move pay"},
        replies = "ENTRIES: read")
public record Bank(String name, Bank.Accounts initial, boolean overdraft)
        implements OwnModel<Bank.Accounts> {
    /// The amounts by account: balances, or if these are not known, only the changes by transfers so far.
    public record Accounts(boolean known, Map<String, Long> amounts) implements SharedState {
        public Accounts {
            amounts = SharedMap.of(amounts);
        }

        @Override
        public long ownBytes() {
            return shared().ownBytes();
        }

        /// See [Bank#checksum].
        public long checksum() {
            return weighted(amounts);
        }

        private SharedMap<String, Long> shared() {
            return (SharedMap<String, Long>) amounts;
        }
    }

    public Bank(String name, Accounts initial) {
        this(name, initial, false);
    }

    /// A bank with unknown initial balances.
    public Bank(String name) {
        this(name, new Accounts(false, Map.of()));
    }

    @Override
    public Optional<Model<?>> startingWith(Object value, String named) {
        return value instanceof Map || value instanceof List
                ? Optional.of(
                        new Bank(
                                named, new Accounts(true, balances("--initial", value)), overdraft))
                : Optional.empty();
    }

    @Override
    public Optional<Accounts> step(Accounts state, Call call) {
        return switch (call.f()) {
            case "write" -> {
                SharedMap<String, Long> after = state.shared();
                for (var balance : balances(call.f(), call.argument()).entrySet()) {
                    after = after.with(balance.getKey(), balance.getValue());
                }
                yield Optional.of(new Accounts(true, after));
            }
            case "read" ->
                    switch (call.result()) {
                        case Result.Unknown() -> Optional.of(state);
                        case Result.Value(Object seen) ->
                                lacksABalance(seen)
                                        ? Optional.empty()
                                        : read(state, balances(call.f(), seen));
                    };
            case "transfer" -> transferred(state, call);
            default -> throw new UnknownOperationException(this, call.f());
        };
    }

    /// Without initial balances, the first read says what they are.
    @Override
    public boolean readOnly(Call call) {
        return (initial.known && call.f().equals("read")) || OwnModel.super.readOnly(call);
    }

    @Override
    public boolean readOnlyFrom(Accounts state, Call call) {
        return state.known && call.f().equals("read");
    }

    /// A sum of balances with a weight for each account: of those that a read saw, or by how much a transfer changes it. Otherwise 0.
    public static long checksum(Call call) {
        if (call.f().equals("read")) {
            return byAccount(call.answer()) instanceof Map<?, ?> seen ? weighted(seen) : 0;
        }
        return call.argument() instanceof Map<?, ?> order
                        && order.get("amount") instanceof Long amount
                ? amount * (weight(order.get("to")) - weight(order.get("from")))
                : 0;
    }

    private static long weighted(Map<?, ?> balances) {
        long sum = 0;
        for (Map.Entry<?, ?> entry : balances.entrySet()) {
            sum += entry.getValue() instanceof Long balance ? balance * weight(entry.getKey()) : 0;
        }
        return sum;
    }

    private static long weight(@Nullable Object account) {
        long mixed = (String.valueOf(account).hashCode() + 1L) * 0x9E3779B97F4A7C15L;
        return (mixed ^ (mixed >>> 29)) * 0xBF58476D1CE4E5B9L;
    }

    private Optional<Accounts> read(Accounts state, Map<String, Long> seen) {
        if (state.known) {
            return only(seen.equals(state.amounts), state);
        }
        boolean possible = overdraft || seen.values().stream().allMatch(balance -> balance >= 0);
        return only(possible, new Accounts(true, seen));
    }

    /// The argument of a `transfer`.
    public record Transfer(String from, String to, long amount) {
        public static Transfer of(Call call) {
            return of(call.argument());
        }

        public static Transfer of(@Nullable Object given) {
            if (!(given instanceof Map<?, ?> order)
                    || !(order.get("amount") instanceof Long amount)
                    || order.get("from") == null
                    || order.get("to") == null) {
                throw new IllegalArgumentException(
                        "a transfer needs {\"from\": …, \"to\": …, \"amount\": …}, but has "
                                + given);
            }
            return new Transfer(
                    String.valueOf(order.get("from")), String.valueOf(order.get("to")), amount);
        }
    }

    private Optional<Accounts> transferred(Accounts state, Call call) {
        Transfer transfer = Transfer.of(call);
        String from = transfer.from;
        String to = transfer.to;
        long amount = transfer.amount;
        SharedMap<String, Long> before = state.shared();
        long rest = Objects.requireNonNullElse(before.get(from), 0L) - amount;
        SharedMap<String, Long> debited = before.with(from, rest);
        long credited = Objects.requireNonNullElse(debited.get(to), 0L) + amount;
        boolean covered = overdraft || !state.known || (from.equals(to) ? credited : rest) >= 0;
        return only(covered, new Accounts(state.known, debited.with(to, credited)));
    }

    /// A list of balances, or of pairs of an account and its balance, as a map. Anything else stays as it is.
    private static @Nullable Object byAccount(@Nullable Object value) {
        if (!(value instanceof List<?> list)) {
            return value;
        }
        Map<String, @Nullable Object> balances = new HashMap<>();
        for (Object each : list) {
            if (each instanceof List<?> pair && pair.size() == 2) {
                balances.put(String.valueOf(pair.get(0)), pair.get(1));
            } else {
                balances.put(String.valueOf(balances.size()), each);
            }
        }
        return balances.size() == list.size() ? balances : list;
    }

    /// Whether a read shows an account without a balance.
    public static boolean lacksABalance(@Nullable Object answer) {
        return byAccount(answer) instanceof Map<?, ?> map
                && map.values().stream().anyMatch(Bank::isMissing);
    }

    private static boolean isMissing(@Nullable Object balance) {
        return Absent.visible(balance) == Absent.ABSENT;
    }

    /// The balances in the value of an operation, without those that are missing.
    @SuppressWarnings("unchecked") // Each entry is looked at.
    public static Map<String, Long> balances(String f, @Nullable Object value) {
        if (!(byAccount(value) instanceof Map<?, ?> map)) {
            throw new IllegalArgumentException(
                    "a " + f + " of a bank has a map of accounts and balances, not " + value);
        }
        if (areBalances(map)) {
            return (Map<String, Long>) map;
        }
        Map<String, Long> balances = new HashMap<>();
        map.forEach((account, balance) -> {
            if (isMissing(balance)) {
                return;
            }
            if (!(balance instanceof Long number)) {
                throw new IllegalArgumentException(
                        "the balance of " + account + " is no whole number: " + balance);
            }
            balances.put(String.valueOf(account), number);
        });
        return balances;
    }

    private static boolean areBalances(Map<?, ?> map) {
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (!(entry.getKey() instanceof String && entry.getValue() instanceof Long)) {
                return false;
            }
        }
        return true;
    }
}
