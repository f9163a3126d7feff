package dev.ordeal.workloads.execute;

import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.virtual.world.Steps;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Carries out a run of a [SimulatedJvm] again, in other JVMs, and compares.
record RepeatedRun(Scenario scenario, SimulatedJvm.Result first, boolean isInNewJvm) {
    private static final String UNREPEATED = "unrepeated.jsonl";

    /// Why the same seed gave another run; empty if it gave the same one.
    Optional<String> difference(RunDirectory directory, Supplier<SimulatedJvm> newJvms) {
        Path folder = directory.path().resolve("again");
        try {
            Files.createDirectories(folder);
            if (isSame(directory, folder, newJvms, null)) {
                return Optional.empty();
            }
            Path one = folder.resolve("steps-1.txt");
            Path other = folder.resolve("steps-2.txt");
            boolean isSecondSame = isSame(directory, folder, newJvms, one);
            if (isSame(directory, folder, newJvms, other) && isSecondSame) {
                return Optional.empty(); // The first repetition was the exception.
            }
            String difference =
                    Steps.difference(one, other)
                            .map(Steps.Difference::toString)
                            .orElse(
                                    "two more runs took identical steps, so the difference is rare, is limited to what a program reads or prints, or was caused by an earlier run in the same JVM");
            return Optional.of("the same seed gave another run: " + difference);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            new RunDirectory(folder).delete();
        }
    }

    /// Carries out the run once more, in a folder.
    private boolean isSame(
            RunDirectory directory,
            Path folder,
            Supplier<SimulatedJvm> newJvms,
            @Nullable Path steps)
            throws IOException {
        RunDirectory again = new RunDirectory(folder);
        try (SimulatedJvm jvm = newJvms.get()) {
            return jvm.run(scenario, again, steps).equals(first)
                    && Files.mismatch(directory.history(), again.history()) < 0;
        }
    }

    /// Leaves nothing to judge but the reason. The history stays beside it, for whoever looks for what decided.
    static void setAside(RunDirectory directory, String why) {
        try {
            Files.move(directory.history(), directory.path().resolve(UNREPEATED));
            Files.createFile(directory.history());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        RecordDigests.failed(directory, why);
    }
}
