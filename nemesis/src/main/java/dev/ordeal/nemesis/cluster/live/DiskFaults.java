package dev.ordeal.nemesis.cluster.live;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.NodeDisks;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.Workers;
import dev.ordeal.nemesis.cluster.disks.Damage;
import dev.ordeal.nemesis.cluster.supervision.NodeLives;
import dev.ordeal.nemesis.cluster.supervision.NodeWatch;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.DiskFailure;
import dev.ordeal.nemesis.fault.Injection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/// Makes the disks of live nodes fail, cuts the power of the nodes, and undoes this.
record DiskFaults(
        Workers workers,
        NodeHost host,
        NodeDisks disks,
        Damage damage,
        NodeWatch watch,
        NodeLives lives) {
    private static final Duration ROOM_WAIT = Duration.ofSeconds(10);

    CompletableFuture<Void> losePower(Set<NodeId> victims, boolean atOnce) {
        return workers.onEach(
                victims,
                victim -> {
                    // Several machines lose their power at the same time.
                    if (victims.size() == 1 && !atOnce) {
                        disks.awaitBadMoment(victim);
                    }
                    lives.end(victim, disks::losePower);
                });
    }

    CompletableFuture<Void> strike(DiskFailure failure, Set<NodeId> victims) {
        return workers.onEach(
                victims,
                victim -> {
                    watch.of(victim).excuse(Excuse.DISK_FAILED, failure.name());
                    if (failure == DiskFailure.FULL) {
                        disks.fill(victim);
                    } else {
                        disks.failSyncs(victim);
                    }
                });
    }

    /// Gives the room on the disks back, or repairs them, unless others in force need them so. The next change ends other failures.
    CompletableFuture<Void> heal(Injection.DiskFailed injection, Set<Injection> inForce) {
        DiskFailure failure = injection.failure();
        if (failure == DiskFailure.SLOW || failure == DiskFailure.FLIP) {
            return CompletableFuture.completedFuture(null);
        }
        Set<NodeId> victims = new TreeSet<>(injection.nodes());
        victims.removeAll(failing(inForce, failure));
        if (failure == DiskFailure.FULL) {
            return workers.onEach(victims, disks::empty)
                    .thenCompose(emptied ->
                            workers.await(() -> Workers.forEach(victims, this::awaitReadyOrDead)))
                    .thenCompose(
                            known -> workers.onEach(victims, victim -> endExcuse(victim, failure)));
        }
        return workers.onEach(
                victims,
                victim -> {
                    lives.end(victim, disks::repair);
                    endExcuse(victim, failure);
                });
    }

    void strike(Injection.AtCall call) {
        if (call.fault() == CallFault.FAIL) {
            watch.of(call.node()).excuse(Excuse.CALL_FAILED);
        }
        host.supervisor().orElseThrow().strike(call);
    }

    /// A node need not recover from `EIO` by itself, so the next change starts it again.
    void heal(Injection.AtCall call) {
        host.supervisor().orElseThrow().heal(call);
        if (call.fault() == CallFault.FAIL) {
            lives.kill(call.node());
            watch.of(call.node()).noExcuse(Excuse.CALL_FAILED);
        }
    }

    private void awaitReadyOrDead(NodeId node) {
        long deadline = System.nanoTime() + ROOM_WAIT.toNanos();
        while (host.life(node) == Life.RUNNING
                && !lives.isReady(node)
                && System.nanoTime() < deadline
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(10_000_000);
        }
    }

    /// The next change starts a node that its disk has ended. A disk may be full and fail at once, so each has its own excuse.
    private void endExcuse(NodeId node, DiskFailure failure) {
        if (host.life(node) == Life.DEAD) {
            lives.kill(node);
        }
        watch.of(node).noExcuse(Excuse.DISK_FAILED, failure.name());
    }

    /// Flips bits on the disks of dead nodes. At most a minority of `all` may be lost for good.
    CompletableFuture<Void> flip(Set<NodeId> victims, int all) {
        return workers.change(() -> {
            damage.flip(victims.stream().filter(lives::isDown).toList(), (all - 1) / 2);
            victims.stream()
                    .filter(damage::hasUnreadFlip)
                    .forEach(victim -> watch.of(victim).excuse(Excuse.BIT_FLIPPED));
        });
    }

    /// Damages a file of each of these nodes that is down.
    ///
    /// @param isAllowed false if members were removed, so that too few intact ones might remain
    CompletableFuture<Void> damageFiles(Injection.FilesDamaged injection, boolean isAllowed) {
        return workers.change(() -> {
            for (NodeId victim : injection.nodes()) {
                if (!isAllowed) {
                    damage.files.spare(victim, "the members were changed");
                } else if (!lives.isDown(victim) || damage.lost().contains(victim)) {
                    damage.files.spare(victim, "this fault has not ended it");
                } else if (damage.files.damage(
                        injection.damage(), victim, damage.flippedOrLost())) {
                    watch.of(victim).excuse(Excuse.FILE_DAMAGED);
                }
            }
        });
    }

    /// Whether the nodes are down and one of them has a damaged file, or whether they run again.
    ProbeResult probe(Injection.FilesDamaged injection, Prober prober, boolean expectEffect)
            throws InterruptedException {
        ProbeResult files = damage.files.outcome(injection.nodes());
        ProbeResult lives = prober.atProcesses(injection.nodes(), Optional.empty());
        String lost = damage.of(injection.nodes()).map(words -> "; " + words).orElse("");
        return new ProbeResult(
                lives.asExpected() && (files.asExpected() || !expectEffect),
                files.evidence() + lost + "; " + lives.evidence());
    }

    /// The nodes whose disks an injection makes fail in this way.
    static Set<NodeId> failing(Set<Injection> injections, DiskFailure failure) {
        return injections.stream()
                .filter(it ->
                        it instanceof Injection.DiskFailed failed && failed.failure() == failure)
                .flatMap(it -> it.nodes().stream())
                .collect(toSet());
    }

    /// How long syncs take at most, for each slow disk.
    static Map<NodeId, Long> slowSyncs(Set<Injection> injections) {
        Map<NodeId, Long> slow = new TreeMap<>();
        for (Injection injection : injections) {
            if (injection instanceof Injection.DiskFailed failed && failed.syncNanos() > 0) {
                failed.nodes().forEach(node -> slow.merge(node, failed.syncNanos(), Math::max));
            }
        }
        return slow;
    }

    /// Whether the disks fail, or work again and the nodes run.
    ///
    /// @param failing the nodes whose disks an injection still makes fail in this way
    ProbeResult probe(
            Injection.DiskFailed injection,
            Prober prober,
            boolean expectEffect,
            Set<NodeId> failing)
            throws InterruptedException {
        if (injection.failure() == DiskFailure.FLIP) {
            return bits(injection, prober, expectEffect);
        }
        SortedSet<NodeId> probed = new TreeSet<>(injection.nodes());
        if (!expectEffect) {
            probed.removeAll(failing);
            if (probed.isEmpty()) {
                return new ProbeResult(true, "another fault still has the same effect");
            }
        }
        Map<NodeId, Optional<String>> failures =
                Workers.ofEach(
                        List.copyOf(probed), node -> disks.failure(injection.failure(), node));
        String evidence =
                failures.entrySet().stream()
                        .map(it -> it.getValue().orElse("works") + ": " + it.getKey())
                        .collect(joining("; the disk ", "the disk ", ""));
        if (expectEffect) {
            return new ProbeResult(
                    failures.values().stream().allMatch(Optional::isPresent), evidence);
        }
        ProbeResult lives = prober.atProcesses(probed, Optional.empty());
        return new ProbeResult(
                lives.asExpected() && failures.values().stream().allMatch(Optional::isEmpty),
                lives.evidence() + "; " + evidence);
    }

    /// Whether the nodes are down and at least one of them has a changed bit.
    private ProbeResult bits(Injection.DiskFailed injection, Prober prober, boolean expectEffect)
            throws InterruptedException {
        Optional<String> known = damage.of(injection.nodes());
        ProbeResult lives = prober.atProcesses(injection.nodes(), Optional.empty());
        return new ProbeResult(
                lives.asExpected() && (known.isPresent() || !expectEffect),
                lives.evidence() + "; " + known.orElse("no bit of them has changed"));
    }
}
