package dev.ordeal.workloads.workload;

import dev.ordeal.checker.data.Durability;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Claims;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A workload of banks with several accounts. Clients transfer money between the accounts of a bank, and read all balances at
/// once. A transfer never changes the total.
public record Bank() implements ReadEverywhere {
    private static final List<String> ACCOUNTS = List.of("a", "b", "c", "d");
    private static final long OPENING_BALANCE = 20;
    private static final int MAX_AMOUNT = 5;

    @Override
    public Traits traits() {
        List<String> checks = List.of("bank", "linearizable bank", "progress");
        return new Traits(
                "bank",
                "banks: transfer money between accounts, and read all balances; the total never changes",
                DataShape.OTHER_SINGLE_VALUE,
                checks);
    }

    /// There are only 60 different transfers, so a few unknown ones add up to almost any other.
    @Override
    public Optional<KeyLifetime> keyLifetime() {
        return Optional.of(new KeyLifetime(450, 450, Set.of(Operation.TRANSFER), 2));
    }

    @Override
    public List<String> checks(String level) {
        return level.equals(Claims.LINEARIZABLE)
                ? checks()
                : List.of("bank", Durability.NAME, "progress");
    }

    @Override
    public Optional<Operation> opening(String key) {
        Map<String, Long> balances = new LinkedHashMap<>();
        ACCOUNTS.forEach(account -> balances.put(account, OPENING_BALANCE));
        return Optional.of(new Operation(Operation.WRITE, key, balances));
    }

    @Override
    public Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
        if (!mix.draw(random, 70, 40, 90)) {
            return Operation.read(key);
        }
        int from = random.nextInt(ACCOUNTS.size());
        int to = (from + 1 + random.nextInt(ACCOUNTS.size() - 1)) % ACCOUNTS.size();
        return Operation.transfer(
                key, ACCOUNTS.get(from), ACCOUNTS.get(to), 1 + random.nextInt(MAX_AMOUNT));
    }

    /// A transfer between the first and the last account. The direction depends on `fresh`, so that not all transfers fail if one
    /// of the accounts is empty.
    @Override
    public Operation change(String key, String fresh) {
        String first = ACCOUNTS.getFirst();
        String last = ACCOUNTS.getLast();
        boolean back = Math.floorMod(fresh.hashCode(), 2) == 0;
        return Operation.transfer(key, back ? first : last, back ? last : first, 1);
    }

    /// A lost transfer keeps the total, and one of unknown outcome may stand in for it. So only linearizability is certain to show it.
    @Override
    public List<Mistake> mistakes(List<String> checks) {
        return checks.equals(checks())
                ? Mistakes.ofData(checks, Mistake.OVERDRAFT)
                : List.of(Mistake.OVERDRAFT);
    }

    @Override
    public List<ProbeStep> probe(String key, Supplier<String> fresh) {
        String from = ACCOUNTS.getFirst();
        String to = ACCOUNTS.getLast();
        long tooMuch = OPENING_BALANCE * ACCOUNTS.size() + 1;
        return List.of(
                ProbeStep.mustSucceed(Operation.transfer(key, from, to, 1)),
                ProbeStep.toEveryNode(() -> Operation.transfer(key, from, to, tooMuch)),
                ProbeStep.toEveryNode(() -> Operation.read(key)));
    }
}
