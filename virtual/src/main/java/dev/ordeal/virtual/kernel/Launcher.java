package dev.ordeal.virtual.kernel;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/// Starts the small program that makes a simulated machine around another one (`launch.c`).
///
/// Linux ends it with the thread that started it. So one thread starts all of them, and lives as long as this JVM: whatever happens to
/// the supervisor, nothing is left.
final class Launcher {
    private static final long LONGEST_WAIT_NANOS = 10_000_000;

    /// Without a lock: a simulated thread that waited for it would do so in virtual time, for as long as the machine likes.
    private static final Queue<Runnable> TASKS = new ConcurrentLinkedQueue<>();

    private static final Thread THREAD = new Thread(Launcher::work, "starts programs");

    static {
        THREAD.setDaemon(true);
        THREAD.start();
    }

    private static void work() {
        while (true) {
            Runnable task = TASKS.poll();
            if (task == null) {
                LockSupport.parkNanos(LONGEST_WAIT_NANOS);
            } else {
                task.run();
            }
        }
    }

    /// The program in memory, as a path that can be started.
    private static final String PROGRAM = Linux.program(resource("launch-x86_64"));

    private Launcher() {}

    /// To be called outside of a simulation, where threads are real.
    static void begins() {}

    static byte[] resource(String name) {
        try (InputStream in = Launcher.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the jar lacks " + name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Process start(List<String> arguments, Map<String, String> environment)
            throws IOException {
        List<String> command = new java.util.ArrayList<>(List.of(PROGRAM));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")));
        builder.environment().clear();
        builder.environment().putAll(environment);
        FutureTask<Process> start = new FutureTask<>(builder::start);
        // A task says that it is done a moment before it has its result. Whoever asks for that
        // then lets other threads go on, which would make another run of the same seed.
        AtomicBoolean hasResult = new AtomicBoolean();
        TASKS.add(() -> {
            start.run();
            hasResult.set(true);
        });
        LockSupport.unpark(THREAD);
        while (!hasResult.get()) {
            Linux.sleep(50_000); // The simulation stands still meanwhile.
        }
        try {
            return start.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        }
    }
}
