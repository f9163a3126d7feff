package dev.ordeal.workloads.workload;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// A workload of watched keys. Clients write keys and watch them. A watch must deliver every write once, in order.
public record Watch() implements ReadEverywhere {
    @Override
    public Traits traits() {
        List<String> checks = List.of("watch", "progress");
        return new Traits(
                "watch",
                "watches: every write is delivered once, in order",
                DataShape.COLLECTION,
                checks,
                List.of(90, 60, 95));
    }

    @Override
    public boolean hasOpaqueValues() {
        return true;
    }

    @Override
    public Optional<KeyLifetime> keyLifetime() {
        return Optional.of(KeyLifetime.OF_COLLECTION);
    }

    @Override
    public Optional<Operation> read(String key) {
        return Optional.of(Operation.watch(key));
    }

    @Override
    public Operation change(String key, String fresh) {
        return Operation.write(key, fresh);
    }

    @Override
    public List<Mistake> mistakes(List<String> checks) {
        return Mistake.OF_WRITES;
    }

    @Override
    public List<ProbeStep> probe(String key, Supplier<String> fresh) {
        return List.of();
    }
}
