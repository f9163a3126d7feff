package dev.ordeal.virtual.world;

import java.util.ArrayList;
import java.util.List;

/// Who waits for a change of a socket. Each of them looks for itself whether what it waits for is so: nothing changes between that look and
/// the end of the step.
public final class Waiters {
    private final List<Runnable> waiting = new ArrayList<>(2);

    /// Calls this one at each change, after those that were added before, until it is removed.
    public void add(Runnable waiter) {
        waiting.add(waiter);
    }

    /// Ends the wait of one that was added; it must be the same object.
    public void remove(Runnable waiter) {
        waiting.remove(waiter);
    }

    /// Something has changed. A waiter may remove itself, or others, who can still be called this time.
    public void wake() {
        if (!waiting.isEmpty()) {
            for (Runnable each : new ArrayList<>(waiting)) {
                each.run();
            }
        }
    }
}
