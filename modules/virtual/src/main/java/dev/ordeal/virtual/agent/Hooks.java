package dev.ordeal.virtual.agent;

import java.lang.ref.Cleaner;
import java.lang.ref.ReferenceQueue;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullUnmarked;

/// What the rewritten code calls. Outside of a simulation every method does what the original did.
@NullUnmarked
public final class Hooks {
    private Hooks() {}

    /// Whether the running code belongs to a simulation. Only then the methods that stand for whole methods of the JDK are called.
    public static boolean isInside() {
        return Simulation.inside() != null;
    }

    // Time

    public static long nanoTime() {
        Simulation sim = Simulation.inside();
        return sim == null ? System.nanoTime() : sim.monotonicNanos();
    }

    /// For the JDK itself, which looks at the clock when it initializes a class. That happens once in a JVM, and no run may differ by it.
    public static long standingNanoTime() {
        Simulation sim = Simulation.inside();
        return sim == null ? System.nanoTime() : sim.world.nanos();
    }

    public static long standingMillis() {
        Simulation sim = Simulation.inside();
        return sim == null ? System.currentTimeMillis() : sim.standingWallNanos() / 1_000_000;
    }

    public static long currentTimeMillis() {
        Simulation sim = Simulation.inside();
        return sim == null ? System.currentTimeMillis() : sim.wallNanos() / 1_000_000;
    }

    public static long askedMillis() {
        Simulation sim = Simulation.inside();
        return sim == null ? System.currentTimeMillis() : sim.askedWallNanos() / 1_000_000;
    }

    public static long getNanoTimeAdjustment(long offsetSeconds) {
        Simulation sim = Simulation.inside();
        return sim == null
                ? Jdk.nanoTimeAdjustment(offsetSeconds)
                : sim.askedWallNanos() - offsetSeconds * 1_000_000_000;
    }

    public static long getStartTime(Object process) {
        return Simulation.inside().node().startMillis;
    }

    public static long getUptime(Object process) {
        return standingMillis() - getStartTime(process);
    }

    // Chance

    private static final StackWalker STACK =
            StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /// Whether a class of the JDK or of an observer is being initialized, or what a process has in its static fields, which its initializer may need.
    /// That happens once in a JVM, and no run may differ by it.
    private static boolean isInitializing() {
        // Most threads are made elsewhere, and a walk takes longer than all else about a new one.
        boolean mayBe =
                !Thread.currentThread().isVirtual()
                        || Jdk.isPinned()
                        || Simulation.inside().node().statics.isInitializing();
        boolean keepsClasses = Simulation.inside().node().isObserver;
        return mayBe
                && STACK.walk(frames ->
                        frames.anyMatch(frame ->
                                (frame.getMethodName().equals("<clinit>")
                                                && (keepsClasses
                                                        || frame.getDeclaringClass()
                                                                .getModule()
                                                                .isNamed()))
                                        || frame.getDeclaringClass().equals(ProcessStatics.class)));
    }

    /// Thread identifiers, which ThreadLocalRandom mixes into its numbers.
    public static long next() {
        Simulation sim = Simulation.inside();
        return isInitializing() ? sim.nextHiddenThread++ : sim.nextThread++;
    }

    /// Where new generators get their seeds.
    private static SplittableRandom chance() {
        Simulation sim = Simulation.inside();
        return isInitializing() ? sim.hiddenRandom : sim.node().random;
    }

    public static double random() {
        Simulation sim = Simulation.inside();
        return sim == null ? Math.random() : sim.node().random.nextDouble();
    }

    public static long seedUniquifier() {
        return chance().nextLong();
    }

    public static void nextBytes(Object secureRandom, Object bytes) {
        chance().nextBytes((byte[]) bytes);
    }

    public static long seed(AtomicLong seeder, long increment) {
        Simulation sim = Simulation.inside();
        return sim == null ? seeder.getAndAdd(increment) : chance().nextLong();
    }

    /// Depends on the thread only: the JDK draws numbers when it initializes a class, which happens once in a JVM, and no run may differ by it.
    public static long threadSeed(AtomicLong seeder, long increment) {
        Simulation sim = Simulation.inside();
        if (sim == null) {
            return seeder.getAndAdd(increment);
        }
        JvmStrand current = sim.threads.current();
        return sim.node().threadSeed + increment * (current == null ? -1 : current.number);
    }

    public static int threadProbe(AtomicInteger probes, int increment) {
        return Simulation.inside() == null ? probes.addAndGet(increment) : 0x9E3779B9;
    }

    public static long totalMemory(Runtime runtime) {
        return Simulation.inside() == null ? runtime.totalMemory() : runtime.maxMemory();
    }

    public static long freeMemory(Runtime runtime) {
        return Simulation.inside() == null ? runtime.freeMemory() : runtime.maxMemory() / 2;
    }

    public static int availableProcessors(Runtime runtime) {
        return Simulation.inside() == null ? runtime.availableProcessors() : 4;
    }

    /// The garbage collector must not decide what a weak reference answers, so its queue holds the object.
    public static ReferenceQueue<Object> holds(Object object) {
        Simulation sim = Simulation.inside();
        return object == null || sim == null ? null : sim.node().weaklyHeld.queue(object);
    }

    /// Cleaners act when the garbage collector found something, so in a simulation they act only when asked.
    public static Cleaner.Cleanable register(Cleaner cleaner, Object object, Runnable action) {
        if (Simulation.inside() == null) {
            return cleaner.register(object, action);
        }
        boolean[] cleaned = new boolean[1];
        return () -> {
            if (!cleaned[0]) {
                cleaned[0] = true;
                action.run();
            }
        };
    }

    // The process

    public static String getenv(String name) {
        Simulation sim = Simulation.inside();
        return sim == null ? System.getenv(name) : sim.node().surroundings.environment().get(name);
    }

    public static Map<String, String> getenv() {
        Simulation sim = Simulation.inside();
        return sim == null ? System.getenv() : sim.node().surroundings.environment();
    }

    public static void exit(Runtime runtime, int status) {
        exit(status);
    }

    public static void halt(Runtime runtime, int status) {
        if (Simulation.inside() == null) {
            runtime.halt(status);
        }
        halt(status);
    }

    public static void exit(int status) {
        Simulation sim = Simulation.inside();
        if (sim == null) {
            Runtime.getRuntime().exit(status);
            return;
        }
        LastActs acts = sim.node().lastActs;
        if (acts.haveBegun()) {
            waitForEnd();
        }
        acts.happen();
        halt(status);
    }

    /// Ends the process of the running code at once.
    static void halt(int status) {
        Simulation sim = Simulation.inside();
        sim.world.log("exits with " + status);
        sim.node().exitCode = status;
        sim.world.crash(sim.node());
        waitForEnd();
    }

    private static void waitForEnd() {
        while (true) {
            LockSupport.park();
        }
    }

    /// Where programs, and the JDK for them, look for their own classes.
    public static Object getSystemClassLoader() {
        ClassLoader own = Simulation.inside().node().loader;
        return own == null ? Agent.OURS : own;
    }

    public static void postDefineClass(Object loader, Object type, Object domain) {
        ObjectHashes.give((Class<?>) type);
    }

    // Threads. A platform thread of the tested code is carried by a virtual one; the code still
    // sees its own Thread object.

    public static void start(Thread thread) {
        Simulation sim = Simulation.inside();
        if (sim == null || thread instanceof Threads.Carrier) {
            Jdk.start(thread);
        } else {
            sim.threads.carry(sim.node(), thread);
        }
    }

    public static void start(Object virtualThread, Object container) {
        Simulation sim = Simulation.inside();
        if (sim != null) {
            sim.threads.starts((Thread) virtualThread);
        }
    }

    /// A thread is a daemon if the one that makes it is. That one may be carried by a virtual thread.
    public static boolean inheritsDaemon(Thread parent) {
        Simulation sim = Simulation.inside();
        JvmStrand current = sim == null ? null : sim.threads.current();
        return (current != null && current.owner != null)
                ? current.owner.isDaemon()
                : parent.isDaemon();
    }

    public static Thread currentThread() {
        Simulation sim = Simulation.inside();
        JvmStrand current = sim == null ? null : sim.threads.current();
        return current != null && current.owner != null ? current.owner : Thread.currentThread();
    }

    /// The virtual thread that carries this one.
    public static Thread carried(Thread thread) {
        JvmStrand strand = strand(thread);
        return strand == null ? thread : strand.thread;
    }

    private static JvmStrand strand(Object thread) {
        Simulation sim = Simulation.running;
        return sim == null || thread == null || ((Thread) thread).isVirtual()
                ? null
                : sim.threads.strand((Thread) thread);
    }

    /// Whether a virtual thread carries this one. Only then these methods are called:
    public static boolean isCarried(Object thread) {
        return strand(thread) != null;
    }

    public static boolean alive(Object thread) {
        return !strand(thread).over;
    }

    public static Object getStackTrace(Object thread) {
        return strand(thread).thread.getStackTrace();
    }

    public static void interrupt(Object thread) {
        strand(thread).thread.interrupt();
    }

    public static boolean isInterrupted(Object thread) {
        return strand(thread).thread.isInterrupted();
    }

    public static Object threadState(Object thread) {
        return alive(thread) ? strand(thread).thread.getState() : Thread.State.TERMINATED;
    }

    public static void point() {
        Simulation sim = Simulation.inside();
        JvmStrand current = sim == null ? null : sim.threads.current();
        if (current != null) {
            sim.accesses(current, null);
        }
    }

    public static void unsafePark(Object unsafe, boolean absolute, long time) {
        if (time == 0) {
            LockSupport.park();
        } else if (absolute) {
            LockSupport.parkUntil(time);
        } else {
            LockSupport.parkNanos(time);
        }
    }

    public static void unsafeUnpark(Object unsafe, Object thread) {
        LockSupport.unpark((Thread) thread);
    }

    /// `java.net.http` keeps the pool of whoever used it first.
    public static Executor commonPool(Executor common) {
        Simulation sim = Simulation.inside();
        return sim == null ? common : sim.node().commonPool();
    }

    public static ForkJoinPool commonPool(ForkJoinPool common) {
        Simulation sim = Simulation.inside();
        return sim == null ? common : sim.node().commonPool();
    }

    /// VirtualThread.schedule: its timers in virtual time.
    @SuppressWarnings("FutureReturnValueIgnored") // the virtual thread keeps it
    public static Object schedule(Object virtualThread, Object command, long delay, Object unit) {
        VirtualNode node = (VirtualNode) Jdk.scheduler((Thread) virtualThread);
        long nanos = ((TimeUnit) unit).toNanos(delay);
        return new Timeout(Simulation.inside().world.after(node, nanos, (Runnable) command));
    }

    /// A thread parks while it holds a native frame, such as a class initializer.
    public static void parkOnCarrierThread(Object virtualThread, boolean timed, long nanos) {
        Simulation.inside().threads.pinned((Thread) virtualThread, timed, nanos);
    }
}
