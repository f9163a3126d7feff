package dev.ordeal.workloads.execute;

import dev.ordeal.nemesis.cluster.Wait;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Shows a line of progress each second while the thread of a run is busy with one long step, such as the check.
final class ProgressTicker implements AutoCloseable {
    private final Session session;
    private final String step;
    private final long beganNanos = System.nanoTime();
    private boolean isClosed;

    ProgressTicker(Session session, String step) {
        this.session = session;
        this.step = step;
        scheduleTick();
    }

    private void scheduleTick() {
        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(this::tick);
    }

    private synchronized void tick() {
        if (!isClosed) {
            session.showProgress(
                    "%s, %s so far"
                            .formatted(step, Wait.formatTime(System.nanoTime() - beganNanos)));
            scheduleTick();
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
    }
}
