package dev.ordeal.virtual.agent;

import java.lang.ref.Cleaner;
import java.util.concurrent.atomic.AtomicReference;

/// A simulated thread needs a monitor that a thread of the JVM has while it cleans up after the garbage collector.
public final class CleanUpPrograms extends InSimulation {
    private static final Cleaner CLEANER = Cleaner.create();
    private static final Object MONITOR = new Object();

    private final AtomicReference<Thread> simulated = new AtomicReference<>();
    private volatile boolean isCleaning;

    public static void main(String[] arguments) throws Exception {
        run(new CleanUpPrograms(), arguments[0]);
        CleanUpPrograms disturbed = new CleanUpPrograms();
        CLEANER.register(new Object(), disturbed::cleans);
        while (!disturbed.isCleaning) {
            System.gc();
        }
        run(disturbed, arguments[0]);
    }

    private void cleans() {
        synchronized (MONITOR) {
            isCleaning = true;
            while (simulated.get() == null || simulated.get().getState() != Thread.State.BLOCKED) {
                Thread.onSpinWait();
            }
        }
    }

    public void meeting() {
        start(
                sim().node("one"),
                () -> {
                    simulated.set(Thread.currentThread());
                    synchronized (MONITOR) {
                        say(System.nanoTime());
                    }
                });
    }
}
