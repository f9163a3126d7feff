package dev.ordeal.workloads.run.control;

import dev.ordeal.checker.history.NemesisEvent.ClusterFailed;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// The two ways to stop a run. When its *load ends*, the healing and the final reads still follow. When it is *cut short*,
/// nothing follows, and its history has no end, so that the judge knows what is missing.
public final class RunStop {
    private final Recorder recorder;
    private final CompletableFuture<Void> loadOver = new CompletableFuture<>();
    private final CompletableFuture<Void> cutShort = new CompletableFuture<>();
    private final List<Runnable> earlyEndListeners = new ArrayList<>();
    private String loadEndReason = LoadEnded.ON_TIME;

    public RunStop(Recorder recorder) {
        this.recorder = recorder;
    }

    /// Completes when the load ends.
    public CompletableFuture<Void> loadOver() {
        return loadOver;
    }

    /// Why the load ended, as the history says it.
    public String loadEndReason() {
        return loadEndReason;
    }

    /// Ends the load, unless it has ended already.
    public void endLoad(String reason) {
        if (!loadOver.isDone()) {
            loadEndReason = reason;
            loadOver.complete(null);
        }
    }

    /// Ends the load before it is complete, and tells the [listeners][#onEarlyEnd].
    public void endLoadEarly(String reason) {
        earlyEndListeners.forEach(Runnable::run);
        endLoad(reason);
    }

    /// Calls `listener` at each [#endLoadEarly], also at one that comes after the load, such as an interrupt.
    public void onEarlyEnd(Runnable listener) {
        earlyEndListeners.add(listener);
    }

    public void cutShort() {
        cutShort.complete(null);
    }

    public boolean isCutShort() {
        return cutShort.isDone();
    }

    /// Records a failure of the cluster, such as a node that does not start again, and cuts the run short. Any other failure is
    /// thrown again. It has the form that [CompletableFuture#exceptionally] needs.
    public @Nullable Void cutShortBecauseOf(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (!(cause instanceof ClusterException)) {
            throw new CompletionException(cause);
        }
        String why = String.valueOf(cause.getMessage());
        recorder.add(now -> new ClusterFailed(now, why));
        endLoadEarly(
                cause instanceof ClusterException.EnvironmentFailed
                        ? "the environment failed"
                        : "the cluster failed");
        cutShort();
        return null;
    }

    /// Returns a future that completes with `work`, or earlier if the run is cut short.
    public CompletableFuture<Void> orCutShort(CompletableFuture<Void> work) {
        return CompletableFuture.anyOf(work, cutShort).thenAccept(either -> {});
    }
}
