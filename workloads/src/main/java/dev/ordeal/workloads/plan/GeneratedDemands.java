package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.workload.Workload;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.IntFunction;

/// The demands of a new plan, which remember how they were generated. A plan file stores that in place of a thousand operations, so
/// what a [Generator] returns for a workload must never change.
final class GeneratedDemands extends AbstractList<Operation> implements RandomAccess {
    static final int COUNT = 1_000;

    /// Changes and reads each key in turn.
    ///
    /// @param firstValue the number of the first value that is written; the load has the lower ones
    record Generator(List<String> keys, Texts values, int firstValue) {
        Generator {
            keys = keys.stream().limit(COUNT).toList();
            if (keys.isEmpty() || firstValue < 1) {
                throw new IllegalArgumentException(
                        "demands need at least one key, and a firstValue of 1 or more");
            }
        }

        GeneratedDemands generate(Workload workload) {
            List<Operation> operations = new ArrayList<>();
            int maxLength = workload.longestText();
            fill(operations, workload, keys, i -> values.value(firstValue + i, maxLength));
            return new GeneratedDemands(this, operations);
        }
    }

    private final Generator generator;
    private final List<Operation> operations;

    private GeneratedDemands(Generator generator, List<Operation> operations) {
        this.generator = generator;
        this.operations = operations;
    }

    /// Empty if the demands were listed or edited, or if this workload would generate other ones.
    static Optional<Generator> generatorOf(List<Operation> demands, Workload workload) {
        return demands instanceof GeneratedDemands generated
                        && generated.generator.generate(workload).equals(demands)
                ? Optional.of(generated.generator)
                : Optional.empty();
    }

    /// Appends changes and reads until there are [#COUNT] demands.
    static void fill(
            List<Operation> demands,
            Workload workload,
            List<String> keys,
            IntFunction<String> value) {
        for (int i = 0; demands.size() < COUNT; i++) {
            Operation change = workload.change(keys.get(i % keys.size()), value.apply(i));
            demands.add(change);
            workload.read(workload.keys(change).getFirst()).ifPresent(demands::add);
        }
    }

    @Override
    public Operation get(int index) {
        return operations.get(index);
    }

    @Override
    public int size() {
        return operations.size();
    }
}
