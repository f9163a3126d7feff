package dev.ordeal.workloads.workload;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.workloads.workload.ProbeRound.ChangeCase;
import dev.ordeal.workloads.workload.ProbeRound.StaleCase;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A workload of independent registers. Clients read, write and compare-and-set. About half of all operations are reads,
/// including those of the clients that only read, because only a read can reveal a stale value.
public record Register() implements OwnWorkload {
    @Override
    public Traits traits() {
        List<String> checks = List.of("linearizable register", "commit", "election", "progress");
        return new Traits(
                "register",
                "independent registers: read, write and compare-and-set of unique values",
                DataShape.REGISTER,
                checks);
    }

    @Override
    public boolean hasOpaqueValues() {
        return true;
    }

    @Override
    public List<String> checks(String level) {
        return level.equals(Claims.STALE_READS)
                ? List.of("stale-reads register", "commit", "election", "progress")
                : checks();
    }

    /// A retired register leaves old data behind. None lives for ever, because a refused compare-and-set can send its
    /// whole key to the search.
    @Override
    public Optional<KeyLifetime> keyLifetime() {
        return Optional.of(new KeyLifetime(450, 3_000));
    }

    @Override
    public int longestText() {
        return 1_000_000;
    }

    @Override
    public Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
        return switch (mix) {
            case NONE -> next(key, fresh, 30, 42, random);
            case READS -> next(key, fresh, 60, 24, random);
            case CHANGES -> next(key, fresh, 15, 80, random);
            case CONDITIONS -> next(key, fresh, 20, 15, random);
        };
    }

    private static Operation next(
            String key, String fresh, int reads, int writes, RandomGenerator random) {
        int draw = random.nextInt(100);
        if (draw < reads) {
            return Operation.read(key);
        }
        return draw < reads + writes
                ? Operation.write(key, fresh)
                : new Operation(Operation.CAS, key, fresh);
    }

    /// Sets the expected value of a compare-and-set to the last value that a client saw. Otherwise most would fail. That of a probe has its own.
    @Override
    public Operation begin(Operation planned, LastSeen seen) {
        return planned.f().equals(Operation.CAS) && planned.argument() instanceof String
                ? Operation.cas(
                        planned.requiredKey(), seen.of(planned.requiredKey()), planned.text())
                : planned;
    }

    @Override
    public Operation change(String key, String fresh) {
        return Operation.write(key, fresh);
    }

    @Override
    public List<Mistake> mistakes(List<String> checks) {
        return Mistakes.ofData(checks, Mistake.CAS_IGNORES_VALUE, Mistake.CAS_IGNORES_ABSENT);
    }

    /// Sends each form of compare-and-set with a true and with a false condition.
    @Override
    public List<ProbeStep> probe(String key, Supplier<String> fresh) {
        String overwritten = fresh.get();
        String current = fresh.get();
        return List.of(
                ProbeStep.once(Operation.cas(key, fresh.get(), fresh.get())),
                ProbeStep.once(Operation.cas(key, null, fresh.get())),
                ProbeStep.mustSucceed(Operation.write(key, overwritten)),
                // A client that compares versions learns here the one that it sends below.
                ProbeStep.toEveryNode(() -> Operation.read(key)),
                ProbeStep.mustSucceed(Operation.write(key, current)),
                ProbeStep.toEveryNode(() -> Operation.read(key)),
                ProbeStep.toEveryNode(() -> Operation.cas(key, overwritten, fresh.get())),
                ProbeStep.toEveryNode(() -> Operation.cas(key, null, fresh.get())),
                ProbeStep.once(Operation.read(key)),
                ProbeStep.once(Operation.cas(key, current, fresh.get())),
                ProbeStep.once(Operation.read(key)));
    }

    /// Adds the conditions that only the isolated node takes for true, and those that only it takes for false.
    @Override
    public ProbeRound planRound(ProbeKeys keys, Supplier<String> fresh) {
        String changed = keys.take();
        String created = keys.takeUnchanged();
        String written = keys.take();
        String compared = keys.take();
        String stale = fresh.get();
        String expected = fresh.get();
        return new ProbeRound(
                List.of(
                        new StaleCase(
                                List.of(Operation.write(changed, stale)),
                                () -> Operation.write(changed, fresh.get()),
                                write ->
                                        List.of(
                                                Operation.read(changed),
                                                Operation.cas(changed, write.text(), fresh.get()),
                                                Operation.cas(changed, stale, fresh.get()))),
                        new StaleCase(
                                List.of(),
                                () -> Operation.write(created, fresh.get()),
                                write ->
                                        List.of(
                                                Operation.read(created),
                                                Operation.cas(created, write.text(), fresh.get()),
                                                Operation.cas(created, null, fresh.get())))),
                List.of(
                        new ChangeCase(
                                List.of(Operation.write(written, fresh.get())),
                                () -> Operation.write(written, fresh.get())),
                        new ChangeCase(
                                List.of(Operation.write(compared, expected)),
                                () -> Operation.cas(compared, expected, fresh.get()))));
    }
}
