package dev.ordeal.nemesis.outside;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;

/// A failure of outside services while it is in force.
public final class Outage {
    final OutsideFailure failure;
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final String target;
    private final int percent;
    private final AtomicInteger hits = new AtomicInteger();

    /// @param target a host or a route; empty: all
    /// @param percent the share of the requests that fail
    Outage(OutsideFailure failure, String target, int percent) {
        this.failure = failure;
        this.target = target;
        this.percent = percent;
    }

    /// Draws whether a request fails, and counts it if so.
    boolean hit(StubRoute route, RandomGenerator random) {
        boolean isHit = route.isTarget(target) && random.nextInt(100) < percent;
        if (isHit) {
            hits.incrementAndGet();
        }
        return isHit;
    }

    /// The number of requests that it has failed.
    public int hits() {
        return hits.get();
    }

    /// Also releases the answers that it holds.
    public void end() {
        ended.complete(null);
    }
}
