package dev.ordeal.descriptions.fetch;

import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.cluster.Deadline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Finds and runs programs of this machine.
public final class Commands {
    private Commands() {}

    /// The program ended with another exit code than 0.
    public static final class Failed extends IOException {
        private static final long serialVersionUID = 1;
        private final int exitCode;
        private final String output;

        Failed(List<String> command, int exitCode, String output) {
            super(
                    "%s ended with exit code %s: %s"
                            .formatted(
                                    String.join(" ", command),
                                    exitCode,
                                    Commands.lastWords(output)));
            this.exitCode = exitCode;
            this.output = output;
        }

        public String lastWords() {
            return Commands.lastWords(output);
        }

        /// Returns the end of the output, without blank lines.
        public List<String> lastLines(int count) {
            List<String> lines = output.lines().filter(line -> !line.isBlank()).toList();
            return lines.subList(Math.max(0, lines.size() - count), lines.size());
        }

        /// Whether the program itself answered: not a shell that did not find it, and not `ssh` without a connection.
        public boolean isAnswer() {
            return exitCode < 126;
        }
    }

    public static Optional<Path> installed(String program) {
        return Command.find(program, System.getenv().getOrDefault("PATH", ""));
    }

    public static String run(List<String> command, Path folder) throws IOException {
        return run(command, folder, Duration.ofHours(1));
    }

    /// Runs a program to its end.
    ///
    /// @return what it writes to its standard output and its standard error
    /// @throws IOException if it fails or does not end in time, in a sentence
    public static String run(List<String> command, Path folder, Duration limit) throws IOException {
        return run(new ProcessBuilder(command).redirectErrorStream(true), folder, limit);
    }

    /// The same for a program that Ctrl-C must not end halfway.
    public static String runDetached(List<String> command, Path folder, Duration limit)
            throws IOException {
        try {
            return run(Command.detached(command), folder, limit);
        } catch (Failed e) {
            throw new Failed(command, e.exitCode, e.output);
        } catch (Deadline.Exceeded e) {
            throw exceeded(command, limit);
        }
    }

    /// Like [#run], but keeps the white space at the ends of the output, which shows whether its last line is complete.
    public static String exactOutput(List<String> command, Path folder, Duration limit)
            throws IOException {
        return exactOutput(new ProcessBuilder(command).redirectErrorStream(true), folder, limit);
    }

    /// Runs a program whose standard output must not be mixed with its warnings.
    public static String standardOutput(List<String> command, Path folder, Duration limit)
            throws IOException {
        Path errors = Files.createTempFile("ordeal-errors-", ".txt");
        try {
            return run(new ProcessBuilder(command).redirectError(errors.toFile()), folder, limit);
        } catch (Failed e) {
            throw new Failed(command, e.exitCode, text(errors));
        } finally {
            Files.delete(errors);
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    /// An indented line belongs to the one before it.
    private static String lastWords(String output) {
        String last = output.strip().replaceAll("\\R\\s+", " ").replaceFirst("(?s).*\n", "");
        return last.isEmpty() ? "it printed nothing" : last;
    }

    /// The output goes to a file, because a process that the program leaves behind would keep a pipe open.
    ///
    /// @param program which only lacks its folder and its output
    public static String run(ProcessBuilder program, Path folder, Duration limit)
            throws IOException {
        return exactOutput(program, folder, limit).strip();
    }

    private static String exactOutput(ProcessBuilder program, Path folder, Duration limit)
            throws IOException {
        Path output = Files.createTempFile("ordeal-output-", ".txt");
        try {
            Process process =
                    program.directory(folder.toFile()).redirectOutput(output.toFile()).start();
            process.getOutputStream().close();
            awaitEnd(process, program.command(), limit);
            String said = text(output);
            if (process.exitValue() != 0) {
                throw new Failed(program.command(), process.exitValue(), said);
            }
            return said;
        } finally {
            Files.delete(output);
        }
    }

    private static Deadline.Exceeded exceeded(List<String> command, Duration limit) {
        return new Deadline.Exceeded(
                "%s did not end within %s s (it must not wait for anything, such as a password)"
                        .formatted(String.join(" ", command), limit.toMillis() / 1e3));
    }

    private static void awaitEnd(Process process, List<String> command, Duration limit)
            throws IOException {
        try {
            if (!Deadline.after(limit).await(process::waitFor)) {
                throw exceeded(command, limit);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
