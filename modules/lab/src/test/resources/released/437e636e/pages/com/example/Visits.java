package com.example;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.util.List;
import java.util.random.RandomGenerator;

/// A workload of another jar.
public final class Visits implements Workload {
    @Override
    public String name() {
        return "visits";
    }

    @Override
    public String description() {
        return "one register for each visitor";
    }

    @Override
    public List<String> checks() {
        return List.of("linearizable register", "visited");
    }

    @Override
    public Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
        return random.nextBoolean() ? Operation.read(key) : Operation.write(key, fresh);
    }

    @Override
    public Operation change(String key, String fresh) {
        return Operation.write(key, fresh);
    }
}
