package dev.ordeal.nemesis.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;

/// Makes the threads of a run. An uncaught exception in one of them is thrown on the run's scheduler, so the run fails instead of going on
/// without that thread's work.
public final class RunThreads {
    private static final InheritableThreadLocal<Scheduler> RUN = new InheritableThreadLocal<>();

    private RunThreads() {}

    /// Threads of the run that this scheduler drives.
    public static ThreadFactory of(Scheduler scheduler, Thread.Builder builder) {
        ThreadFactory threads = builder.uncaughtExceptionHandler(RunThreads::uncaught).factory();
        return task ->
                threads.newThread(() -> {
                    RUN.set(scheduler);
                    task.run();
                });
    }

    /// A virtual thread of the same run as the current thread.
    public static Thread.Builder virtual(String name) {
        return Thread.ofVirtual().name(name).uncaughtExceptionHandler(RunThreads::uncaught);
    }

    /// A platform daemon thread of the same run as the current thread.
    public static Thread.Builder platform(String name) {
        return Thread.ofPlatform()
                .daemon()
                .name(name)
                .uncaughtExceptionHandler(RunThreads::uncaught);
    }

    private static void uncaught(Thread thread, Throwable thrown) {
        Scheduler scheduler = RUN.get();
        if (scheduler == null) {
            thread.getThreadGroup().uncaughtException(thread, thrown);
        } else {
            fail(scheduler, "the thread \"" + thread.getName() + "\"", thrown);
        }
    }

    /// Lets the run fail if work that nobody waits for fails. A [ClusterException] is about the nodes, and is left to the next step that
    /// needs them.
    public static void supervise(Scheduler scheduler, CompletableFuture<?> work) {
        var _ =
                work.whenComplete((result, thrown) -> {
                    Throwable cause =
                            thrown instanceof CompletionException ? thrown.getCause() : thrown;
                    if (cause != null && !(cause instanceof ClusterException)) {
                        fail(scheduler, "a background task", cause);
                    }
                });
    }

    static void fail(Scheduler scheduler, String what, Throwable thrown) {
        scheduler.after(
                0,
                () -> {
                    throw new IllegalStateException(what + " of Ordeal failed: " + thrown, thrown);
                });
    }
}
