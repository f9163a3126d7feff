package dev.ordeal.descriptions.isolation;

import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.nemesis.cluster.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The command `docker`, which uses the user's context and credentials.
public final class DockerCommand {
    private static final Duration LIMIT = Deadline.LIMIT.multipliedBy(2);

    private DockerCommand() {}

    /// Returns what it prints.
    public static String run(String... words) throws IOException {
        return Commands.runDetached(
                Stream.concat(Stream.of("docker"), Stream.of(words)).toList(), Path.of("/"), LIMIT);
    }

    /// Returns the lines of its standard output, without warnings.
    public static List<String> lines(String... words) throws IOException {
        List<String> command = Stream.concat(Stream.of("docker"), Stream.of(words)).toList();
        return Commands.standardOutput(command, Path.of("/"), LIMIT).lines().toList();
    }

    /// Runs a command on several objects, if there are any.
    static List<String> forAll(List<String> objects, String... words) throws IOException {
        return objects.isEmpty()
                ? List.of()
                : lines(Stream.concat(Stream.of(words), objects.stream()).toArray(String[]::new));
    }

    static boolean hasImage(String name) {
        try {
            var _ = run("image", "inspect", "--format", "{{.Id}}", "--", name);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
