package dev.ordeal.benchmarks.realbugs;

import dev.ordeal.benchmarks.realbugs.ExploredBug.Release;
import dev.ordeal.benchmarks.realbugs.ExploredResult.Hunt;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Runs `ordeal explore` on both versions of bugs. Rows with the same version and workload share their searches.
public final class ExploredHunt {
    private record Key(Release release, String workload, long seed) {}

    private final Map<Key, ResumedSearch> searches = new HashMap<>();
    private final Class<?> ordeal;
    private final Path results;
    private final Path programs;
    private final long maxTries;

    /// Prepares for hunts.
    ///
    /// @param ordeal the main class of the command line
    /// @param programs has a directory `SYSTEM-VERSION/bin` for versions that are not on the `PATH`
    public ExploredHunt(Class<?> ordeal, Path results, Path programs, long maxTries) {
        this.ordeal = ordeal;
        this.results = results;
        this.programs = programs;
        this.maxTries = maxTries;
    }

    /// Hunts a bug.
    ///
    /// @param hunts the number of seeds for the faulty version
    /// @param budget for each of them
    /// @param quiet the least time for the control, which gets twice that of the slowest find; 0: it is not run
    /// @throws IOException if this machine lacks a version, or a search fails
    public ExploredResult run(
            ExploredBug bug, long firstSeed, int hunts, Duration budget, Duration quiet)
            throws IOException {
        List<Hunt> faulty = new ArrayList<>();
        for (long seed = firstSeed; seed < firstSeed + hunts; seed++) {
            faulty.add(hunt(bug, bug.faulty(), seed, budget));
        }
        long slowest =
                faulty.stream().filter(Hunt::found).mapToLong(Hunt::cpuSeconds).max().orElse(0);
        Duration twice =
                Duration.ofSeconds(
                        Math.max(
                                quiet.toSeconds(),
                                2 * slowest / Runtime.getRuntime().availableProcessors()));
        return new ExploredResult(
                bug.id(),
                faulty,
                bug.control() == null || quiet.isZero()
                        ? null
                        : hunt(bug, bug.control(), firstSeed, twice));
    }

    private Hunt hunt(ExploredBug bug, Release release, long seed, Duration time)
            throws IOException {
        return searches.computeIfAbsent(
                        new Key(release, bug.workload(), seed),
                        key ->
                                new ResumedSearch(
                                        ordeal,
                                        results,
                                        programs,
                                        key.release,
                                        key.workload,
                                        key.seed))
                .until(bug, time, maxTries);
    }
}
