package dev.ordeal.workloads.execute;

import dev.ordeal.checker.Verdict;
import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.LiveClusters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// What the report of a run says about its kind of disk.
final class DiskNotes {
    private DiskNotes() {}

    /// Empty if no fault of the run touches a disk.
    static Optional<String> kind(Scenario scenario) {
        return scenario.spec().cluster().hasDiskKinds() && LiveClusters.needsDisks(scenario)
                ? Optional.of(describe(scenario.disk()))
                : Optional.empty();
    }

    private static String describe(DiskKind disk) {
        return "the disks are %1$s (--disk %1$s): %2$s"
                .formatted(
                        disk,
                        disk == DiskKind.STRICT
                                ? "a power failure may lose whatever was not synced"
                                : "any fsync also makes earlier changes of directories durable");
    }

    /// Whether a violation needs strict disks, and what they did; empty if they did nothing that lenient ones do not.
    ///
    /// @param trial carries out a scenario
    static List<String> ofViolation(
            Scenario scenario, RunDirectory directory, Function<Scenario, Verdict> trial) {
        List<String> notes = new ArrayList<>(strictEffects(directory));
        if (!notes.isEmpty()) {
            notes.addFirst(
                    switch (trial.apply(scenario.withDisk(DiskKind.LENIENT))) {
                        case Verdict.Valid valid ->
                                "this violation needs the strict disk: the same plan is valid with --disk lenient";
                        case Verdict.Violated violated ->
                                "the same plan is also violated with --disk lenient";
                        case Verdict.Undecided undecided ->
                                "this violation may need the strict disk: the same plan got no verdict with --disk lenient";
                    });
        }
        return notes;
    }

    private static List<String> strictEffects(RunDirectory directory) {
        Path file = directory.nodes().resolve(DiskKind.STRICT_EFFECTS);
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
