package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Door;
import dev.ordeal.virtual.world.Scheduler;
import dev.ordeal.virtual.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/// Brings the threads of this JVM into a world. All run on one carrier, one after the other.
final class Threads implements Door {
    /// A thread of the operating system that runs the others. It has no lambda: whoever is [pinned][#pinned] may hold what linking one needs,
    /// and would wait for itself.
    final class Carrier extends Thread {
        Carrier() {
            super(null, null, "carrier", 16 << 20, false);
            setDaemon(true);
        }

        @Override
        public void run() {
            work();
        }
    }

    /// Only lets time pass.
    private static final class Pause implements Runnable {
        static final Pause INSTANCE = new Pause();

        @Override
        public void run() {}
    }

    private final World world;
    private final Scheduler scheduler;

    /// Made runnable by threads that are not of the simulation, such as those of the JVM.
    private final ConcurrentLinkedQueue<JvmStrand> fromOutside = new ConcurrentLinkedQueue<>();

    private final List<JvmStrand> atMonitors = new ArrayList<>();

    /// Those that the JVM has chosen to own their monitors next, the latest first.
    private final List<Thread> toUnblock = new ArrayList<>();

    private final CleanUp cleanUp = new CleanUp();
    private final List<JvmStrand> pinned = new ArrayList<>();

    /// The strands of platform threads, by the identifier of the thread that the tested code sees.
    private final Map<Long, JvmStrand> carried = new HashMap<>();

    /// Null: nobody looks for any.
    @Nullable Races races;

    /// The thread that is being started on a virtual one.
    private @Nullable Thread starting;

    private long until;
    private CountDownLatch over = new CountDownLatch(1);
    private volatile @Nullable Throwable failure;

    /// Whether the current strand waits for something outside, as it should.
    volatile boolean standsStill;

    Threads(World world) {
        this.world = world;
        scheduler = world.scheduler;
        scheduler.add(this);
    }

    /// The thread that runs; null if the running code is none of a thread of this JVM.
    @Nullable JvmStrand current() {
        return scheduler.current() instanceof JvmStrand strand ? strand : null;
    }

    // Starting

    /// Starts a virtual thread of a node.
    void start(VirtualNode node, String name, Runnable task) {
        world.after(node, 0, () -> Jdk.newVirtualThread(node, name, task).start());
    }

    /// Runs a platform thread of the tested code on a virtual one.
    void carry(VirtualNode node, Thread thread) {
        // The program does not see this name, and whoever debugs it sees no other.
        String name = Debugger.isAwaited() ? node + "/" + thread.getName() : thread.getName();
        Thread virtual = Jdk.newVirtualThread(node, name, () -> runs(thread));
        virtual.setContextClassLoader(thread.getContextClassLoader());
        Jdk.begins(thread);
        starting = thread;
        try {
            virtual.start();
        } finally {
            starting = null;
        }
    }

    @SuppressWarnings("DoNotCall") // this virtual thread is what runs it
    private void runs(Thread thread) {
        JvmStrand strand = carried.get(thread.threadId());
        try {
            thread.run();
        } catch (Throwable e) {
            world.log(thread.getName() + " ends with " + e);
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        } finally {
            if (strand != null) {
                strand.over = true;
                if (!thread.isDaemon()) {
                    strand.node().ends();
                }
            }
            synchronized (thread) {
                thread.notifyAll();
            }
            Jdk.exit(thread);
            carried.remove(thread.threadId());
        }
    }

    /// A virtual thread starts: puts a strand in place of its task.
    void starts(Thread thread) {
        JvmStrand strand = new JvmStrand(scheduler.newNumber(), thread, starting, this::afterStep);
        Jdk.continuation(thread, strand);
        scheduler.begins(strand);
        if (Debugger.isAwaited() && thread.getName().isEmpty()) {
            thread.setName(strand.node + "/virtual thread");
        }
        if (races != null) {
            JvmStrand by = current();
            Thread seen = starting == null ? thread : starting;
            strand.watched = races.starts(by == null ? null : by.watched, seen);
        }
        if (starting != null) {
            carried.put(starting.threadId(), strand);
            if (!starting.isDaemon()) {
                strand.node().lasting++;
            }
        }
    }

    /// The strand of a platform thread of the tested code; null if it has none.
    @Nullable JvmStrand strand(Thread thread) {
        return carried.get(thread.threadId());
    }

    // Waiting

    /// The JVM gives a thread to its scheduler, because it can go on.
    void runnable(JvmStrand strand) {
        Thread waker = Thread.currentThread();
        if (strand.node.isDead() || strand.keepsTurn) {
            return;
        }
        if (waker.isVirtual() || waker instanceof Carrier) {
            scheduler.ready(strand);
        } else {
            fromOutside.add(strand);
        }
    }

    private void afterStep(JvmStrand strand) {
        while (Jdk.isBlocked(strand.thread) && cleanUp.givesMonitorTo(strand.thread)) {
            goesOnAtOnce(strand);
        }
        if (strand.node.isDead()) {
            Jdk.empty(strand.thread); // It ended its process.
        } else if (!strand.atMonitor && Jdk.isAtMonitor(strand.thread)) {
            strand.atMonitor = true;
            atMonitors.add(strand);
        } else if (Jdk.isOver(strand.thread)) {
            scheduler.ends(strand);
        }
    }

    /// Continues the step of a thread that has got its monitor. Others that the step has let go follow after it, as in any other run.
    private void goesOnAtOnce(JvmStrand strand) {
        toUnblock.addAll(0, Jdk.takeUnblocked());
        toUnblock.remove(strand.thread);
        strand.keepsTurn = true;
        Jdk.unblock(strand.thread);
        strand.keepsTurn = false;
        strand.continues();
    }

    @Override
    public void settle() {
        for (JvmStrand strand; (strand = fromOutside.poll()) != null; ) {
            scheduler.ready(strand);
        }
        if (!atMonitors.isEmpty()) {
            unblockOwners();
        }
        if (!pinned.isEmpty()) {
            wakePinned();
        }
    }

    /// Makes the next owners of monitors runnable.
    private void unblockOwners() {
        boolean isAnyChosen = false;
        for (int i = atMonitors.size() - 1; i >= 0; i--) {
            JvmStrand strand = atMonitors.get(i);
            if (Jdk.isToUnblock(strand.thread)) {
                isAnyChosen = true;
            } else if (!Jdk.isAtMonitor(strand.thread)) {
                strand.atMonitor = false;
                atMonitors.remove(i);
            }
        }
        if (isAnyChosen) {
            toUnblock.addAll(0, Jdk.takeUnblocked());
        }
        for (Thread each : toUnblock) {
            Jdk.unblock(each);
        }
        toUnblock.clear();
    }

    /// A thread of the JVM may hold the monitor that the last threads wait for: it gets a moment.
    @Override
    public boolean awaitOutside() throws InterruptedException {
        for (int moment = 0; moment < 20 && !atMonitors.isEmpty(); moment++) {
            Thread.sleep(5);
            settle();
            if (!scheduler.isIdle()) {
                return true;
            }
        }
        return false;
    }

    /// A thread waits while a native frame, such as a class initializer, pins it to its carrier. This carrier sleeps, and another
    /// one continues the loop; when the thread may go on, the loop comes back to this carrier.
    void pinned(Thread thread, boolean timed, long nanos) {
        JvmStrand strand = current();
        if (strand == null) {
            throw new IllegalStateException(thread + " waits, but does not run");
        }
        world.log("waits while pinned: " + strand);
        strand.pinnedUntil = timed ? world.nanos() + nanos : Long.MAX_VALUE;
        strand.pinnedOn = Jdk.carrier(thread);
        pinned.add(strand);
        if (timed) {
            var _ = world.after(strand.node, nanos, Pause.INSTANCE);
        }
        scheduler.leaves();
        new Carrier().start();
        while (strand.pinnedOn != null) {
            Jdk.park(false, 0);
        }
        pinned.remove(strand);
        scheduler.resumes(strand);
        Jdk.takeParkPermit(thread);
    }

    private void wakePinned() {
        for (JvmStrand strand : pinned) {
            if (!strand.resumes
                    && (strand.pinnedUntil <= world.nanos()
                            || Jdk.parkPermit(strand.thread)
                            || strand.thread.isInterrupted())) {
                strand.resumes = true;
                scheduler.ready(strand);
            }
        }
    }

    /// Forgets the threads of a process that has ended.
    void crashed(VirtualNode node) {
        atMonitors.removeIf(strand -> strand.node.equals(node));
        pinned.removeIf(strand -> strand.node.equals(node));
    }

    // The run

    /// Runs until a virtual time, until it is stopped, or until nothing is left to happen.
    void run(long untilNanos) throws InterruptedException {
        until = untilNanos;
        over = new CountDownLatch(1);
        Watch watch = new Watch(this, scheduler);
        new Carrier().start();
        watch.await(over);
    }

    /// A carrier's work: the loop, until the run is over or another carrier continues it.
    private void work() {
        try {
            if (scheduler.run(until)) {
                over.countDown();
            }
        } catch (Throwable e) {
            failure = e;
            over.countDown();
        }
    }

    /// Why the run ended too early; null if it did not.
    @Nullable Throwable failure() {
        return failure;
    }
}
