package dev.ordeal.virtual.world;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Runs all strands of a world, one after the other, in an order drawn from the seed. Time passes when none can run.
public final class Scheduler {
    private final SplittableRandom order;
    private final Trace trace;
    private final Timers timers = new Timers();
    private final List<Door> doors = new ArrayList<>(1);
    private final List<Strand> ready = new ArrayList<>();

    /// Those of paused processes that could go on.
    private final List<Strand> held = new ArrayList<>();

    private final Set<Strand> alive = new LinkedHashSet<>();

    /// The strand that runs; null between them. Whoever watches a run reads it from outside, and [#steps], too.
    private volatile @Nullable Strand current;

    /// The node whose timer runs; null if none does.
    private @Nullable Node acting;

    private long now;
    private volatile long steps;
    private int strands;
    private volatile boolean stopped;

    Scheduler(SplittableRandom order, Trace trace) {
        this.order = order;
        this.trace = trace;
    }

    /// Adds who brings threads into this world.
    public void add(Door door) {
        doors.add(door);
    }

    // Strands

    public int newNumber() {
        return strands++;
    }

    /// A thread of a program exists from now on. It runs when it is [ready][#ready].
    public void begins(Strand strand) {
        alive.add(strand);
    }

    /// A thread of a program has ended.
    public void ends(Strand strand) {
        alive.remove(strand);
    }

    /// The strand can go on. Whoever wakes it calls this once for each [Strand#run], because a strand that is ready twice runs twice.
    public void ready(Strand strand) {
        if (!strand.node.dead) {
            ready.add(strand);
        }
    }

    /// Whether no strand can go on before time passes.
    public boolean isIdle() {
        return ready.isEmpty();
    }

    public @Nullable Strand current() {
        return current;
    }

    /// The node whose program or timer runs; null if the world itself does something.
    public @Nullable Node acting() {
        Strand strand = current;
        return strand != null ? strand.node : acting;
    }

    /// The number of steps that were carried out.
    public long steps() {
        return steps;
    }

    /// What waits, and where: for whoever asks why nothing happens.
    public List<String> waiting() {
        return alive.stream()
                .filter(strand -> !strand.node.dead && !strand.equals(current))
                .map(strand -> strand + " at " + strand.place())
                .toList();
    }

    // Time

    /// The time since the start.
    public long nanos() {
        return now;
    }

    /// The running strand has worked for this long.
    public void works(long nanos) {
        now += nanos;
    }

    Timers.Timer after(@Nullable Node node, long nanos, Runnable task) {
        long at = nanos > Long.MAX_VALUE / 2 ? Long.MAX_VALUE / 2 : now + Math.max(0, nanos);
        return timers.add(at, node, task);
    }

    /// Something reaches the machine of a process after a time. If the process has ended by then, its machine takes it.
    void reaches(Node to, long nanos, Runnable task) {
        Timers.Timer _ =
                after(
                        null,
                        nanos,
                        () -> {
                            acting = to.dead ? null : to;
                            task.run();
                        });
    }

    // The loop

    /// Carries out what happens until a virtual time, until the run is stopped, or until nothing is left to happen.
    ///
    /// @return false if the run is not over, but the carrier of a strand [goes on][Strand#resumesElsewhere] with it
    public boolean run(long untilNanos) throws InterruptedException {
        while (!stopped && now < untilNanos) {
            doors.forEach(Door::settle);
            Timers.Timer timer = timers.peek();
            if (timer != null && (timer.at <= now || ready.isEmpty())) {
                if (timer.at > untilNanos) {
                    now = untilNanos;
                    return true;
                }
                timers.poll();
                now = Math.max(now, timer.at);
                act(timer);
            } else if (ready.isEmpty()) {
                if (!somethingComesFromOutside()) {
                    return true;
                }
            } else {
                Strand next = next();
                if (next.resumesElsewhere()) {
                    return false;
                }
                step(next);
            }
        }
        return true;
    }

    private void act(Timers.Timer timer) {
        Runnable task = timer.take();
        if (task != null && (timer.node == null || !timer.node.dead)) {
            acting = timer.node;
            task.run();
            acting = null;
        }
    }

    private boolean somethingComesFromOutside() throws InterruptedException {
        for (Door door : doors) {
            if (door.awaitOutside()) {
                return true;
            }
        }
        return false;
    }

    private Strand next() {
        int chosen = ready.size() == 1 ? 0 : order.nextInt(ready.size());
        Strand next = ready.get(chosen);
        Strand last = ready.removeLast();
        if (chosen < ready.size()) {
            ready.set(chosen, last);
        }
        return next;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread at a time writes it
    private void step(Strand strand) {
        if (strand.node.dead) {
            return;
        }
        if (strand.node.paused || strand.node.isAtBreakpoint || strand.isStarved) {
            held.add(strand);
            return;
        }
        steps++;
        now += 1_000 + order.nextInt(4_000);
        trace.step(now, strand, ready.size());
        current = strand;
        strand.run();
        current = null;
    }

    /// The current strand waits in the middle of its step, and another thread of the machine goes on with the loop.
    public void leaves() {
        current = null;
    }

    /// A strand that [left][#leaves] goes on with its step, and its carrier with the loop.
    public void resumes(Strand strand) {
        current = strand;
    }

    /// Ends the run after the current step.
    public void stop() {
        stopped = true;
    }

    public boolean isStopped() {
        return stopped;
    }

    // Processes

    /// Ends the strands of a node: none ever runs again.
    void crash(Node node) {
        ready.removeIf(strand -> strand.node.equals(node));
        held.removeIf(strand -> strand.node.equals(node));
        for (Strand strand : alive) {
            if (strand.node.equals(node) && !strand.equals(current)) {
                strand.killed();
            }
        }
        alive.removeIf(strand -> strand.node.equals(node));
        timers.forget(node);
    }

    /// What a paused process would have done meanwhile happens now.
    void continues(Node node) {
        for (Strand strand : List.copyOf(held)) {
            if (strand.node.equals(node)) {
                ready.add(strand);
            }
        }
        held.removeIf(strand -> strand.node.equals(node));
    }
}
