package dev.ordeal.virtual.agent;

import java.io.File;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/// What a process still does when it ends by itself: its shutdown hooks run, and then the files go that it wanted deleted. Those of a real
/// JVM would run at the end of all simulations, and with the real files.
final class LastActs {
    private static final long MOMENT_NANOS = 100_000;

    private final List<Thread> hooks = new ArrayList<>();
    private final Set<String> files = new LinkedHashSet<>();
    private boolean begun;

    /// Whether there is nothing to do.
    boolean isEmpty() {
        return hooks.isEmpty() && files.isEmpty();
    }

    /// Whether the process is ending already.
    boolean haveBegun() {
        return begun;
    }

    private void checkTime() {
        if (begun) {
            throw new IllegalStateException("Shutdown in progress");
        }
    }

    void add(Thread hook) {
        checkTime();
        if (hook.isAlive()) {
            throw new IllegalArgumentException("Hook already running");
        }
        if (hooks.stream().anyMatch(hook::equals)) {
            throw new IllegalArgumentException("Hook previously registered");
        }
        hooks.add(hook);
    }

    boolean remove(Thread hook) {
        checkTime();
        return hooks.removeIf(hook::equals);
    }

    void delete(String file) {
        files.add(file);
    }

    /// Runs on a thread of the process, and waits for all hooks.
    void happen() {
        begun = true;
        hooks.forEach(Thread::start);
        for (Thread hook : hooks) {
            while (hook.isAlive()) {
                var _ = Thread.interrupted(); // It would not wait.
                LockSupport.parkNanos(MOMENT_NANOS);
            }
        }
        for (String file : List.copyOf(files).reversed()) {
            var _ = new File(file).delete();
        }
    }
}
