package com.example;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

public class Stock implements Workload {
    public String name() { return "stock"; }
    public String description() { return "customers buy pieces of a stock"; }
    public List<String> checks() { return List.of(); } // only the one in ordeal.yaml

    public Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
        return change(key, fresh);
    }

    /// After the faults, Ordeal uses this to test whether the system answers again.
    public Operation change(String key, String fresh) {
        return new Operation("buy", key, fresh);
    }

    /// What is read from each key at the end: nothing.
    public Optional<Operation> read(String key) { return Optional.empty(); }
}
