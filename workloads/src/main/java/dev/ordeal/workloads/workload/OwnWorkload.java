package dev.ordeal.workloads.workload;

import dev.ordeal.nemesis.client.Operation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A workload of ours, which says in one place what it is.
interface OwnWorkload extends Workload, Mistakes.Named {
    /// What a workload is, and what its load consists of.
    ///
    /// @param changes how many percent of the load are [changes][#change] and not reads: usually, with more reads, and with more
    /// changes; empty: all, unless the workload draws its operations itself
    record Traits(
            String name,
            String description,
            DataShape dataShape,
            List<String> checks,
            List<Integer> changes) {
        Traits(String name, String description, DataShape dataShape, List<String> checks) {
            this(name, description, dataShape, checks, List.of());
        }
    }

    Traits traits();

    /// Says when a key retires. If this is empty, a run uses only the keys of its load, and so do its probes. That is right only if no
    /// operation can hide what a probe has left, and a long history on one key neither weakens the check nor lengthens the answers.
    Optional<KeyLifetime> keyLifetime();

    /// Overwrites a key, and reads it at every node.
    @Override
    default List<ProbeStep> probe(String key, Supplier<String> fresh) {
        return List.of(
                ProbeStep.mustSucceed(change(key, fresh.get())),
                ProbeStep.mustSucceed(change(key, fresh.get())),
                ProbeStep.toEveryNode(() -> read(key).orElseThrow()));
    }

    @Override
    default String name() {
        return traits().name;
    }

    @Override
    default String description() {
        return traits().description;
    }

    @Override
    default DataShape dataShape() {
        return traits().dataShape;
    }

    @Override
    default List<String> checks() {
        return traits().checks;
    }

    @Override
    default Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
        List<Integer> changes = traits().changes;
        return changes.isEmpty() || mix.draw(random, changes.get(0), changes.get(1), changes.get(2))
                ? change(key, fresh)
                : read(key).orElseThrow();
    }

    @Override
    default ProbeRound planRound(ProbeKeys keys, Supplier<String> fresh) {
        return ProbeRound.planChangeAndRead(this, keys, fresh);
    }
}
