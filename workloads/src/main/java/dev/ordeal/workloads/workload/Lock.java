package dev.ordeal.workloads.workload;

import dev.ordeal.checker.data.HeldLocks;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.workload.ProbeRound.StaleCase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A workload of locks. A client acquires a lock, holds it briefly, and releases it. Some clients hold it longer than most leases
/// last, like a process in a long garbage collection. If a lock depends only on its lease, two clients then hold it at the same
/// time.
public record Lock() implements OwnWorkload {
    private static final Duration SHORT_HOLD = Duration.ofMillis(20);
    private static final Duration LONG_HOLD = Duration.ofSeconds(3);

    /// One in this number of acquired locks is held longer than a lease.
    private static final int LONG_HOLD_EVERY = 8;

    @Override
    public Traits traits() {
        List<String> checks = List.of("lock", HeldLocks.NAME, "progress");
        return new Traits(
                "lock",
                "locks: acquire and release by the same client; some clients hold a lock longer than a lease",
                DataShape.OTHER_SINGLE_VALUE,
                checks);
    }

    @Override
    public Optional<KeyLifetime> keyLifetime() {
        return Optional.empty();
    }

    @Override
    public String key(int number) {
        return "lock" + number;
    }

    @Override
    public Optional<Operation> read(String key) {
        return Optional.empty();
    }

    @Override
    public Optional<FollowUp> then(Operation done, Completion.Ok seen) {
        if (!done.f().equals(Operation.ACQUIRE)) {
            return Optional.empty();
        }
        Operation release = Operation.release(done.requiredKey(), done.text());
        return Optional.of(new FollowUp(release, holdsLong(done.text()) ? LONG_HOLD : SHORT_HOLD));
    }

    private static boolean holdsLong(String owner) {
        return Math.floorMod(owner.hashCode(), LONG_HOLD_EVERY) == 0;
    }

    /// Acquires a lock. Each operation has its own owner.
    @Override
    public Operation change(String key, String fresh) {
        return Operation.acquire(key, fresh);
    }

    @Override
    public List<Mistake> mistakes(List<String> checks) {
        return List.of(
                Mistake.LOCK_GRANTED_TWICE, Mistake.ISOLATED_WRITE, Mistake.UNREPLICATED_WRITE);
    }

    /// Asks for a lock that its owner holds for a long time.
    @Override
    public List<ProbeStep> probe(String key, Supplier<String> fresh) {
        String owner = drawLongOwner(fresh);
        return List.of(
                ProbeStep.mustSucceed(Operation.acquire(key, owner)),
                ProbeStep.toEveryNode(() -> change(key, fresh.get())));
    }

    /// Asks the isolated node for a lock that the others have granted.
    @Override
    public ProbeRound planRound(ProbeKeys keys, Supplier<String> fresh) {
        String key = keys.take();
        return new ProbeRound(
                List.of(
                        new StaleCase(
                                List.of(),
                                () -> Operation.acquire(key, drawLongOwner(fresh)),
                                acquire -> List.of(change(key, fresh.get())))),
                List.of());
    }

    private static String drawLongOwner(Supplier<String> fresh) {
        return Stream.generate(fresh).filter(Lock::holdsLong).findFirst().orElseThrow();
    }
}
