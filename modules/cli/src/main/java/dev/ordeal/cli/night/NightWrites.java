package dev.ordeal.cli.night;

import dev.ordeal.checker.Bound;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Progress;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.session.EnvironmentFailures;
import dev.ordeal.workloads.session.Failure;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Repeats the writes before and after the campaigns of a night while the disk is full.
final class NightWrites {
    /// The night waits for this long even if its budget is spent, because it would otherwise lose its results.
    private static final Duration MIN_PATIENCE = Duration.ofMinutes(1);

    interface Write<T> {
        T run() throws IOException;
    }

    private final Duration budget;
    private final Cancellation stop;
    private final PrintWriter out;
    private final long beganNanos = System.nanoTime();
    private final List<Bound> incidents = new ArrayList<>();
    private Duration waited = Duration.ZERO;

    NightWrites(Duration budget, Cancellation stop, PrintWriter out) {
        this.budget = budget;
        this.stop = stop;
        this.out = out;
    }

    /// Runs a write until it succeeds. It throws the last failure when the night's time is over, or when the night is stopped.
    <T> T repeatUntilDone(Write<T> write) throws IOException, InterruptedException {
        long endNanos =
                Math.max(beganNanos + budget.toNanos(), System.nanoTime() + MIN_PATIENCE.toNanos());
        Backoff backoff = new Backoff();
        while (true) {
            try {
                return write.run();
            } catch (IOException | RuntimeException e) {
                Duration left = Duration.ofNanos(endNanos - System.nanoTime());
                Duration pause = backoff.nextPause(left);
                if (!EnvironmentFailures.isTemporary(e)
                        || stop.isCancelled()
                        || pause.compareTo(left) > 0) {
                    throw e;
                }
                Bound incident =
                        NightEnvironment.describeIncident(
                                NightEnvironment.announceRetry(Failure.inOneLine(e), pause));
                incidents.add(incident);
                out.println(incident.sentence());
                Backoff.await(pause, stop);
                waited = waited.plus(pause);
            }
        }
    }

    /// Returns the suite without the time that the writes have waited so far.
    Suite shorten(Suite suite) {
        Duration left = suite.budget().minus(waited);
        return waited.isZero() ? suite : suite.within(left.isPositive() ? left : Backoff.FIRST);
    }

    /// Adds the incidents of the writes so far to a night.
    Progress addIncidentsTo(Progress progress) {
        Night night = progress.night();
        return progress.withNight(
                night.withBounds(
                        Stream.concat(night.bounds().stream(), incidents.stream())
                                .distinct()
                                .toList()));
    }
}
