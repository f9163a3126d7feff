package dev.ordeal.workloads.execute;

import dev.ordeal.virtual.world.ProgramTimers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Brings the timers of a try from its JVM to the search, one in each line.
final class TimerFile {
    private static final String NAME = "timers.txt";

    private TimerFile() {}

    static void write(List<ProgramTimers.Count> timers, Path directory) throws IOException {
        Files.write(
                directory.resolve(NAME),
                timers.stream()
                        .map(timer ->
                                "%s %s %s %s"
                                        .formatted(
                                                timer.nanos(),
                                                timer.set(),
                                                timer.fired(),
                                                timer.machine()))
                        .toList());
    }

    static List<ProgramTimers.Count> read(Path directory) {
        try {
            return Files.readAllLines(directory.resolve(NAME)).stream()
                    .map(line -> line.split(" ", 4))
                    .map(words ->
                            new ProgramTimers.Count(
                                    words[3],
                                    Long.parseLong(words[0]),
                                    Integer.parseInt(words[1]),
                                    Integer.parseInt(words[2])))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
