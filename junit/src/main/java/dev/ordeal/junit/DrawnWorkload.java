package dev.ordeal.junit;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.workload.LastSeen;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Register;
import dev.ordeal.workloads.workload.Workload;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The workload of a test that draws its own operations. The test also supplies the checks of the data.
///
/// @param sampleRead an operation that only reads, to be sent for any key; null if the test has none
/// @param finalOperation the name of what is sent for each key after healing; null: the read
record DrawnWorkload(
        Function<Draw, Operation> generator,
        @Nullable Operation sampleRead,
        @Nullable String finalOperation)
        implements Workload {

    static final int SAMPLES = 1_000;

    /// Draws enough operations to show each kind that is not very rare.
    static Stream<Operation> sample(Function<Draw, Operation> generator, String key, String fresh) {
        RandomGenerator random = new SplittableRandom(fresh.hashCode());
        return Stream.generate(() -> generator.apply(new Draw(key, fresh, random))).limit(SAMPLES);
    }

    @Override
    public String name() {
        return "custom";
    }

    @Override
    public String description() {
        return "the operations of a test in Java";
    }

    @Override
    public List<String> checks() {
        return List.of("progress");
    }

    @Override
    public Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
        return generator.apply(new Draw(key, fresh, random));
    }

    @Override
    public Operation begin(Operation planned, LastSeen seen) {
        return planned.argument() instanceof String ? new Register().begin(planned, seen) : planned;
    }

    /// Prefers an operation without a condition, since a refused one does not show that the cluster can still change its data.
    @Override
    public Operation change(String key, String fresh) {
        return sample(generator, key, fresh)
                .filter(operation -> !operation.reads() && !operation.f().equals(Operation.CAS))
                .findFirst()
                .or(() ->
                        sample(generator, key, fresh)
                                .filter(operation -> !operation.reads())
                                .findFirst())
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "the test's operations only read: add one that changes the data"));
    }

    @Override
    public Optional<Operation> read(String key) {
        return Optional.ofNullable(sampleRead)
                .map(read ->
                        new Operation(read.f(), read.key() == null ? null : key, read.argument()));
    }

    @Override
    public List<Operation> finalReads(String key) {
        return finalOperation == null
                ? Workload.super.finalReads(key)
                : List.of(new Operation(finalOperation, key, null));
    }

    /// The runner needs a key for each operation, so one without a key counts as being on the first.
    @Override
    public List<String> keys(Operation operation) {
        return List.of(operation.key() == null ? key(1) : operation.key());
    }
}
