package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.OutputTail;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.virtual.kernel.LinuxProgram;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A test command that stays alive. It runs its tests for each line that it reads, and then prints their exit code.
///
/// ```
/// → 17
/// ← 2 passed in 0.02s
/// ← ordeal-exit 0
/// ```
final class KeptCommand {
    private static final Pattern EXIT = Pattern.compile("ordeal-exit (\\d{1,3})\\s*$");

    private final LinuxProgram program;
    private OutputTail output = new OutputTail();
    private OutputTail errors = new OutputTail();
    private volatile @Nullable Integer reportedCode;

    KeptCommand(SimulatedShell shell, Shell.Job job) {
        Map<String, String> environment = new TreeMap<>(job.environment());
        environment.put("ORDEAL_KEEP_ALIVE", "1");
        program =
                shell.start(
                        new Shell.Job(job.command(), environment, job.directory()),
                        new LinuxProgram.Printed(this::takeOutput, line -> errors.addLine(line)));
    }

    private void takeOutput(String line) {
        Matcher exit = EXIT.matcher(line);
        if (reportedCode == null && exit.find()) {
            output.add(line.substring(0, exit.start()));
            reportedCode = Integer.valueOf(exit.group(1));
        } else {
            output.addLine(line);
        }
    }

    boolean isAlive() {
        return !program.isDead() && !program.hasExited();
    }

    /// Runs the tests once. If the command exits instead of reporting, its own exit code is the result. At the limit it is killed.
    ///
    /// @throws IOException if it has reported before and now exits with 0, since it may not have run any test
    Shell.Exit run(String value, Duration limit) throws IOException {
        boolean isReused = reportedCode != null;
        if (isReused) {
            output = new OutputTail();
            errors = new OutputTail();
            reportedCode = null;
        }
        program.write((value + "\n").getBytes(StandardCharsets.UTF_8));
        int code = awaitCode(limit);
        if (isReused && reportedCode == null && code == 0) {
            throw new IOException("the test command ended without printing ordeal-exit");
        }
        return new Shell.Exit(code, output.toString(), errors.toString());
    }

    private int awaitCode(Duration limit) throws InterruptedIOException {
        long deadline = System.nanoTime() + limit.toNanos();
        try {
            while (reportedCode == null && isAlive() && System.nanoTime() < deadline) {
                Thread.sleep(SimulatedShell.POLL_MILLIS);
            }
            return Objects.requireNonNullElse(
                    reportedCode, program.hasExited() ? program.exitCode() : Shell.Exit.TIMED_OUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            if (reportedCode == null) {
                kill();
            }
        }
    }

    void kill() {
        if (isAlive()) {
            VirtualHost.simulation().world.crash(program);
        }
    }
}
