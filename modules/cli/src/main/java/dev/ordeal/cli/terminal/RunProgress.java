package dev.ordeal.cli.terminal;

import dev.ordeal.nemesis.cluster.Cancellable;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.Wait;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.workloads.run.Progress;
import dev.ordeal.workloads.run.Runner;
import java.io.PrintWriter;
import java.util.function.Consumer;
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

    /// Shows a [line of progress][Progress#inWords] if it is due.
    public synchronized void show(String state) {
        if (isClosed) {
            return;
        }
        String[] parts = Secrets.KNOWN.masked(state).split(Progress.ERROR_MARK, 2);
        if (parts.length > 1) {
            throttle.admitError(parts[1]).ifPresent(notes);
        }
        if (Output.isTerminal()) {
            line.printIfDue(parts[0]);
        } else if (throttle.admits(parts[0], System.nanoTime())) {
            line.print(parts[0]);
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
                                show(describeRun());
                                scheduleNext();
                            });
        }

        private String describeRun() {
            if (runner.isPreparingImages()) {
                return "preparing the nodes' image, %s so far"
                        .formatted(Wait.formatTime(scheduler.nanos() - beganNanos));
            }
            String state = runner.progress().inWords();
            return showsErrors ? state : state.split(Progress.ERROR_MARK, 2)[0];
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
