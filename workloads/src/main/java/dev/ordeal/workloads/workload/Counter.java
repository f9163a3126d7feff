package dev.ordeal.workloads.workload;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A workload of counters. Clients increment and read them.
public record Counter() implements ReadEverywhere {
    @Override
    public Traits traits() {
        List<String> checks = List.of("linearizable counter", "progress");
        return new Traits(
                "counter",
                "counters: increment and read",
                DataShape.REGISTER,
                checks,
                List.of(70, 40, 90));
    }

    /// An unknown increment explains a duplicate. A lost one shows on a key of any age.
    @Override
    public Optional<KeyLifetime> keyLifetime() {
        return Optional.of(
                new KeyLifetime(450, KeyLifetime.UNLIMITED, Set.of(Operation.INCREMENT), 1));
    }

    @Override
    public Operation change(String key, String fresh) {
        return Operation.increment(key, 1);
    }

    @Override
    public List<Mistake> mistakes(List<String> checks) {
        return Mistakes.ofData(checks);
    }
}
