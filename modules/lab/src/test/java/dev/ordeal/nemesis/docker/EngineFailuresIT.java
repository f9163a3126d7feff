package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.docker.EngineRelay.Failure;
import dev.ordeal.nemesis.docker.EngineRelay.Injection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// Lets single requests to a real engine fail, as SQLite's tests let single I/O calls fail. A run without failures lists the kinds of
/// request. For each kind, one request of a run with the correct store fails, and one of a run with the buggy store.
///
/// `-Dseed=N` draws other requests and failures, and `-Dkinds=REGEX` selects kinds.
@Tag("docker")
@Tag("soak")
final class EngineFailuresIT {
    private static final String OPTIONS =
            "--cluster docker --faults partition,kill,pause --time 4s";
    private static final int DEADLINE_SECONDS = 12;

    @TempDir static Path directory;

    @TestFactory
    Stream<DynamicTest> aCorrectStoreIsNeverViolatedAndABuggyOneNeverValid() throws Exception {
        // The first run may build the image, which later ones do not.
        var _ = countRequests(true, 1);
        Map<String, Integer> counts = countRequests(false, 0);
        assertThat(counts).containsKeys("POST /containers/*/kill", "POST /containers/*/attach");
        List<DynamicTest> tests = new ArrayList<>();
        counts.forEach((kind, count) -> {
            SplittableRandom random =
                    new SplittableRandom(Long.getLong("seed", 1) * 31 + kind.hashCode());
            List<Failure> failures = new ArrayList<>(List.of(Failure.values()));
            Collections.shuffle(failures, random);
            for (boolean hasBug : List.of(false, true)) {
                Failure failure = failures.get(hasBug ? 1 : 0);
                Injection injection = new Injection(kind, 1 + random.nextInt(count), failure);
                if (kind.matches(System.getProperty("kinds", ".*"))) {
                    tests.add(
                            DynamicTest.dynamicTest(
                                    (hasBug ? "buggy, " : "correct, ") + injection,
                                    () -> check(hasBug, injection)));
                }
            }
        });
        return tests.stream();
    }

    private static Map<String, Integer> countRequests(boolean hasBug, int exitCode)
            throws Exception {
        try (RelayedRun run = new RelayedRun(directory, hasBug, 60)) {
            run.startRun(OPTIONS);
            assertThat(run.awaitExit()).as(run::output).isEqualTo(exitCode);
            assertThat(run.incidents()).isEmpty();
            assertThat(run.relay.unversionedPaths).containsOnly("/version");
            return run.relay.counts();
        }
    }

    private static void check(boolean hasBug, Injection injection) throws Exception {
        try (RelayedRun run = new RelayedRun(directory, hasBug, DEADLINE_SECONDS)) {
            run.relay.inject(injection);
            run.startRun(OPTIONS);
            int exitCode = run.awaitExit();
            String lastLine = run.output().lines().toList().getLast();
            LoggerFactory.getLogger(EngineFailuresIT.class)
                    .info("{}, bug {}: {} {}", injection, hasBug, run.incidents(), lastLine);

            assertThat(exitCode).as(run::output).isIn(hasBug ? 1 : 0, 2, 255);
            if (exitCode == 255) {
                assertThat(run.readHistories())
                        .as("only a run that has not begun may lack a verdict")
                        .isEmpty();
                assertThat(lastLine).containsAnyOf("engine", "the relay has refused it");
            } else {
                assertThat(run.directory.resolve("results/latest/report.html")).isNotEmptyFile();
            }
            run.awaitNoLeftovers();
        }
    }
}
