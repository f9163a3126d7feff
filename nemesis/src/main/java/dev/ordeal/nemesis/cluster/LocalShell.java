package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.system.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Runs commands as children of this process.
///
/// @param command makes what is started for a job, such as a command that enters a namespace first
public record LocalShell(Function<Job, List<String>> command) implements Shell {
    public static final Shell PLAIN = new LocalShell(Job::command);

    /// The streams go to files, because a process that the command leaves behind would keep a pipe open.
    @Override
    public Exit run(Job job, Duration limit) throws IOException {
        Path output = Files.createTempFile("ordeal-output-", ".txt");
        Path errors = Files.createTempFile("ordeal-errors-", ".txt");
        try {
            ProcessBuilder builder =
                    new ProcessBuilder(Command.detached(command.apply(job)))
                            .directory(job.directory().toFile())
                            .redirectOutput(output.toFile())
                            .redirectError(errors.toFile());
            builder.environment().putAll(job.environment());
            int code = awaitEnd(builder.start(), limit);
            return new Exit(code, tail(output), tail(errors));
        } finally {
            Files.delete(output);
            Files.delete(errors);
        }
    }

    private static int awaitEnd(Process process, Duration limit) throws IOException {
        try {
            process.getOutputStream().close();
            return process.waitFor(limit.toNanos(), TimeUnit.NANOSECONDS)
                    ? process.exitValue()
                    : Exit.TIMED_OUT;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    private static String tail(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - MOST_BYTES));
            return new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
        }
    }
}
