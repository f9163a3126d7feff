package dev.ordeal.virtual.agent;

import java.io.File;
import java.io.FileDescriptor;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.VarHandle;
import java.lang.ref.Reference;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// What the simulation uses of the inside of the JDK. It is looked up and not imported, so that any JDK compiles this module; the
/// agent has opened the packages before.
final class Jdk {
    /// States of a platform thread, as the JVM writes them.
    private static final int STARTED = 5;

    private static final int ENDED = 2;

    /// States of a virtual thread that waits for a monitor, or to be notified.
    private static final int BLOCKED = 13;

    private static final int WAIT = 16;
    private static final int TIMED_WAIT = 18;
    private static final int TERMINATED = 99;

    private static final Class<?> VIRTUAL = type("java.lang.VirtualThread");
    private static final Class<?> CONTENT = type("jdk.internal.vm.Continuation");
    private static final Class<?> CHANNEL = type("sun.nio.ch.FileChannelImpl");
    private static final Class<?> MEMORY = type("sun.nio.ch.FileChannelImpl$Unmapper");
    private static final Class<?> UNSAFE = type("jdk.internal.misc.Unsafe");

    private static final MethodHandle START = method(Thread.class, "start0");
    private static final MethodHandle EXIT = method(Thread.class, "exit");
    private static final MethodHandle PLATFORM_THREADS = method(Thread.class, "getAllThreads");
    private static final VarHandle HANDLES_REFERENCES =
            field(Reference.class, "processPendingActive");
    private static final VarHandle HOLDER = field(Thread.class, "holder");
    private static final VarHandle STATUS =
            field(type("java.lang.Thread$FieldHolder"), "threadStatus");

    private static final Class<?>[] PARTS = {
        Executor.class, String.class, int.class, Runnable.class
    };
    private static final MethodHandle NEW_VIRTUAL_THREAD =
            method(type("java.lang.ThreadBuilders"), "newVirtualThread", PARTS);
    private static final MethodHandle TAKE_UNBLOCKED =
            method(VIRTUAL, "takeVirtualThreadListToUnblock");
    private static final MethodHandle UNBLOCK = method(VIRTUAL, "unblock");
    private static final MethodHandle STACK = method(CONTENT, "getStackTrace");
    private static final MethodHandle SCOPE = method(VIRTUAL, "continuationScope");
    private static final MethodHandle IS_PINNED =
            method(CONTENT, "isPinned", type("jdk.internal.vm.ContinuationScope"));
    private static final MethodHandle PIN = method(CONTENT, "pin");
    private static final MethodHandle UNPIN = method(CONTENT, "unpin");
    private static final VarHandle STATE = field(VIRTUAL, "state");
    private static final VarHandle IS_TO_UNBLOCK = field(VIRTUAL, "onWaitingList");
    private static final VarHandle NEXT = field(VIRTUAL, "next");
    private static final VarHandle CONTENT_OF = field(VIRTUAL, "cont");
    private static final VarHandle SCHEDULER = field(VIRTUAL, "scheduler");
    private static final VarHandle PARK_PERMIT = field(VIRTUAL, "parkPermit");
    private static final VarHandle CARRIER = field(VIRTUAL, "carrierThread");
    private static final VarHandle CONTINUATION = field(VIRTUAL, "runContinuation");

    private static final VarHandle DESCRIPTOR = field(CHANNEL, "fd");
    private static final VarHandle PATH = field(CHANNEL, "path");
    private static final VarHandle ASYNCHRONOUS_DESCRIPTOR =
            field(type("sun.nio.ch.AsynchronousFileChannelImpl"), "fdObj");
    private static final VarHandle ADDRESS = field(MEMORY, "address");
    private static final VarHandle PAGE_POSITION = field(MEMORY, "pagePosition");
    private static final MethodHandle LOAD_LIBRARY =
            method(ClassLoader.class, "loadLibrary", Class.class, File.class);
    private static final MethodHandle CLOSE = method(FileDescriptor.class, "close");
    private static final VarHandle INTERFACE_NAME = field(NetworkInterface.class, "displayName");
    private static final VarHandle INTERFACE_PARTS = field(NetworkInterface.class, "childs");

    private static final MethodHandle PARK = ofUnsafe("park", boolean.class, long.class);
    private static final MethodHandle PUT =
            ofUnsafe("putReference", Object.class, long.class, Object.class);
    private static final MethodHandle OFFSET =
            ofUnsafe("objectFieldOffset", Class.class, String.class);
    private static final MethodHandle NANO_TIME_ADJUSTMENT =
            method(type("jdk.internal.misc.VM"), "getNanoTimeAdjustment", long.class);

    private static final long CONTINUATION_OFFSET = offset(VIRTUAL, "runContinuation");
    private static final long SCHEDULER_OFFSET = offset(VIRTUAL, "scheduler");

    /// Fields through which a thread keeps other objects, and those of its stack.
    private static final long[] KEEPING = {
        offset(Thread.class, "threadLocals"),
        offset(Thread.class, "contextClassLoader"),
        offset(Thread.class, "parkBlocker"),
        offset(Thread.class, "nioBlocker"),
        offset(VIRTUAL, "timeoutTask")
    };

    private static final long[] STACK_KEEPING = {
        offset(CONTENT, "tail"), offset(CONTENT, "target")
    };

    private Jdk() {}

    // Looking it up

    private interface Work<T> {
        T done() throws Throwable;
    }

    private static <T> T done(Work<T> work) {
        try {
            return work.done();
        } catch (Throwable e) {
            throw thrown(e);
        }
    }

    static RuntimeException thrown(Throwable e) {
        if (e instanceof RuntimeException unchecked) {
            return unchecked;
        }
        if (e instanceof Error error) {
            throw error;
        }
        return new IllegalStateException(e);
    }

    /// Not initialized, because the agent has to change it before.
    private static Class<?> type(String name) {
        return done(() -> Class.forName(name, false, null));
    }

    private static Lookup in(Class<?> type) throws IllegalAccessException {
        return MethodHandles.privateLookupIn(type, MethodHandles.lookup());
    }

    static VarHandle field(Class<?> in, String name) {
        return done(() -> in(in).unreflectVarHandle(in.getDeclaredField(name)));
    }

    private static MethodHandle method(Class<?> in, String name, Class<?>... parameters) {
        return done(() -> in(in).unreflect(in.getDeclaredMethod(name, parameters)));
    }

    static MethodHandle ofUnsafe(String name, Class<?>... parameters) {
        return done(() -> {
            Object unsafe = method(UNSAFE, "getUnsafe").invoke();
            return method(UNSAFE, name, parameters).bindTo(unsafe);
        });
    }

    private static long offset(Class<?> in, String field) {
        return done(() -> (long) OFFSET.invokeExact(in, field));
    }

    // Threads

    /// Starts a thread of the operating system.
    static void start(Thread thread) {
        done(() -> START.invoke(thread));
    }

    /// A platform thread that a virtual one carries cannot be started twice.
    static void begins(Thread thread) {
        STATUS.setVolatile(HOLDER.get(thread), STARTED);
    }

    /// What the JVM does at the end of a thread: it leaves its group, and its thread locals go.
    static void exit(Thread thread) {
        done(() -> EXIT.invoke(thread));
        STATUS.setVolatile(HOLDER.get(thread), ENDED);
    }

    static Thread newVirtualThread(Executor scheduler, String name, Runnable task) {
        return done(() -> (Thread) NEW_VIRTUAL_THREAD.invokeExact(scheduler, name, 0, task));
    }

    static void park(boolean absolute, long time) {
        done(() -> PARK.invoke(absolute, time));
    }

    static Thread[] platformThreads() {
        return done(() -> (Thread[]) PLATFORM_THREADS.invokeExact());
    }

    /// Whether the JVM puts references into their queues that the garbage collector has cleared.
    static boolean handlesReferences() {
        return (boolean) HANDLES_REFERENCES.getVolatile();
    }

    /// Whether a virtual thread waits for a monitor.
    static boolean isBlocked(Thread virtual) {
        return (int) STATE.getVolatile(virtual) == BLOCKED;
    }

    /// Whether a virtual thread waits for a monitor, or to be notified.
    static boolean isAtMonitor(Thread virtual) {
        int state = (int) STATE.getVolatile(virtual);
        return state == BLOCKED || state == WAIT || state == TIMED_WAIT;
    }

    /// Whether the running virtual thread has a native frame on its stack, as below each initializer of a class.
    static boolean isPinned() {
        return done(() -> (boolean) IS_PINNED.invoke(SCOPE.invoke()));
    }

    /// Runs a task during which the running virtual thread keeps its carrier, even if it has to wait for a monitor.
    static void runPinned(Runnable task) {
        done(() -> PIN.invoke());
        try {
            task.run();
        } finally {
            done(() -> UNPIN.invoke());
        }
    }

    static boolean isOver(Thread virtual) {
        return (int) STATE.getVolatile(virtual) == TERMINATED;
    }

    /// Whether the JVM has chosen a thread to own its monitor next, and [#takeUnblocked()] has it.
    static boolean isToUnblock(Thread virtual) {
        return (boolean) IS_TO_UNBLOCK.getVolatile(virtual);
    }

    /// The threads that the JVM has chosen to own their monitors next, the latest first. There must be one, or this waits for ever. The JVM
    /// has a thread for it, which [Rewriting] ends: with it, the order would depend on the machine, and each hand-over take its time.
    static List<Thread> takeUnblocked() {
        List<Thread> chosen = new ArrayList<>();
        Thread first = done(() -> (Thread) TAKE_UNBLOCKED.invoke());
        for (Thread each = first, next; each != null; each = next) {
            next = (Thread) NEXT.getVolatile(each);
            NEXT.setVolatile(each, null);
            IS_TO_UNBLOCK.setVolatile(each, false);
            chosen.add(each);
        }
        return chosen;
    }

    static void unblock(Thread virtual) {
        done(() -> UNBLOCK.invoke(virtual));
    }

    /// Where a virtual thread that does not run will go on.
    static StackTraceElement[] stack(Thread virtual) {
        return done(() -> (StackTraceElement[]) STACK.invoke(CONTENT_OF.get(virtual)));
    }

    static Executor scheduler(Thread virtual) {
        return (Executor) SCHEDULER.get(virtual);
    }

    static boolean parkPermit(Thread virtual) {
        return (boolean) PARK_PERMIT.getVolatile(virtual);
    }

    static void takeParkPermit(Thread virtual) {
        PARK_PERMIT.setVolatile(virtual, false);
    }

    static Thread carrier(Thread virtual) {
        return (Thread) CARRIER.getVolatile(virtual);
    }

    /// The task that the scheduler is given whenever this thread can run.
    static Runnable continuation(Thread virtual) {
        return (Runnable) CONTINUATION.get(virtual);
    }

    static void continuation(Thread virtual, @Nullable Runnable task) {
        put(virtual, CONTINUATION_OFFSET, task);
    }

    private static final Executor NOWHERE = task -> {};

    /// Takes everything from a thread that does not run and never will: the JVM keeps those that wait at a monitor for ever.
    static void empty(Thread virtual) {
        Object content = CONTENT_OF.get(virtual);
        for (long offset : STACK_KEEPING) {
            put(content, offset, null);
        }
        for (long offset : KEEPING) {
            put(virtual, offset, null);
        }
        put(virtual, SCHEDULER_OFFSET, NOWHERE);
        continuation(virtual, null);
    }

    private static void put(Object in, long offset, @Nullable Object value) {
        done(() -> PUT.invoke(in, offset, value));
    }

    // Time, files and networks

    static long nanoTimeAdjustment(long offsetSeconds) {
        return done(() -> (long) NANO_TIME_ADJUSTMENT.invokeExact(offsetSeconds));
    }

    static FileDescriptor descriptor(Object channel) {
        return channel instanceof FileChannel
                ? (FileDescriptor) DESCRIPTOR.get(channel)
                : (FileDescriptor) ASYNCHRONOUS_DESCRIPTOR.get(channel);
    }

    static String path(Object channel) {
        return (String) PATH.get(channel);
    }

    /// Where the memory of a mapped file begins.
    static long address(Object unmapper) {
        return (long) ADDRESS.get(unmapper) + (int) PAGE_POSITION.get(unmapper);
    }

    /// Loads a native library for a class.
    static void loadLibrary(Class<?> from, File library) {
        done(() -> LOAD_LIBRARY.invoke(from, library));
    }

    static void close(FileDescriptor descriptor) {
        done(() -> CLOSE.invoke(descriptor));
    }

    static NetworkInterface networkInterface(String name, int index, InetAddress address) {
        Class<?>[] parts = {String.class, int.class, InetAddress[].class};
        InetAddress[] addresses = {address};
        NetworkInterface made =
                done(() -> {
                    var constructor = NetworkInterface.class.getDeclaredConstructor(parts);
                    constructor.setAccessible(true);
                    return constructor.newInstance(name, index, addresses);
                });
        INTERFACE_NAME.set(made, name);
        INTERFACE_PARTS.set(made, new NetworkInterface[0]);
        return made;
    }
}
