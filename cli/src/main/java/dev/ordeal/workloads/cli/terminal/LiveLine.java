package dev.ordeal.workloads.cli.terminal;

import dev.ordeal.checker.history.NemesisEvent.ViolationSeen;
import dev.ordeal.nemesis.cluster.Cancellable;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.workloads.run.Progress;
import dev.ordeal.workloads.run.Runner;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

public final class LiveLine implements AutoCloseable {
    private final Scheduler scheduler;
    private final Runner runner;
    private final Supplier<Optional<String>> cause;
    private final ProgressLine line;
    private Cancellable next;

    /// @param cause what the start waits for, if not for the nodes
    public LiveLine(
            Scheduler time, Runner runner, Supplier<Optional<String>> cause, PrintWriter out) {
        this.scheduler = time;
        this.runner = runner;
        this.cause = cause;
        this.line = new ProgressLine(out);
        this.next = scheduler.after(0, this::print);
    }

    private void print() {
        line.print(inWords(runner.progress(), cause.get()));
        next = scheduler.after(line.intervalNanos(), this::print);
    }

    static String inWords(Progress progress, Optional<String> cause) {
        boolean asked = progress.ok() + progress.failed() + progress.unknown() > 0;
        String starting = asked ? "waiting for the first answers" : "starting the nodes";
        String stage =
                switch (progress.phase()) {
                    case START -> cause.map("waiting for "::concat).orElse(starting);
                    case LOAD ->
                            progress.leftNanos() == 0
                                    ? "until each fault had its turn"
                                    : "%2s s left"
                                            .formatted(
                                                    Math.ceilDiv(
                                                            progress.leftNanos(), 1_000_000_000L));
                    case HEAL -> "healing";
                    case FINAL -> "reading back";
                    case END -> "done";
                };
        String counts =
                "  ok %s  failed %s  unknown %s"
                        .formatted(progress.ok(), progress.failed(), progress.unknown());
        return stage
                + counts
                + progress.leader().map("  leader "::concat).orElse("")
                + progress.fault().map(fault -> "  " + fault).orElse("")
                + progress.violation().map(LiveLine::when).orElse("");
    }

    private static String when(ViolationSeen violation) {
        return String.format(Locale.ROOT, "  violation at %.3f s", violation.timeNanos() / 1e9);
    }

    @Override
    public void close() {
        next.cancel();
        line.close();
    }
}
