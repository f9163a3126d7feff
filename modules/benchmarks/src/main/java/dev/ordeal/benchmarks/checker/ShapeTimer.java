package dev.ordeal.benchmarks.checker;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Formats;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.workloads.session.ProcessorTime;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Measures the CPU time that the check of a [Shape] takes, with its explanation.
///
/// @param limit for deciding; in the library, also for explaining
public record ShapeTimer(Duration limit) {
    /// By the exit code of `ordeal check`.
    private static final List<String> VERDICTS = List.of("valid", "violated", "undecided");

    /// The outcome of one check.
    ///
    /// @param verdict `valid`, `violated` or `undecided`
    public record Timing(String verdict, double millis) {}

    /// Checks a shape in this thread.
    public Timing timeLibrary(Shape shape) {
        History history = shape.generate();
        Bounds bounds = Bounds.defaults().withTime(limit).withExplainTime(limit);
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        Finding finding = shape.subject().check(history, bounds);
        long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
        return new Timing(finding.verdict().label(), nanos / 1e6);
    }

    /// Checks the shape of a built-in model with `ordeal check`, in a process of its own.
    ///
    /// @param program the command `ordeal`
    public Timing timeCommand(Shape shape, String program)
            throws IOException, InterruptedException {
        Path file = Files.createTempFile("ordeal-bench", ".jsonl");
        try {
            Histories.write(shape.generate(), file, Formats.JSONL);
            List<String> words = new ArrayList<>(List.of(program, "check", file.toString()));
            words.addAll(shape.subject().options());
            words.addAll(List.of("--time-limit", limit.toMillis() + "ms"));
            double before = ProcessorTime.ofEndedChildren();
            Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
            String output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int exitCode = process.waitFor();
            if (exitCode >= VERDICTS.size()) {
                throw new IOException(
                        "the check of %s failed: %s".formatted(shape, output.strip()));
            }
            return new Timing(
                    VERDICTS.get(exitCode), 1000 * (ProcessorTime.ofEndedChildren() - before));
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
