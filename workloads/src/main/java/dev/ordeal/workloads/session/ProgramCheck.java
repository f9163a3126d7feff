package dev.ordeal.workloads.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.nemesis.cluster.OutputTail;
import dev.ordeal.nemesis.process.ChildProcesses;
import dev.ordeal.nemesis.system.CheckProgram;
import dev.ordeal.nemesis.system.Shell;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/// A check that a program of the user decides: exit code 0 is valid, 1 violated, 2 undecided, and what it prints [says why][CheckOutput]. Interpreters also
/// end with 1 when a program crashes, but they say why on standard error; such an end decides nothing.
record ProgramCheck(CheckProgram program, Path history, ProgramWait time) implements Check {
    /// The line that says why a program crashed. Node.js and Java print others after it.
    private static final Pattern CAUSE = Pattern.compile("^(\\S*(Error|Exception)\\b|panic:)");

    @Override
    public String name() {
        return program.name();
    }

    @Override
    public Finding check(RunRecord record, Bounds bounds) {
        Duration limit = bounds.time();
        try {
            Shell.Exit exit = run(limit);
            String log = log(exit);
            return answer(exit, record.history()).orElseGet(() -> undecided(crash(exit) + log));
        } catch (TimeoutException e) {
            return undecided("took longer than " + limit.toSeconds() + " s");
        } catch (IOException e) {
            return undecided("cannot be started: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return undecided("was interrupted");
        }
    }

    private Shell.Exit run(Duration limit)
            throws IOException, InterruptedException, TimeoutException {
        String[] command = program.command().toArray(String[]::new);
        ProcessBuilder builder = new ProcessBuilder(command).directory(program.folder().toFile());
        builder.command().add(history.toAbsolutePath().toString());
        builder.redirectInput(new File("/dev/null"));
        CheckIsolation.apply(program, builder);
        try (ChildProcesses children = ChildProcesses.open()) {
            Process process = children.start(builder);
            Drained output = new Drained(process.getInputStream());
            Drained errors = new Drained(process.getErrorStream());
            if (!process.waitFor(limit.toMillis(), MILLISECONDS)) {
                throw new TimeoutException();
            }
            return new Shell.Exit(process.exitValue(), output.await(), errors.await());
        }
    }

    /// The program's finding; empty if it crashed.
    private Optional<Finding> answer(Shell.Exit exit, History operations) throws IOException {
        CheckOutput output = new CheckOutput(name(), exit.output());
        Optional<String> sentence = output.sentence();
        if (exit.code() == 0) {
            return Optional.of(
                    output.namesOperations()
                            ? undecided(
                                    "named the operations of a violation, but ended with exit code 0 and not 1")
                            : time.passed(sentence.orElse(name() + " holds")));
        }
        if (exit.code() == 1
                && sentence.isPresent()
                && (exit.errors().isBlank() || output.namesOperations())) {
            return Optional.of(time.violated(output.evidence(history, operations), operations));
        }
        return exit.code() == 2
                ? sentence.map(Verdict.Undecided::new).map(this::finding)
                : Optional.empty();
    }

    private static String crash(Shell.Exit exit) {
        String rule =
                exit.code() == 1 && !exit.output().isBlank()
                        ? "; a check that reports a violation must not write to standard error"
                        : "";
        return "crashed: it ended with exit code %s: %.1000s%s"
                .formatted(exit.code(), cause(exit.errors()), rule);
    }

    private static String cause(String errors) {
        List<String> lines = errors.lines().filter(line -> !line.isBlank()).toList().reversed();
        return lines.stream()
                .filter(CAUSE.asPredicate())
                .findFirst()
                .or(() -> lines.stream().findFirst())
                .orElse("it printed no sentence")
                .strip();
    }

    /// Keeps what the program has printed, and returns the words that say where.
    private String log(Shell.Exit exit) {
        Path file = history.resolveSibling("check-" + name() + ".log");
        try {
            Files.write(file, (exit.output() + exit.errors()).getBytes(StandardCharsets.UTF_8));
            return " (see " + file + ")";
        } catch (IOException e) {
            return ""; // A record that is read-only can be judged too.
        }
    }

    private Finding finding(Verdict verdict) {
        return new Finding(name(), verdict, Map.of());
    }

    private Finding undecided(String what) {
        return Finding.undecided(
                name(),
                UndecidedReason.PROGRAM_FAILED,
                new Verdict.Undecided(
                        "the check %s (%s) %s"
                                .formatted(name(), String.join(" ", program.command()), what)));
    }

    /// Reads a stream to its end, so that the program never waits.
    private static final class Drained {
        /// After the end of the program, for what its own children still print.
        private static final Duration REST = Duration.ofSeconds(1);

        private final Thread reader;
        private final OutputTail tail = new OutputTail();

        Drained(InputStream stream) {
            reader = Thread.ofPlatform().daemon().name("check-output").start(() -> read(stream));
        }

        private void read(InputStream stream) {
            try (var text = new InputStreamReader(stream, StandardCharsets.UTF_8)) {
                char[] some = new char[8_192];
                for (int read = text.read(some); read >= 0; read = text.read(some)) {
                    synchronized (tail) {
                        tail.add(new String(some, 0, read));
                    }
                }
            } catch (IOException e) {
                // The program was killed.
            }
        }

        String await() throws InterruptedException {
            reader.join(REST);
            synchronized (tail) {
                return tail.toString();
            }
        }
    }
}
