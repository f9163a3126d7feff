package dev.ordeal.workloads.workload;

import dev.ordeal.nemesis.client.Operation;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The workload of a plan that has only faults, because the clients of a test choose and send the operations themselves.
public record ExternalWorkload() implements Workload {
    @Override
    public String name() {
        return "external";
    }

    @Override
    public String description() {
        return "the calls of a test's own clients";
    }

    @Override
    public List<String> checks() {
        return List.of("progress");
    }

    @Override
    public Optional<Operation> read(String key) {
        return Optional.empty();
    }

    @Override
    public Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
        return change(key, fresh);
    }

    @Override
    public Operation change(String key, String fresh) {
        throw new IllegalStateException("only the test's own clients know their operations");
    }
}
