package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Scheduler;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Notices when the thread that runs does not come back: it waits where the simulation cannot see it, and all others with it.
record Watch(Threads threads, Scheduler scheduler) {
    private static final int SECONDS = 30;

    /// A very busy machine may let a thread stand still for longer that could go on.
    private static final int SECONDS_IF_READY = 600;

    /// Code may calculate for a long time, but not for ever.
    private static final long MOST_WORK_NANOS = TimeUnit.SECONDS.toNanos(120);

    /// A busy machine gives a thread that calculates at least this much in the time that we wait.
    private static final long LEAST_WORK_NANOS = 1_000_000;

    /// Made before anything runs: later, a simulated thread may hold a lock that making it needs, and wait for us.
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    void await(CountDownLatch over) throws InterruptedException {
        if (Debugger.isAwaited()) {
            over.await();
            return;
        }
        long steps = -1;
        int seconds = 0;
        // Remembered, because a virtual thread has no carrier at the very end of its step.
        Thread carrier = null;
        long worked = 0;
        while (!over.await(1, TimeUnit.SECONDS)) {
            JvmStrand strand = threads.current();
            long now = scheduler.steps();
            seconds = now == steps && strand != null && !threads.standsStill ? seconds + 1 : 0;
            steps = now;
            if (strand == null || seconds == 0) {
                carrier = null;
                continue;
            }
            if (carrier == null) {
                carrier = Jdk.carrier(strand.thread);
                worked = workedNanos(carrier);
            }
            if (seconds >= SECONDS) {
                StackTraceElement[] stack = strand.thread.getStackTrace();
                long work = workedNanos(carrier) - worked;
                boolean waits =
                        work < LEAST_WORK_NANOS
                                && (seconds >= SECONDS_IF_READY || !isReady(strand.thread, stack));
                boolean isSameStep = scheduler.steps() == steps && strand.equals(threads.current());
                if (isSameStep && (waits || work > MOST_WORK_NANOS)) {
                    throw new Uncontrolled(
                            strand
                                    + (waits
                                            ? " waits where virtual time cannot see it, in "
                                            : " calculates for two minutes, in ")
                                    + (stack.length == 0 ? "?" : JvmStrand.text(stack[0]))
                                    + Arrays.stream(stack)
                                            .limit(30)
                                            .map(frame -> "\n    at " + JvmStrand.text(frame))
                                            .collect(Collectors.joining()));
                }
            }
        }
    }

    /// Whether it is in the middle of Java code, and not in a call that waits.
    private static boolean isReady(Thread thread, StackTraceElement[] stack) {
        return thread.getState() == Thread.State.RUNNABLE
                && stack.length > 0
                && !stack[0].isNativeMethod();
    }

    private static long workedNanos(@Nullable Thread carrier) {
        return carrier == null ? 0 : THREADS.getThreadCpuTime(carrier.threadId());
    }
}
