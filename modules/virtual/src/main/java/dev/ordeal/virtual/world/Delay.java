package dev.ordeal.virtual.world;

import java.util.ArrayList;
import java.util.List;

/// Keeps one message from arriving until it ends.
final class Delay {
    private final List<Runnable> waiting = new ArrayList<>(1);
    private boolean isOver;

    boolean isOver() {
        return isOver;
    }

    /// Runs the task when the delay ends, or now if it has ended.
    void then(Runnable task) {
        if (isOver) {
            task.run();
        } else {
            waiting.add(task);
        }
    }

    /// Does nothing the second time.
    void end() {
        isOver = true;
        waiting.forEach(Runnable::run);
        waiting.clear();
    }
}
