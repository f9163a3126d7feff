package dev.ordeal.nemesis.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// A small process that waits for the end of this one, and then cleans up. It reads from a pipe whose only writer is this process, and
/// which the operating system closes even after SIGKILL. It ignores Ctrl-C.
public final class Watchdog implements AutoCloseable {
    private static final int ALL_CLEAN = 'x';
    private static final int ROUNDS = 3;
    private static final long PAUSE_NANOS = 1_000_000_000;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Process process;

    private Watchdog(Process process) {
        this.process = process;
    }

    /// Starts a watchdog that runs the `main` of `cleanUp`, which must first call [#awaitEndOfTool()].
    public static Watchdog start(Class<?> cleanUp, String... arguments) {
        List<String> command = smallJvm(cleanUp, List.of("-Xms4m", "-Xmx64m"), arguments);
        try {
            return new Watchdog(
                    new ProcessBuilder(Command.detached(command))
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start());
        } catch (IOException e) {
            throw new ClusterException(
                    "the watchdog that cleans up after a killed run does not start: "
                            + e.getMessage(),
                    e);
        }
    }

    /// The command for a program of ours that starts fast and needs little.
    public static List<String> smallJvm(Class<?> main, List<String> options, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xshare:auto", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:-UsePerfData"));
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        return command;
    }

    /// Called in the watchdog. Returns when the tool has ended without cleaning up; ends the watchdog if there is nothing to do.
    public static void awaitEndOfTool() {
        // After a signal, the JVM ends when its shutdown hooks have. This hook waits for the
        // clean-up.
        Thread main = Thread.currentThread();
        Runtime.getRuntime()
                .addShutdownHook(
                        Thread.ofPlatform()
                                .unstarted(() -> {
                                    try {
                                        main.join();
                                    } catch (InterruptedException e) {
                                        Thread.currentThread().interrupt();
                                    }
                                }));
        try {
            if (System.in.read() == ALL_CLEAN) {
                Runtime.getRuntime().halt(0);
            }
        } catch (IOException e) {
            // This counts as the end of the tool.
        }
    }

    /// Lets the watchdog clean up now, because the tool could not.
    public void handOver() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            // It has already ended.
        }
    }

    /// Called in the watchdog. Repeats a clean-up until it has succeeded several times, since the engine may still carry out the
    /// tool's last requests. It gives up after minutes, which is enough for an engine to restart, and leaves the rest to the next run.
    public static void repeat(ClusterException.Work<?> cleanUp) {
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        for (int successes = 0; successes < ROUNDS && System.nanoTime() < deadlineNanos; ) {
            try {
                var _ = cleanUp.result();
                successes++;
            } catch (IOException | RuntimeException e) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /// Notifies the watchdog that everything is clean.
    @Override
    public void close() {
        try (OutputStream pipe = process.getOutputStream()) {
            pipe.write(ALL_CLEAN);
        } catch (IOException e) {
            // It has already ended.
        }
    }
}
