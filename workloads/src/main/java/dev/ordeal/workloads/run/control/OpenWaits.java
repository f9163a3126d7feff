package dev.ordeal.workloads.run.control;

import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.Wait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// What a run is waiting for, for its progress line. It only looks at the futures and attaches nothing to them, so it cannot change the
/// order of a simulated run.
public final class OpenWaits {
    private record Entry(Supplier<Wait> state, CompletableFuture<?> end) {}

    private final Scheduler scheduler;
    private final List<Entry> entries = new ArrayList<>();

    public OpenWaits(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /// Notes that the run waits for `end` from now on, and returns it.
    ///
    /// @param what follows the words "waiting for"
    /// @param limitNanos how long that may take at most
    public <T> CompletableFuture<T> track(String what, long limitNanos, CompletableFuture<T> end) {
        long now = scheduler.nanos();
        Wait wait = new Wait(what, now, now + limitNanos);
        return track(() -> wait, end);
    }

    /// The same for a wait whose words or limit change while it lasts.
    public <T> CompletableFuture<T> track(Supplier<Wait> state, CompletableFuture<T> end) {
        entries.add(new Entry(state, end));
        entries.removeIf(entry -> entry.end.isDone());
        return end;
    }

    /// Finds the open wait whose limit comes first. One wait is often a step of another, and this is the step.
    public Optional<Wait> findCurrent() {
        long now = scheduler.nanos();
        return entries.stream()
                .filter(entry -> !entry.end.isDone())
                .map(entry -> entry.state.get())
                .filter(wait -> wait.untilNanos() > now)
                .min(Comparator.comparingLong(Wait::untilNanos));
    }
}
