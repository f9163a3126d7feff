package dev.ordeal.cli.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.workloads.mutants.Mutant;
import dev.ordeal.workloads.mutants.Shortcut;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Tests a seeded sample of stores in one way. `-Dmutants.seed=N` draws another sample.
///
/// @param directory gets a directory for each test
record WaySample(Way way, Path directory) {
    private static final long SEED = Long.getLong("mutants.seed", 1);
    private static final List<String> FAULTS =
            List.of("partition", "pause", "kill", "power", "partition,kill,pause,power");

    void assertMutantsAreViolated(int count) throws IOException {
        List<String> missed = new ArrayList<>();
        long seed = 100 * SEED;
        for (Shortcut mutant :
                Shortcut.sample(count, SEED + way.name().hashCode(), way::mustFind)) {
            List<String> workloads = mutant.workloads();
            String workload = workloads.get(Math.floorMod(++seed, workloads.size()));
            Way.Result result =
                    way.test(mutant, workload, mutant.faults(), seed, createDirectory());
            if (result.exitCode() != 1) {
                missed.add(
                        "%s in %s, seed %s:%n%s"
                                .formatted(mutant, workload, seed, result.output()));
            }
        }
        assertThat(missed).isEmpty();
    }

    /// Tests the correct store so many times, and returns what the runs that were not valid have printed. None may be violated.
    List<String> testCorrectStore(int count) throws IOException {
        List<Workload> workloads = Workload.all();
        List<String> undecided = new ArrayList<>();
        for (int turn = 0; turn < count; turn++) {
            Way.Result result =
                    way.test(
                            Mutant.NONE,
                            workloads.get(turn % workloads.size()).name(),
                            Way.IN_SIM.contains(way)
                                    ? FAULTS.get(turn % FAULTS.size())
                                    : "partition,kill",
                            100 * SEED + 1000L * way.name().length() + 2L * turn,
                            createDirectory());
            assertThat(result.exitCode()).as(result.output()).isIn(0, 2);
            if (result.exitCode() != 0) {
                undecided.add(result.output());
            }
        }
        return undecided;
    }

    private Path createDirectory() throws IOException {
        return Files.createTempDirectory(directory, "test");
    }
}
