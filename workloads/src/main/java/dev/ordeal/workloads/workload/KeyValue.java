package dev.ordeal.workloads.workload;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.workloads.workload.ProbeRound.ChangeCase;
import dev.ordeal.workloads.workload.ProbeRound.StaleCase;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A workload of a key-value store with all its operations. Values are texts, numbers and lists. Keys are often deleted, so an
/// absent key, an empty text and an old value can be confused.
///
/// Half of the keys mostly hold lists, the others texts. Otherwise most appends and increments would not fit the value.
public record KeyValue() implements OwnWorkload {
    /// Stands for the largest number, so that many sums do not fit into 64 bits.
    private static final int LARGEST = 4;

    @Override
    public Traits traits() {
        List<String> checks = List.of("linearizable kv-lists", "commit", "election", "progress");
        return new Traits(
                "kv",
                "a key-value store: read, write, compare-and-set, delete, increment and append",
                DataShape.OTHER_SINGLE_VALUE,
                checks);
    }

    @Override
    public List<String> checks(String level) {
        return level.equals(Claims.STALE_READS)
                ? List.of("stale-reads kv-lists", "commit", "election", "progress")
                : checks();
    }

    /// Deletes and increments have no unique value, so an unknown one fits in many places.
    @Override
    public Optional<KeyLifetime> keyLifetime() {
        return Optional.of(
                new KeyLifetime(450, 450, Set.of(Operation.DELETE, Operation.INCREMENT), 1));
    }

    @Override
    public int longestText() {
        return 70_000;
    }

    @Override
    public Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
        if (mix.draw(random, 35, 60, 15)) {
            return Operation.read(key);
        }
        int draw = random.nextInt(100);
        if (draw < 15) {
            return delete(key);
        }
        boolean list = key.hashCode() % 2 == 0;
        if (draw < (list ? 80 : 17)) {
            return Operation.append(key, fresh);
        }
        if (draw < (list ? 85 : 45)) {
            int by = random.nextInt(7) - 2;
            return Operation.increment(key, by == LARGEST ? Long.MAX_VALUE : by);
        }
        boolean conditional = random.nextInt(100) < (mix == OperationMix.CONDITIONS ? 80 : 40);
        return conditional
                ? new Operation(Operation.CAS, key, fresh)
                : Operation.write(key, random.nextInt(10) == 0 ? "" : fresh);
    }

    /// Sets the expected value of a compare-and-set to the last value that a client saw.
    @Override
    public Operation begin(Operation planned, LastSeen seen) {
        return new Register().begin(planned, seen);
    }

    @Override
    public Operation change(String key, String fresh) {
        return Operation.write(key, fresh);
    }

    @Override
    public List<Mistake> mistakes(List<String> checks) {
        return new Register().mistakes(checks);
    }

    @Override
    public List<ProbeStep> probe(String key, Supplier<String> fresh) {
        return new Register().probe(key, fresh);
    }

    /// Adds a delete of a key that the isolated node lacks, and each change that a register does not have.
    @Override
    public ProbeRound planRound(ProbeKeys keys, Supplier<String> fresh) {
        ProbeRound ofRegister = new Register().planRound(keys, fresh);
        String created = keys.takeUnchanged();
        String deleted = keys.take();
        String incremented = keys.take();
        String appended = keys.take();
        return ofRegister.plus(
                new ProbeRound(
                        List.of(
                                new StaleCase(
                                        List.of(),
                                        () -> change(created, fresh.get()),
                                        write -> List.of(delete(created)))),
                        List.of(
                                new ChangeCase(
                                        List.of(change(deleted, fresh.get())),
                                        () -> delete(deleted)),
                                new ChangeCase(
                                        List.of(change(incremented, fresh.get())),
                                        () -> Operation.increment(incremented, 1)),
                                new ChangeCase(
                                        List.of(),
                                        () -> Operation.append(appended, fresh.get())))));
    }

    private static Operation delete(String key) {
        return new Operation(Operation.DELETE, key, null);
    }
}
