package dev.ordeal.nemesis.cluster;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a command answered: whether it succeeded, and its output with its errors.
public record Command(boolean succeeded, String said) {
    /// An ignored signal stays ignored in the command, which must still end at SIGTERM; one with a handler does not.
    private static final String DETACH =
            "trap '' INT; trap : TERM; if command -v setsid >/dev/null; then exec setsid \"$0\" \"$@\"; fi; exec \"$0\" \"$@\"";

    /// A command that becomes `command`, with the same process id, in a session of its own where there is `setsid`. So it does not get the
    /// signals that end this tool: Ctrl-C goes to all foreground processes, and `timeout` signals its whole group. Nodes that died of it
    /// would be an unplanned fault.
    public static List<String> detached(List<String> command) {
        List<String> detached = new ArrayList<>(List.of("/bin/sh", "-c", DETACH));
        detached.addAll(command);
        return detached;
    }

    /// The program that a shell would start.
    ///
    /// @param path as in the variable `PATH`
    public static Optional<Path> find(String program, String path) {
        return Stream.of(path.split(File.pathSeparator))
                .map(folder -> Path.of(folder, program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /// Runs a command without input, and waits for its end. If this thread is interrupted, the command did not succeed.
    public static Command run(ProcessBuilder builder) throws IOException {
        Process process = builder.redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            return new Command(process.waitFor() == 0, said.strip());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Command(false, said.strip());
        }
    }
}
