package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.TestCommand;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Carries out an operation by running one of the user's [Tests]. The check `test commands` reads its answers.
///
/// @param node the one that the command is told to call, as seen from this machine
record TestClient(Tests tests, UserCommands commands, Placement node) implements Client {
    /// So much of the end of each stream goes into the history.
    private static final int MOST_RECORDED = 8_000;

    /// The exit codes of a shell that cannot start a program.
    private static final List<Integer> NOT_STARTED = List.of(126, 127);

    @Override
    public Completion invoke(Operation operation, Duration timeout) throws IOException {
        String value = Objects.toString(operation.argument(), operation.f());
        if (tests.templates != null) {
            List<String> program = List.of(TestCommand.DIRECTORY + "/" + operation.f());
            return completion(
                    operation,
                    value,
                    program,
                    commands.inContainer(node.id(), program, tests.timeout));
        }
        Placement seen = commands.seen(node);
        List<String> command =
                Objects.requireNonNull(tests.commands.get(operation.f())).stream()
                        .map(word -> word.fill(seen))
                        .toList();
        Map<String, String> environment =
                new TreeMap<>(
                        Map.of(
                                "ORDEAL_NODE",
                                seen.address(TestedSystem.CLIENT).toString(),
                                Shell.VALUE_VARIABLE,
                                value));
        tests.environment.forEach((name, template) -> environment.put(name, template.fill(seen)));
        Shell shell = commands.clientShell();
        Shell.Job job = new Shell.Job(command, commands.withExported(environment), commands.here);
        Shell.Exit exit =
                tests.staysAlive(operation.f())
                        ? shell.runKeptAlive(job, tests.timeout)
                        : shell.run(job, tests.timeout);
        commands.registerSecrets(job, exit);
        return completion(operation, value, command, exit);
    }

    private Completion completion(
            Operation operation, String value, List<String> command, Shell.Exit exit)
            throws IOException {
        boolean timedOut = exit.code() == Shell.Exit.TIMED_OUT;
        String end =
                timedOut
                        ? "killed after " + tests.timeout.toMillis() + " ms"
                        : "exit code " + exit.code();
        log(
                "==== %s, value %s, at %s: %s\n%s%s"
                        .formatted(
                                operation.f(),
                                value,
                                node.id(),
                                end,
                                exit.output(),
                                exit.errors()));
        if (exit.code() == 0) {
            return Completion.done();
        }
        if (timedOut || tests.unknown.contains(exit.code())) {
            return new Completion.Unknown(end + ", see nodes/tests.log");
        }
        if (NOT_STARTED.contains(exit.code())) {
            throw new ClusterException(
                    "the test command %s cannot be started (%s): %s"
                            .formatted(
                                    String.join(" ", command), end, tail(exit.errors()).strip()));
        }
        return new Completion.Failed(
                end
                        + "\n"
                        + (tail(exit.output()).stripTrailing() + "\n" + tail(exit.errors()))
                                .strip());
    }

    /// Without the escape sequences of colours.
    private static String tail(String text) {
        return text.substring(Math.max(0, text.length() - MOST_RECORDED))
                .replaceAll("\\e\\[[0-9;]*m", "");
    }

    private void log(String text) throws IOException {
        synchronized (tests) {
            Files.write(
                    node.directory().resolveSibling("tests.log"),
                    (text.stripTrailing() + "\n").getBytes(StandardCharsets.UTF_8),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
    }
}
