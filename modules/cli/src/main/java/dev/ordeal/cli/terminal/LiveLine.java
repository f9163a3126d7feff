package dev.ordeal.cli.terminal;

import dev.ordeal.nemesis.cluster.Cancellable;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.workloads.run.Runner;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.function.Supplier;

public final class LiveLine implements AutoCloseable {
    private final Scheduler scheduler;
    private final Runner runner;
    private final Supplier<Optional<String>> cause;
    private final ProgressLine line;
    private final long beganNanos;
    private Cancellable next;

    /// @param cause what the start waits for, if not for the nodes
    public LiveLine(
            Scheduler time, Runner runner, Supplier<Optional<String>> cause, PrintWriter out) {
        this.scheduler = time;
        this.runner = runner;
        this.cause = cause;
        this.line = new ProgressLine(out);
        this.beganNanos = time.nanos();
        this.next = scheduler.after(0, this::print);
    }

    private void print() {
        long seconds = (scheduler.nanos() - beganNanos) / 1_000_000_000;
        line.print(
                runner.isPreparingImages()
                        ? "preparing the nodes' image"
                                + (seconds == 0 ? "" : ", " + seconds + " s so far")
                        : runner.progress().inWords(cause.get()));
        next = scheduler.after(line.intervalNanos(), this::print);
    }

    @Override
    public void close() {
        next.cancel();
        line.close();
    }
}
