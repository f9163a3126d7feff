package dev.ordeal.virtual.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.virtual.world.Host;
import dev.ordeal.virtual.world.Node;
import dev.ordeal.virtual.world.World;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// One run of ordinary code in virtual time, in a JVM that [ChildJvm] describes: all threads of all nodes, in an order drawn from the seed.
/// Two runs never happen at the same time.
public final class Simulation {
    private static final int FREE_LOOKS = 100;

    private static final int OBSERVERS_LOOKS = 100_000;
    private static final int MOST_TRIES = 8;

    private static final LeftOvers LEFT_OVERS = new LeftOvers();

    static volatile @Nullable Simulation running;

    /// The simulation, if the current thread belongs to it.
    static @Nullable Simulation inside() {
        Simulation simulation = running;
        if (simulation == null) {
            return null;
        }
        Thread thread = Thread.currentThread();
        return thread.isVirtual() || (thread instanceof Threads.Carrier && simulation.isActing())
                ? simulation
                : null;
    }

    /// The simulation that the calling code runs in; null outside of one.
    public static @Nullable Simulation here() {
        return inside();
    }

    public final World world;
    final Threads threads;
    final Channels nio;
    private final Map<Host, ProcessTable> processes = new HashMap<>();
    private final VirtualNode tester;
    long nextThread = 1 << 20;
    long nextHiddenThread = 1L << 40;
    private BiConsumer<VirtualNode, String> console = (node, line) -> {};
    private long askedIn;
    private int asked;

    /// The last step with a look at the clock, and how often an observer looked in it.
    private long observedIn;

    private long observed;

    /// For what the JDK draws only once in a JVM.
    final SplittableRandom hiddenRandom = new SplittableRandom(0);

    /// One access to shared memory in this many gives up the processor, where `-Dordeal.virtual.points=true`.
    public int preemption = 10;

    /// The lines at which threads may lose the processor, as `Counter.increment(Counter.java:12)`; null: at all that touch memory. Of classes in
    /// which nobody looks for races, the lines are unknown, and all count.
    public @Nullable Set<String> lines;

    /// The times at these lines at which the thread loses it, by their numbers and in order; null: [#preemption] decides.
    public long @Nullable [] switches;

    /// After this many times at these lines, [#preemption] decides again: a thread may wait in a loop for another one.
    public long switchesEnd = Long.MAX_VALUE;

    private long passed;

    public Simulation(long seed) {
        this(new World(seed));
    }

    public Simulation(World world) {
        this.world = world;
        threads = new Threads(world);
        nio = new Channels(this);
        tester = node(World.TESTER);
    }

    /// Sets who takes the lines that nodes print.
    public Simulation console(BiConsumer<VirtualNode, String> lines) {
        console = lines;
        return this;
    }

    // Nodes

    /// The first process on a machine with this name, or the next one on it.
    public VirtualNode node(String name) {
        return new VirtualNode(this, name, world.newRandom());
    }

    /// The next process on the machine of a crashed one.
    public VirtualNode restart(VirtualNode crashed) {
        return node(crashed.name);
    }

    /// The processes of a machine.
    ProcessTable processes(Host machine) {
        return processes.computeIfAbsent(machine, each -> new ProcessTable(each.name));
    }

    /// Whether the world does something for this JVM, and not for programs that others let in.
    private boolean isActing() {
        Node node = world.scheduler.acting();
        return node == null || node instanceof VirtualNode;
    }

    /// The node whose code runs.
    VirtualNode node() {
        return world.scheduler.acting() instanceof VirtualNode node ? node : tester;
    }

    /// Whether the running code believes to be on a platform thread.
    boolean isPlatformThread() {
        JvmStrand current = threads.current();
        return current != null && current.owner != null;
    }

    /// Where the test itself runs.
    public VirtualNode tester() {
        return tester;
    }

    // Time

    /// The time after this many milliseconds. For sockets and selectors 0 is as long as it takes.
    long deadline(long millis) {
        return millis == 0 || millis > Blocking.FOREVER / 2_000_000
                ? Blocking.FOREVER
                : world.nanos() + millis * 1_000_000;
    }

    /// A look at the clock takes a moment, so loops that wait for a time end. That of an [observer][VirtualNode#makeObserver] does so only
    /// in such a loop.
    private void lookAtClock() {
        if (observedIn != world.scheduler.steps()) {
            observedIn = world.scheduler.steps();
            observed = 0;
        }
        if (!node().isObserver || ++observed > OBSERVERS_LOOKS) {
            world.scheduler.works(20);
        }
    }

    long monotonicNanos() {
        lookAtClock();
        return world.nanos();
    }

    long wallNanos() {
        lookAtClock();
        return standingWallNanos();
    }

    /// For the classes of `java.time`. The JDK asks them too, sometimes only once in a JVM, and no run may differ by it. So time passes only
    /// if a step asks so often that it waits.
    long askedWallNanos() {
        if (askedIn != world.scheduler.steps()) {
            askedIn = world.scheduler.steps();
            asked = 0;
        }
        if (asked == FREE_LOOKS && loadsTrustedKeys()) {
            asked = 0;
        }
        return ++asked > FREE_LOOKS ? wallNanos() : standingWallNanos();
    }

    /// The JDK does that once. If it has them in the format PKCS12, it asks for the time for each one.
    private static boolean loadsTrustedKeys() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame ->
                                frame.getClassName().equals("sun.security.ssl.TrustStoreManager")));
    }

    long standingWallNanos() {
        return world.wallNanos(node());
    }

    /// Time passes for the thread that runs.
    void passes(long nanos) {
        if (nanos > 0 && threads.current() != null) {
            LockSupport.parkNanos(nanos);
        }
    }

    /// The time of a sync passes.
    void syncs() {
        if (threads.current() != null) {
            LockSupport.parkNanos(world.syncNanos());
        }
    }

    /// The running thread is about to touch shared memory.
    ///
    /// @param where null: in a class in which nobody looks for races
    void accesses(JvmStrand thread, @Nullable String where) {
        if (where != null) {
            if (threads.races != null) {
                threads.races.counts(where);
            }
            if (lines != null && !lines.contains(where)) {
                return;
            }
            passed++;
        }
        long[] chosen = where == null || passed > switchesEnd ? null : switches;
        if (chosen == null ? !world.isOneIn(preemption) : Arrays.binarySearch(chosen, passed) < 0) {
            return;
        }
        if (threads.races != null && thread.watched != null) {
            threads.races.yields(thread.watched);
        }
        giveWay(chosen == null ? 1 : MOST_TRIES);
    }

    /// Where switches are few, each has to be one.
    @SuppressWarnings("ThreadPriorityCheck") // the scheduler is ours
    private void giveWay(int tries) {
        for (int i = 0; i < tries; i++) {
            long before = world.scheduler.steps();
            Thread.yield();
            if (world.scheduler.steps() > before + 1) {
                return;
            }
        }
    }

    // Races

    /// Looks for data races in the classes that their loader [names][WatchedClasses].
    ///
    /// @param withInterleaving whether [#interleaving()] is wanted
    public void watchRaces(boolean withInterleaving) {
        threads.races = new Races(withInterleaving ? new Interleaving() : null);
    }

    /// The lines that touched what several threads use.
    public Set<String> sharedLines() {
        return threads.races == null ? Set.of() : threads.races.lines();
    }

    /// How often these lines were carried out.
    public long sharedAccesses() {
        return threads.races == null ? 0 : threads.races.accesses();
    }

    /// The first race; null if there was none.
    public @Nullable Race race() {
        return threads.races == null ? null : threads.races.first();
    }

    /// What threads did last with what they share, as a table with a column for each; empty if it is not known.
    public List<String> interleaving() {
        return threads.races == null ? List.of() : threads.races.interleaving();
    }

    // The run

    /// Runs until a virtual time, until it is [stopped][dev.ordeal.virtual.world.Scheduler#stop], or until nothing is left to happen.
    ///
    /// @throws Uncontrolled if the code does what virtual time cannot control
    public void run(long untilNanos) throws InterruptedException {
        PrintStream toOut = System.out;
        PrintStream toErr = System.err;
        System.setOut(new PrintStream(new Surroundings.Output(toOut, false), true, UTF_8));
        System.setErr(new PrintStream(new Surroundings.Output(toErr, true), true, UTF_8));
        InputStream toIn = System.in;
        System.setIn(new Surroundings.Input(toIn));
        LEFT_OVERS.clear();
        running = this;
        try {
            threads.run(untilNanos);
        } finally {
            running = null;
            tester.weaklyHeld.release();
            System.setIn(toIn);
            System.setOut(toOut);
            System.setErr(toErr);
            world.close();
            Agent.KEPT.save();
        }
        Throwable failure = threads.failure();
        if (failure instanceof Uncontrolled uncontrolled) {
            throw uncontrolled;
        }
        if (failure != null) {
            throw new IllegalStateException(failure);
        }
    }

    /// Does what is no part of the simulation, such as compiling, for a simulated thread. A thread of the operating system does it, while all
    /// simulated ones stand still, and their time too.
    public <T> @Nullable T outside(Callable<T> work) throws Exception {
        if (!Thread.currentThread().isVirtual()) {
            return work.call();
        }
        Thread waiting = Jdk.carrier(Thread.currentThread());
        // Not isDone(): that is true a moment earlier, and asking for the result then yields.
        AtomicBoolean hasResult = new AtomicBoolean();
        FutureTask<T> task =
                new FutureTask<>(work) {
                    @Override
                    protected void done() {
                        hasResult.set(true);
                        LockSupport.unpark(waiting);
                    }
                };
        Thread thread = new Thread(null, task, "outside", 0, false);
        thread.setDaemon(true);
        threads.standsStill = true;
        // The first call of Jdk.park is linked under a monitor of the JDK that the work may hold.
        // Unpinned, this thread would unmount there, and only the scheduler could resume it. The
        // scheduler may queue behind it at the same monitor, and then both wait for ever.
        Jdk.runPinned(() -> {
            Jdk.start(thread);
            while (!hasResult.get()) {
                Jdk.park(false, 0);
            }
        });
        threads.standsStill = false;
        if (task.state() == Future.State.SUCCESS) {
            return task.resultNow();
        }
        throw task.exceptionNow() instanceof Exception e
                ? e
                : new ExecutionException(task.exceptionNow());
    }

    /// Not in the trace: programs print how much memory they have, or how long a call took, and do nothing else with it.
    void prints(String line) {
        console.accept(node(), line);
    }
}
