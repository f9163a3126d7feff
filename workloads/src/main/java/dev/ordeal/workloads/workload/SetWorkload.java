package dev.ordeal.workloads.workload;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// A workload of sets. Clients add unique elements, and read whole sets. At the end every set is read from every node, because an
/// element may be missing on only one of them.
public record SetWorkload() implements ReadEverywhere {
    @Override
    public Traits traits() {
        List<String> checks = List.of("set", "progress");
        return new Traits(
                "set",
                "sets: add unique elements, and read; at the end every set is read from every node",
                DataShape.COLLECTION,
                checks,
                List.of(80, 50, 95));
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
    public Operation change(String key, String fresh) {
        return Operation.add(key, fresh);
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
