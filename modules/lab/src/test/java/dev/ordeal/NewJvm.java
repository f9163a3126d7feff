package dev.ordeal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.cli.Main;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Runs a program in a JVM that has done nothing before. The result is what it printed, and its exit code in the last line.
/// Ordeal prints its full lists, unless a test sets `ORDEAL_VERBOSE=0`.
public final class NewJvm {
    /// The class path of users.
    public static final Path ORDEAL_JAR = Path.of("target", "ordeal.jar").toAbsolutePath();

    private NewJvm() {}

    /// Runs a command of a user.
    public static String ordeal(Path directory, List<String> arguments)
            throws IOException, InterruptedException {
        return ordeal(directory, Map.of(), arguments);
    }

    /// The same with further variables.
    public static String ordeal(
            Path directory, Map<String, String> variables, List<String> arguments)
            throws IOException, InterruptedException {
        return outputOf(start(directory, variables, arguments));
    }

    /// Runs a command of a user, and sends it SIGTERM when it has printed a line with this pattern.
    public static String interrupted(Path directory, List<String> arguments, String pattern)
            throws IOException, InterruptedException {
        Process process = start(directory, Map.of(), arguments);
        StringBuilder printed = new StringBuilder();
        boolean isInterrupted = false;
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                printed.append(line).append('\n');
                if (!isInterrupted && line.matches(pattern)) {
                    isInterrupted = process.toHandle().destroy();
                }
            }
        }
        return printed + "exit code " + process.waitFor();
    }

    /// Waits for the end of a program.
    public static String outputOf(Process process) throws IOException, InterruptedException {
        byte[] printed = process.getInputStream().readAllBytes();
        return new String(printed, UTF_8) + "exit code " + process.waitFor();
    }

    /// Starts a command of a user, for a test that interrupts it.
    public static Process start(
            Path directory, Map<String, String> variables, List<String> arguments)
            throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.add("-Dlogback.configurationFile=logback-ordeal.xml");
        command.add("-Dslf4j.internal.verbosity=ERROR");
        command.addAll(List.of("-cp", ORDEAL_JAR.toString(), Main.class.getName()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("ORDEAL_VERBOSE", "1");
        builder.environment().putAll(variables);
        Process process = builder.directory(directory.toFile()).redirectErrorStream(true).start();
        process.getOutputStream().close();
        return process;
    }
}
