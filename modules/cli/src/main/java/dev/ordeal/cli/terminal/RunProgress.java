package dev.ordeal.cli.terminal;

import dev.ordeal.nemesis.cluster.Cancellable;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.Wait;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.workloads.run.Progress;
import dev.ordeal.workloads.run.Runner;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Shows the [Progress] of one run. A terminal gets one line that is updated, and a log gets [the lines that say something new][LogThrottle].
/// The error of operations that keep failing is printed at once, as a note. Thread-safe.
public final class RunProgress implements AutoCloseable {
    private static final long POLL_NANOS = 200_000_000L;

    private final ProgressLine line;
    private final Consumer<String> notes;
    private final LogThrottle throttle = new LogThrottle(System.nanoTime());
    private boolean isClosed;

    /// @param notes prints a line that stays
    public RunProgress(PrintWriter out, Consumer<String> notes) {
        this.line = new ProgressLine(out);
        this.notes = notes;
    }

    /// Shows a line that has come [as text][Progress#inWords] from another process, if it is due.
    public void show(String text) {
        String[] parts = Secrets.KNOWN.masked(text).split(Progress.ERROR_MARK, 2);
        show(parts[0], Stream.of(parts).skip(1).findFirst());
    }

    private synchronized void show(String state, Optional<String> error) {
        if (isClosed) {
            return;
        }
        error.map(Secrets.KNOWN::masked).flatMap(throttle::admitError).ifPresent(notes);
        String masked = Secrets.KNOWN.masked(state);
        if (Output.isTerminal()) {
            line.printIfDue(masked);
        } else if (throttle.admits(masked, System.nanoTime())) {
            line.print(masked);
        }
    }

    /// Shows the progress of a runner until the result is called. Call both on the scheduler's thread.
    ///
    /// @param showsErrors false for a run that is over within seconds, so that its verdict has the error soon enough
    public Runnable follow(Scheduler scheduler, Runner runner, boolean showsErrors) {
        Poll poll = new Poll(scheduler, runner, showsErrors);
        poll.scheduleNext();
        return poll::stop;
    }

    private final class Poll {
        private final Scheduler scheduler;
        private final Runner runner;
        private final boolean showsErrors;
        private final long beganNanos;
        private @Nullable Cancellable next;

        Poll(Scheduler scheduler, Runner runner, boolean showsErrors) {
            this.scheduler = scheduler;
            this.runner = runner;
            this.showsErrors = showsErrors;
            this.beganNanos = scheduler.nanos();
        }

        void scheduleNext() {
            next =
                    scheduler.after(
                            POLL_NANOS,
                            () -> {
                                showRun();
                                scheduleNext();
                            });
        }

        private void showRun() {
            if (runner.isPreparingImages()) {
                String time = Wait.formatTime(scheduler.nanos() - beganNanos);
                show("preparing the nodes' image, %s so far".formatted(time), Optional.empty());
            } else {
                Progress progress = runner.progress();
                show(progress.describeState(), progress.error().filter(_ -> showsErrors));
            }
        }

        void stop() {
            if (next != null) {
                next.cancel();
            }
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        line.close();
    }
}
