package dev.ordeal.results.record;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;

/// Writes records of runs that never took place, with a given history.
public final class Records {
    private Records() {}

    /// Writes the record of a register run on three processes, without faults and without streams of the nodes.
    ///
    /// @param repeat the command that the record names for repeating the run
    public static RunDirectory register(
            Path results, List<String> checks, String repeat, String history) throws IOException {
        RunDirectory directory =
                RunDirectory.create(results, LocalDateTime.of(2026, 3, 1, 12, 0), "register");
        directory.write(
                new RunFacts(
                        "register",
                        "ordeal-raft",
                        "process",
                        3,
                        2,
                        100,
                        30_000_000_000L,
                        1_000_000_000L,
                        1,
                        List.of(),
                        42,
                        null,
                        true,
                        true,
                        checks,
                        0,
                        "2026-03-01T12:00:00+01:00",
                        repeat,
                        List.of()));
        Files.writeString(directory.history(), history);
        return directory;
    }
}
