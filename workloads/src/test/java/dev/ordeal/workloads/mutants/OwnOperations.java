package dev.ordeal.workloads.mutants;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.workload.LastSeen;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// A built-in workload as a user would have written it: the same operations and checks, but without probes of its own.
record OwnOperations(Workload builtIn) implements Workload {
    @Override
    public String name() {
        return builtIn.name();
    }

    @Override
    public String description() {
        return builtIn.description();
    }

    @Override
    public List<String> checks() {
        return builtIn.checks();
    }

    @Override
    public String key(int number) {
        return builtIn.key(number);
    }

    @Override
    public Optional<Operation> read(String key) {
        return builtIn.read(key);
    }

    @Override
    public boolean readAgain(Completion.Ok seen) {
        return builtIn.readAgain(seen);
    }

    @Override
    public Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
        return builtIn.next(key, fresh, mix, random);
    }

    @Override
    public Operation begin(Operation planned, LastSeen seen) {
        return builtIn.begin(planned, seen);
    }

    @Override
    public Operation change(String key, String fresh) {
        return builtIn.change(key, fresh);
    }
}
