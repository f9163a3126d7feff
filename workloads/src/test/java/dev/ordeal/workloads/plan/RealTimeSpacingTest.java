package dev.ordeal.workloads.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("landing")
final class RealTimeSpacingTest {
    private static final long SECOND = 1_000_000_000L;

    private static RunSpec spec(String faults, int seconds) {
        return new TestSpec(NeverStarted.NAME, ClusterKind.PROCESS)
                .faults(faults)
                .time(Duration.ofSeconds(seconds))
                .nodes(5)
                .spec();
    }

    private static List<List<Strike>> plans(String faults, int seconds) {
        RunSpec spec = spec(faults, seconds);
        return LongStream.range(0, 60)
                .mapToObj(seed -> RunPlan.strikes(spec.withSeed(seed), FaultPace.USUAL))
                .toList();
    }

    private static List<String> kinds(List<Strike> strikes) {
        return strikes.stream().map(strike -> strike.fault().kind()).toList();
    }

    private static List<Long> gaps(List<Strike> strikes) {
        return IntStream.range(1, strikes.size())
                .mapToObj(i -> strikes.get(i).atNanos() - strikes.get(i - 1).endNanos())
                .toList();
    }

    @Test
    void eachKindFirstStrikesTwiceOnItsOwn() {
        for (List<Strike> plan : plans("partition,kill,pause", 30)) {
            assertThat(kinds(plan.subList(0, 3))).contains("partition", "pause").endsWith("kill");
            assertThat(kinds(plan.subList(3, 6))).contains("partition", "pause", "kill");
            assertThat(gaps(plan.subList(0, 7)))
                    .allMatch(gap -> gap >= FaultPace.RECOVERY_GAP_NANOS);
        }
    }

    @Test
    void aClockIsWrongDuringAlmostEveryPartition() {
        for (List<Strike> plan : plans("partition,clock", 60)) {
            List<Strike> partitions = ofKind("partition", plan);
            List<Strike> clocks = ofKind("clock", plan);
            assertThat(partitions)
                    .filteredOn(partition ->
                            clocks.stream()
                                    .anyMatch(clock ->
                                            clock.atNanos() == partition.atNanos()
                                                    && clock.endNanos() == partition.endNanos()))
                    .hasSize(Math.min(partitions.size(), clocks.size()))
                    .hasSizeGreaterThan(10);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "partition:one,partition:one-way,clock:slow",
                "partition:leader,partition:one,clock"
            })
    void theWrongClockIsThatOfTheIsolatedNode(String faults) {
        for (List<Strike> plan : plans(faults, 120)) {
            // Towards the end, the clock strikes with the right aim may be used up.
            for (Strike partition : ofKind("partition", plan).subList(0, 20)) {
                assertThat(ofKind("clock", plan))
                        .filteredOn(clock -> clock.choice() == partition.choice())
                        .flatMap(clock -> injection(clock).nodes())
                        .singleElement()
                        .matches(injection(partition)::centresOn);
            }
        }
    }

    private static Injection injection(Strike strike) {
        List<NodeId> nodes = NodeId.first(5);
        return strike.fault()
                .aim(nodes, Optional.of(nodes.get(2)), new SplittableRandom(strike.choice()))
                .orElseThrow()
                .steps()
                .getFirst()
                .injection();
    }

    private static List<Strike> ofKind(String kind, List<Strike> plan) {
        return plan.stream().filter(strike -> strike.fault().kind().equals(kind)).toList();
    }

    @Test
    void laterStrikesOverlapInSomeRuns() {
        assertThat(plans("partition,kill,pause", 30))
                .filteredOn(plan -> gaps(plan).stream().anyMatch(gap -> gap < 0))
                .hasSizeBetween(10, 30);
    }

    @Test
    void nodesGetTheTimeToRestart() {
        long restartOfFive = 3 * new NeverStarted().restartTime().toNanos();
        for (List<Strike> plan : plans("kill:all", 30)) {
            assertThat(gaps(plan))
                    .isNotEmpty()
                    .allMatch(gap -> gap >= restartOfFive + FaultPace.RECOVERY_GAP_NANOS);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 8, 30})
    void everyKindStrikesWithinTheLoad(int seconds) {
        for (List<Strike> plan : plans("partition,kill,pause,power,clock", seconds)) {
            assertThat(kinds(plan)).contains("partition", "kill", "pause", "power", "clock");
            assertThat(plan).allMatch(strike -> strike.endNanos() < seconds * SECOND);
        }
    }

    @Test
    void aChosenPaceIsKept() {
        RunSpec spec = spec("kill,pause", 30);
        FaultPace pace = FaultPace.of(Duration.ofSeconds(1), Duration.ofMillis(100));
        assertThat(RunPlan.strikes(spec, pace))
                .isEqualTo(RunPlan.strikes(spec.on(ClusterKind.VIRTUAL), pace));
    }
}
