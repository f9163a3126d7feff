package dev.ordeal.nemesis.sim;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.failure.FailureOutput;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Flip;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.simulated.DamagedDiskException;
import dev.ordeal.nemesis.simulated.Deployment.NoResponse;
import dev.ordeal.nemesis.simulated.SimulatedDisk;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.nemesis.system.NodeStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The machine of one node: a disk and a clock, which survive restarts, and the current process, if any. A process takes everything that
/// has arrived at once. While its disk syncs, new input waits, and while it is paused its machine still receives. It is killed between two
/// steps or within one, after some of its effects. What the operating system was given stays, unless the machine loses power.
final class Machine {
    private static final long RESTART_NANOS = 20_000_000;

    /// A process that is killed within a step ends after this time at the latest.
    private static final long KILL_NANOS = 20_000_000;

    private static final int MAX_LAST_THINGS = 12;

    final NodeId id;
    final SimulatedCluster cluster;
    final SimulatedDisk disk;
    final RandomGenerator random;
    final NodeClock clock;
    private final List<Neighbour> neighbours = new ArrayList<>();
    @Nullable Incarnation process;
    boolean paused;
    boolean storm;
    long slowSyncNanos;
    boolean full;

    /// Whether its disk has ever been full: a failed write may show later.
    boolean hasBeenFull;

    /// Whether a bit on its disk has changed since the last start.
    private boolean flipped;

    /// The reason why the node never starts again; null if it can.
    private @Nullable String lost;

    Machine(NodeId id, SimulatedCluster cluster, RandomGenerator random) {
        this.id = id;
        this.cluster = cluster;
        this.disk = new SimulatedDisk(id.name());
        this.random = random;
        double drift = cluster.conditions().drift() * (2 * random.nextDouble() - 1);
        this.clock = new NodeClock(cluster.time, 1 + drift);
    }

    record Neighbour(Machine node, Network.Line there, Network.Line back) {}

    /// Looked up when the first process starts, because other machines may be made later; not again, because processes start often.
    List<Neighbour> neighbours() {
        if (neighbours.isEmpty()) {
            for (NodeId other : cluster.nodes()) {
                if (!other.equals(id)) {
                    Link link = new Link(id, other);
                    Network.Line there = cluster.network.line(link);
                    Network.Line back = cluster.network.line(link.reverse());
                    neighbours.add(new Neighbour(cluster.node(other), there, back));
                }
            }
        }
        return neighbours;
    }

    Life life() {
        return process == null ? Life.DEAD : paused ? Life.PAUSED : Life.RUNNING;
    }

    Optional<NodeStatus> status() {
        return Optional.ofNullable(process).filter(it -> !paused).map(it -> it.node.status());
    }

    /// Whether a process runs that says it is the leader.
    boolean leads() {
        return process != null && !paused && process.node.leads();
    }

    /// What replaces a response that it does not give.
    Object none(NoResponse why) {
        return cluster.deployment.none(why, id);
    }

    long startNanos() {
        return RESTART_NANOS / 2 + random.nextLong(RESTART_NANOS);
    }

    /// Starts a process with the data on the disk; none if the disk is full, and none ever again if the data is not what was written.
    void start() {
        if (process != null || lost != null) {
            return;
        }
        try {
            process = new Incarnation(this);
            flipped = false;
        } catch (DamagedDiskException e) {
            if (flipped) {
                reportRefusal("it refused to start", e, Excuse.BIT_FLIPPED);
            } else {
                cluster.breaches.broken(
                        "persistence", id + " does not start: " + e.getMessage(), id);
            }
            lost = e.getMessage();
        } catch (IOException e) {
            if (!full) {
                throw new ClusterException(id + " does not start: " + e.getMessage(), e);
            }
            failsOnFullDisk("it refused to start", e);
        } catch (RuntimeException e) {
            fails(e);
        }
    }

    /// Judges an exception of a node whose disk is full or has been. It is excused only if it, or a cause of it, reports a disk error.
    ///
    /// @param exit what has become of the process, in place of an exit code
    void failsOnFullDisk(String exit, IOException e) {
        List<String> causes =
                Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                        .map(Throwable::toString)
                        .toList();
        FailureOutput output = FailureOutput.ofLine(List.of(String.join(": ", causes)), 0);
        if (Excuse.DISK_FAILED.findEvidence(output).isPresent()) {
            reportRefusal(exit, e, Excuse.DISK_FAILED);
        } else {
            fails(e);
        }
    }

    private void reportRefusal(String exit, IOException e, Excuse excuse) {
        cluster.reportFailure(
                new NodeFailed(
                                cluster.time.nanos(),
                                id.name(),
                                exit,
                                String.valueOf(e.getMessage()),
                                List.of(),
                                null)
                        .excusedBy(excuse));
    }

    /// The process ended by an error of its own, which a correct service never has.
    void fails(Exception e) {
        cluster.breaches.broken(
                "a node runs until it is stopped",
                "%s ends with %s%s".formatted(id, e, where(e).map(at -> " in " + at).orElse("")),
                id);
    }

    /// The line of the service. An exception often comes from a method of the JDK, which says little about the reason.
    private static Optional<StackTraceElement> where(Exception e) {
        // False comes before true.
        return Stream.of(e.getStackTrace()).min(Comparator.comparing(Machine::isOfTheJdk));
    }

    private static boolean isOfTheJdk(StackTraceElement line) {
        String module = String.valueOf(line.getModuleName());
        return module.startsWith("java.") || module.startsWith("jdk.");
    }

    /// Replaces the machine by one with an empty disk, on which the node starts at once if it ran. The node must be no member.
    void replace() {
        Incarnation before = process;
        boolean waits = paused;
        if (before != null) {
            before.end();
            paused = false;
        }
        disk.wipe();
        cluster.deployment.replaced(id);
        if (before != null) {
            start();
        }
        if (waits) {
            pause();
        }
    }

    /// Lets the disk lose unsynced data: all of it, or a random part.
    void cutDiskPower() {
        if (cluster.losesAllUnsyncedData) {
            disk.losePower();
        } else {
            disk.losePower(random);
        }
    }

    /// Kills the process, at once or within its next step; then it calls `dead`.
    void kill(boolean power, Runnable dead) {
        Incarnation dying = process;
        if (dying == null) {
            if (power) {
                cutDiskPower();
            }
            dead.run();
            return;
        }
        dying.losesPower |= power;
        if (!paused && random.nextBoolean()) {
            dying.deadline = random.nextInt(MAX_LAST_THINGS);
            cluster.time.after(
                    KILL_NANOS,
                    () -> {
                        dying.end();
                        dead.run();
                    });
            return;
        }
        dying.end();
        paused = false;
        dead.run();
    }

    // --- Faults of the machine

    /// Changes the speed of the clock to a multiple of the right one; with 0 it stops.
    void rate(double times) {
        takeInTicks();
        clock.rate(times);
        if (process != null) {
            process.setAlarm();
        }
    }

    /// Earlier ticks are not affected.
    private void takeInTicks() {
        if (process != null && !paused) {
            process.takeInTicks();
        }
    }

    /// Sets the clock ahead at once. All ticks in between come together, as from a driver that makes up for missed ticks.
    void leap(long nanos) {
        takeInTicks();
        clock.leap(nanos);
        if (process != null && !paused) {
            process.ticks((int) (nanos / cluster.conditions().tickNanos()));
        }
    }

    void storm(boolean on) {
        boolean changes = storm != on;
        storm = on;
        if (changes && process != null) {
            process.node.storm(on);
        }
    }

    boolean storms() {
        return process != null && process.node.storms();
    }

    /// Sets how many more bytes the disk takes before it is full.
    void fill(long left) {
        full = true;
        hasBeenFull = true;
        disk.capacity(disk.used() + left);
    }

    void makeRoom() {
        full = false;
        disk.capacity(Long.MAX_VALUE);
    }

    void flip() {
        Flip.draw(disk.lengths(), cluster.deployment::isLog, random).ifPresent(this::flip);
    }

    private void flip(Flip flip) {
        try {
            disk.flip(flip.file(), flip.offset(), flip.mask());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        flipped = true;
    }

    /// Whether the disk has lost or changed data, or may have.
    boolean atRisk() {
        return flipped || lost != null;
    }

    Optional<String> whyLost() {
        return Optional.ofNullable(lost);
    }

    void pause() {
        takeInTicks();
        paused = process != null;
    }

    void resume() {
        paused = false;
        if (process != null) {
            process.goOn();
        }
    }

    /// Ends the simulation: the process is dropped as it is.
    void close() {
        if (process != null) {
            process.drop();
        }
    }

    /// Receives a request of a client or of another node.
    void request(
            Object request, boolean fromClient, long timeoutNanos, Consumer<Object> onResponse) {
        Incarnation running = process;
        if (running == null) {
            onResponse.accept(none(NoResponse.DOWN));
            return;
        }
        Incarnation.OpenCall call = running.new OpenCall(onResponse);
        running.step(() -> {
            Object admitted = running.node.admit(request, fromClient, timeoutNanos, call);
            if (admitted != null) {
                running.inbox.add(new Incarnation.Request(admitted, call));
            }
        });
        running.takeIn();
    }

    /// Receives a request of an administrator, who learns whether the change was made; false: unknown.
    void administer(Change change, Consumer<Boolean> onAnswer) {
        Incarnation running = process;
        if (running == null) {
            onAnswer.accept(false);
            return;
        }
        Consumer<Object> onResponse = response -> onAnswer.accept(Boolean.TRUE.equals(response));
        Incarnation.OpenCall call = running.new OpenCall(onResponse);
        running.receive(node -> node.administer(change, call::accept));
    }

    void receive(Incarnation.Arrival arrival) {
        if (process != null) {
            process.receive(arrival);
        }
    }
}
