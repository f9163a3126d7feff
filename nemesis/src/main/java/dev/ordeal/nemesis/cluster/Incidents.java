package dev.ordeal.nemesis.cluster;

import dev.ordeal.checker.history.Incident;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Collects the failures of one cluster's environment, and passes them to its run. Their times are those of [System#nanoTime]. Any
/// thread may call it.
public final class Incidents {
    private volatile Consumer<Incident> listener = incident -> {};
    private final AtomicBoolean hasEndedRun = new AtomicBoolean();

    /// Sets the listener, which is called on the thread that notices an incident.
    public void onIncident(Consumer<Incident> listener) {
        this.listener = listener;
    }

    /// Reports an incident. Those after one that ends the run are dropped, since they follow from it.
    public void report(Incident.Kind kind, long fromNanos, String sentence) {
        if (kind.endsRun() ? !hasEndedRun.getAndSet(true) : !hasEndedRun.get()) {
            listener.accept(new Incident(kind, fromNanos, System.nanoTime(), sentence));
        }
    }

    public boolean hasEndedRun() {
        return hasEndedRun.get();
    }

    /// Reports an incident that ends the run, and returns the exception for the caller that cannot go on.
    public ClusterException.EnvironmentFailed fail(
            Incident.Kind kind, long fromNanos, String sentence) {
        report(kind, fromNanos, sentence);
        return new ClusterException.EnvironmentFailed(sentence);
    }

    /// The same for an incident that begins now.
    public ClusterException.EnvironmentFailed fail(Incident.Kind kind, String sentence) {
        return fail(kind, System.nanoTime(), sentence);
    }
}
