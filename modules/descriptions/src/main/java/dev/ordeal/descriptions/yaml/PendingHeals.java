package dev.ordeal.descriptions.yaml;

import static dev.ordeal.checker.io.Json.JSON;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.nemesis.cluster.Watchdog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The commands that would heal the faults in force on the user's own nodes. They are kept in a file, so that a
/// watchdog can run them if Ordeal is killed. Thread-safe.
public final class PendingHeals {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /// The command of a fault outlives a killed tool, and healing fails until it has taken effect.
    private static final int ATTEMPTS = 5;

    private final Path directory;
    private final List<List<String>> commands = new ArrayList<>();

    /// Null before the first fault.
    private @Nullable Watch watch;

    private record Watch(Path file, Watchdog watchdog) {}

    /// @param directory in which the commands run
    PendingHeals(Path directory) {
        this.directory = directory;
    }

    /// The program of the watchdog. Its arguments are the file and the directory.
    public static void main(String[] arguments) throws IOException {
        Watchdog.awaitEndOfTool();
        Path file = Path.of(arguments[0]);
        List<String[]> pending =
                new ArrayList<>(List.of(JSON.readValue(file.toFile(), String[][].class)));
        Files.delete(file);
        for (int attempt = 0; attempt < ATTEMPTS && !pending.isEmpty(); attempt++) {
            LockSupport.parkNanos(1_000_000_000);
            pending.removeIf(command -> succeeds(List.of(command), Path.of(arguments[1])));
        }
    }

    private static boolean succeeds(List<String> command, Path directory) {
        try {
            var _ = Commands.run(command, directory, LIMIT);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Call it before the fault is injected.
    synchronized void add(List<String> command) throws IOException {
        if (watch == null) {
            Path file = Files.writeString(newFile(), "[]");
            watch =
                    new Watch(
                            file,
                            Watchdog.start(
                                    PendingHeals.class,
                                    file.toString(),
                                    directory.toAbsolutePath().toString()));
        }
        if (!commands.contains(command)) {
            commands.add(command);
            save(watch.file);
        }
    }

    /// Call it after the command has run.
    synchronized void remove(List<String> command) throws IOException {
        if (watch != null && commands.remove(command)) {
            save(watch.file);
        }
    }

    /// Only this user can read or change it.
    private static Path newFile() throws IOException {
        return Files.createTempFile("ordeal-heals-", ".json");
    }

    private void save(Path file) throws IOException {
        Files.move(Files.write(newFile(), JSON.writeValueAsBytes(commands)), file, ATOMIC_MOVE);
    }

    /// The run cannot heal its faults, so the watchdog tries that now.
    synchronized void handOver() {
        if (watch != null) {
            watch.watchdog.handOver();
            watch = null;
        }
    }

    /// The run has healed what it could.
    synchronized void dismiss() throws IOException {
        commands.clear();
        if (watch != null) {
            watch.watchdog.close();
            Files.deleteIfExists(watch.file);
            watch = null;
        }
    }
}
