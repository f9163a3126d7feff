package dev.ordeal.workloads.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Verdict;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import dev.ordeal.workloads.plan.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Looks for false alarms about availability in two correct stores: a Raft without PreVote, and a fixed primary.
@Tag("nightly")
final class CorrectStoresTest {
    private static final long SECOND = 1_000_000_000L;

    private static final List<String> SYSTEMS =
            List.of("mutant-store-with-leader", MutantStore.FixedPrimary.NAME);

    private static final List<String> FAULTS =
            List.of("partition", "pause", "kill", "power", "partition,kill,pause,power");

    private static final List<String> LONG_FAULTS =
            List.of(
                    "kill leader",
                    "kill one",
                    "pause leader",
                    "partition leader",
                    "partition one-way",
                    "partition bridge",
                    "partition halves");

    @Test
    void noneOf200RunsIsViolatedAndAtMostFourAreUndecided() {
        List<String> notValid =
                IntStream.range(0, 200)
                        .mapToObj(CorrectStoresTest::run)
                        .filter(line -> !line.contains(" is valid"))
                        .toList();

        assertThat(notValid).noneMatch(line -> line.contains(" is violated")).hasSizeLessThan(5);
    }

    /// Makes a run, and describes its verdict. In every third run, a fault outlasts the limit for a stall.
    private static String run(int seed) {
        String system = SYSTEMS.get(seed % SYSTEMS.size());
        String faults = FAULTS.get(seed % FAULTS.size());
        boolean hasLongFault = seed % 3 == 0;
        MutantRun run =
                new MutantRun(
                        Mutant.NONE,
                        "register",
                        hasLongFault ? "none" : faults,
                        Setting.LOW_RATE,
                        seed);
        Scenario plan = hasLongFault ? withLongFault(run.plan(system), seed) : run.plan(system);
        Verdict verdict = run.run(usual -> plan).verdict();
        return "%s on %s is %s: %s".formatted(run, system, verdict.label(), verdict.sentence());
    }

    private static Scenario withLongFault(Scenario plan, int seed) {
        String fault = LONG_FAULTS.get(seed % LONG_FAULTS.size());
        return Scenario.of(
                        plan.spec()
                                .withClientPace(5, Duration.ofSeconds(1))
                                .withTime(Duration.ofSeconds(90)),
                        plan.conditions())
                .withStrikes(
                        List.of(
                                new Strike(
                                        1, 10 * SECOND, 70 * SECOND, Faults.named(fault), seed)));
    }
}
