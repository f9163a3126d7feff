package dev.ordeal.workloads.run.keys;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.workload.KeyLifetime;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Retires the keys of a long run. Each planned key stands for a *lane*, whose operations go to one real key at a time. That
/// happens during the run and not in the plan, because it depends on the outcomes.
///
/// When a key has reached its [KeyLifetime], the next change of its lane goes to a fresh key. The lane follows only if that change
/// succeeds. So an outage uses up few keys, and no bank has an opening that might take effect later.
public final class KeyRotation {
    /// The keys of one in so many lanes live long.
    private static final int LONG_LIVED_EVERY = 5;

    /// One in so many reads of the load goes to a retired key.
    private static final int REREAD_EVERY = 20;

    /// The most operations that a lane waits after fresh keys have failed.
    private static final int MAX_PAUSE = 100;

    private final Workload workload;
    private final KeyLifetime lifetime;
    private final LongSupplier clock;
    private final Supplier<String> freshKeys;
    private final long overdueNanos;
    private final SplittableRandom random;
    private final Map<String, Lane> lanes = new LinkedHashMap<>();

    /// The keys that count as retired from their first use: those of probes, and of a workload that changes its keys by itself.
    private final Set<String> retiredAtOnce = new HashSet<>();

    private final List<String> retired = new ArrayList<>();
    private long reads;

    /// The operation to send in place of a planned one, and who needs its outcome.
    public record Routed(Operation operation, Consumer<Completion> onEnd) {
        Routed(Operation operation) {
            this(operation, completion -> {});
        }
    }

    private static final class Key {
        final String name;

        /// When its open operations of a [blunting][KeyLifetime#blunting] kind began.
        final List<Long> openSince = new ArrayList<>();

        int operations;
        int unknownOutcomes;

        /// When the latest operation that has succeeded began.
        long answeredNanos = Long.MIN_VALUE;

        Key(String name) {
            this.name = name;
        }
    }

    private static final class Lane {
        final boolean livesLong;
        Key key;
        boolean isMoving;
        int failedMoves;

        /// The number of operations on its key before which it tries no fresh one.
        int pausedUntil;

        Lane(String planned, boolean livesLong) {
            this.key = new Key(planned);
            this.livesLong = livesLong;
        }
    }

    KeyRotation(
            RunSpec spec, KeyLifetime lifetime, LongSupplier clock, Supplier<String> freshKeys) {
        this.workload = spec.workload();
        this.lifetime = lifetime;
        this.clock = clock;
        overdueNanos = spec.timeout().toNanos() / 10;
        random = new SplittableRandom(spec.seed());
        this.freshKeys = freshKeys;
    }

    List<String> inUse() {
        return lanes.values().stream().map(lane -> lane.key.name).toList();
    }

    /// Adds a key of a probe to the retired ones.
    void retire(String key) {
        if (retiredAtOnce.add(key)) {
            retired.add(key);
        }
    }

    /// The oldest first.
    List<String> retired() {
        return List.copyOf(retired);
    }

    /// Call it only for an operation that is sent at once.
    Routed route(Operation planned) {
        // A dequeue is no read here: it would take away the elements whose later loss should show.
        boolean isRead = planned.reads() || planned.f().equals(Operation.WATCH);
        if (isRead && !retired.isEmpty() && ++reads % REREAD_EVERY == 0) {
            return new Routed(
                    workload.read(retired.get(random.nextInt(retired.size()))).orElseThrow());
        }
        if (lifetime.equals(KeyLifetime.PLANNED)) {
            workload.keys(planned).stream().filter(retiredAtOnce::add).forEach(retired::add);
            return new Routed(planned);
        }
        Lane lane = lanes.computeIfAbsent(planned.requiredKey(), this::newLane);
        return isDue(lane) && fillsAKey(planned) ? move(lane, planned) : send(lane.key, planned);
    }

    private Lane newLane(String planned) {
        return new Lane(
                planned,
                lifetime.longOperations() > lifetime.operations()
                        && (lanes.size() + 1) % LONG_LIVED_EVERY == 0);
    }

    private static boolean fillsAKey(Operation planned) {
        return planned.argument() != null && !planned.f().equals(Operation.CAS);
    }

    private boolean isDue(Lane lane) {
        Key key = lane.key;
        if (lane.isMoving || key.operations < lane.pausedUntil) {
            return false;
        }
        if (lane.livesLong) {
            return key.operations >= lifetime.longOperations();
        }
        // An operation that much later ones have overtaken will probably time out, and already
        // weakens the check.
        long overdue =
                key.openSince.stream()
                        .filter(began -> began + overdueNanos < key.answeredNanos)
                        .count();
        return key.operations >= lifetime.operations()
                || key.unknownOutcomes + overdue >= lifetime.unknownOutcomes();
    }

    private Routed send(Key key, Operation planned) {
        Long began = clock.getAsLong();
        boolean blunts = lifetime.blunting().contains(planned.f());
        key.operations++;
        if (blunts) {
            key.openSince.add(began);
        }
        return new Routed(
                onKey(planned, key.name),
                completion -> {
                    if (blunts) {
                        key.openSince.remove(began);
                        key.unknownOutcomes += completion instanceof Completion.Unknown ? 1 : 0;
                    }
                    if (completion instanceof Completion.Ok) {
                        key.answeredNanos = Math.max(key.answeredNanos, began);
                    }
                });
    }

    private Routed move(Lane lane, Operation planned) {
        String fresh = freshKeys.get();
        lane.isMoving = true;
        return new Routed(
                workload.opening(fresh).orElseGet(() -> onKey(planned, fresh)),
                completion -> {
                    lane.isMoving = false;
                    if (completion instanceof Completion.Ok) {
                        retired.add(lane.key.name);
                        lane.key = new Key(fresh);
                        lane.failedMoves = 0;
                        lane.pausedUntil = 0;
                    } else {
                        lane.pausedUntil =
                                lane.key.operations + Math.min(MAX_PAUSE, 2 * lane.failedMoves++);
                    }
                });
    }

    private static Operation onKey(Operation planned, String key) {
        return new Operation(planned.f(), key, planned.argument());
    }
}
