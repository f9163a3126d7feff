package dev.ordeal.virtual.world;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// One run in virtual time: its clock, its chance, its processes and their network, all from one seed. It has no threads of its own: whoever
/// acts on it does so in a step of a [Strand], in a timer, or before the run.
public final class World {
    /// The name of the machine of whoever tests.
    public static final String TESTER = "world";

    /// No run takes its date from the real clock, because it must repeat on any day.
    ///
    /// It is a text, which the compiler copies to its users: plans need it also where this library is missing.
    public static final String DEFAULT_DATE = "2027-01-15";

    private static final long SYNC_NANOS = 1_000_000;

    private final SplittableRandom order;
    private final SplittableRandom seeds;
    private final Trace trace = new Trace();
    public final Scheduler scheduler;
    public final Network net;
    public final Events events;
    private long usualSyncNanos = SYNC_NANOS;
    private long idleSlackNanos;

    public World(long seed) {
        this(seed, LocalDate.parse(DEFAULT_DATE));
    }

    /// @param date the day on which the run starts
    public World(long seed, LocalDate date) {
        order = new SplittableRandom(seed);
        seeds = order.split();
        scheduler = new Scheduler(order, trace);
        events = new Events(scheduler);
        net = new Network(scheduler, seeds.nextLong(), startOf(date));
        // The machine of whoever tests has the first address, which programs would take for that of
        // the whole network.
        var _ = net.host(TESTER);
    }

    // Chance

    /// Chance for a new concern, such as a process. What it draws changes nothing elsewhere.
    public SplittableRandom newRandom() {
        return seeds.split();
    }

    /// Draws something that happens once in so many times on average.
    public boolean isOneIn(int times) {
        return order.nextInt(times) == 0;
    }

    /// Draws how long a disk takes for a sync.
    public long syncNanos() {
        return usualSyncNanos / 2 + order.nextLong(usualSyncNanos);
    }

    /// Sets how long a sync takes on average.
    public void setSyncNanos(long nanos) {
        usualSyncNanos = nanos;
    }

    /// By how much the short waits of idle threads may time out late; 0 if all timers are exact.
    public long idleSlackNanos() {
        return idleSlackNanos;
    }

    public void setIdleSlackNanos(long nanos) {
        idleSlackNanos = nanos;
    }

    /// From now on the scheduler, the links, the disks and new processes draw other numbers.
    public void reseed(long seed) {
        SplittableRandom skips = new SplittableRandom(seed);
        Stream.concat(Stream.of(order, seeds), net.generators())
                .forEach(generator ->
                        generator.nextBytes(new byte[Long.BYTES * skips.nextInt(1, 1_000)]));
    }

    // Time

    /// What the wall clocks show at the start of a run with this date.
    public static Instant startOf(LocalDate date) {
        return date.atTime(8, 0).toInstant(ZoneOffset.UTC);
    }

    /// The time since the start.
    public long nanos() {
        return scheduler.nanos();
    }

    /// What the wall clock of the node's machine shows.
    public long wallNanos(Node node) {
        return node.clock.wallNanos();
    }

    /// Does something after a time, unless the node has ended by then.
    public Timers.Timer after(Node node, long nanos, Runnable task) {
        return scheduler.after(node, nanos, task);
    }

    /// Does something after a time, whatever happens to processes.
    public Timers.Timer after(long nanos, Runnable task) {
        return scheduler.after(null, nanos, task);
    }

    // Processes

    /// Pauses a process (SIGSTOP) or continues it. What would have happened meanwhile happens then.
    public void pause(Node node, boolean on) {
        node.paused = on;
        if (!on) {
            scheduler.continues(node);
        }
    }

    /// Ends a process: its connections are closed, and none of its threads ever runs again.
    public void crash(Node node) {
        log(node + " crashes");
        node.dead = true;
        net.crash(node);
        node.disk.closeFiles();
        node.crashed();
        scheduler.crash(node);
    }

    // What happened

    /// Writes every step to a file, so that [Steps#difference] finds the first one in which two runs differ. Takes time.
    public void recordSteps(Path file) {
        trace.writeTo(file);
    }

    /// Notes something in the trace.
    public void log(String what) {
        Node node = scheduler.acting();
        trace.note(nanos(), node == null ? TESTER : node.toString(), what);
    }

    /// Notes a number in the trace: cheaper than a text.
    public void mix(long value) {
        trace.mix(value);
    }

    /// A number that stands for all that happened: the same in every run of a seed.
    public long trace() {
        return trace.digest();
    }

    /// The run is over: finishes the file of its steps.
    public void close() {
        trace.close();
    }
}
