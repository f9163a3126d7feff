package dev.ordeal.workloads.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.plan.Extension;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.FaultRequests;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RequiredStrikes;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.sim.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that required strikes come first, and that only they prolong a run.
class RequiredFirstTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long TIME_NANOS = 30 * SECOND;

    private record Run(History history, List<Strike> made) {
        long lastedNanos() {
            return history.nemesis(LoadEnded.class).findFirst().orElseThrow().lastedNanos();
        }
    }

    private static Scenario plan(ClusterKind cluster, String faults, long seed) {
        RunSpec spec =
                new TestSpec(NeverStarted.NAME, cluster)
                        .faults(faults)
                        .time(Duration.ofNanos(TIME_NANOS))
                        .rate(10)
                        .seed(seed)
                        .spec();
        Scenario drawn = Scenario.of(spec, Simulation.calm(LateFaultsTest.SPEC));
        return new ProbePlanner(Goals.requesting(faults, drawn))
                .addProbes(FaultPace.USUAL, /* hasFixedKeys= */ false);
    }

    private static Run run(Scenario plan, long restartNanos) {
        VirtualTime time = new VirtualTime();
        ToyStore store = new ToyStore(time, plan.spec().seed());
        store.restartNanos = restartNanos;
        HistoryInMemory log = new HistoryInMemory();
        Runner runner = new Runner(plan, store, log, 0);
        time.runUntil(runner.start());
        time.runUntil(runner.run());
        return new Run(log.history(), runner.strikes());
    }

    private static List<Strike> listRequired(Scenario plan) {
        return plan.strikes().stream().filter(new RequiredStrikes(plan)::includes).toList();
    }

    private static List<Integer> listIds(List<Strike> strikes) {
        return strikes.stream().map(Strike::id).toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"PROCESS", "VIRTUAL"})
    void noOptionalStrikeIsPlannedBeforeARequiredOneHasEnded(ClusterKind cluster) {
        for (long seed = 1; seed <= 12; seed++) {
            Scenario plan = plan(cluster, "partition:bridge,partition:one,kill,pause", seed);
            List<Strike> required = listRequired(plan);

            assertThat(plan.strikes()).startsWith(required.toArray(Strike[]::new));
            assertThat(plan.strikes().subList(required.size(), plan.strikes().size()))
                    .allMatch(strike -> strike.atNanos() >= required.getLast().endNanos())
                    .allMatch(strike -> strike.endNanos() <= TIME_NANOS);
            assertThat(required).anyMatch(plan.rules().probes()::catchesUpAfter);
            assertThat(required).anyMatch(strike -> strike.fault().variant().equals("bridge"));
        }
    }

    @Test
    void aClockStrikeStaysWithItsPartition() {
        for (long seed = 1; seed <= 6; seed++) {
            List<Strike> strikes =
                    plan(ClusterKind.PROCESS, "partition,kill,clock", seed).strikes();
            Strike partition =
                    strikes.stream()
                            .filter(strike -> strike.fault().kind().equals("partition"))
                            .findFirst()
                            .orElseThrow();

            assertThat(strikes)
                    .filteredOn(strike -> strike.fault().kind().equals("clock"))
                    .anyMatch(clock -> clock.atNanos() == partition.atNanos());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PROCESS", "VIRTUAL"})
    @Tag("nightly")
    void slowRestartsLeaveTimeOnlyForTheRequiredStrikes(ClusterKind cluster) {
        Scenario plan = plan(cluster, "kill,pause", 1);

        Run run = run(plan, 45 * SECOND);

        assertThat(listIds(run.made))
                .startsWith(listIds(listRequired(plan)).toArray(Integer[]::new));
        assertThat(run.made)
                .filteredOn(strike -> !new RequiredStrikes(plan).includes(strike))
                .isEmpty();
        assertThat(Reach.of(run.history).orElseThrow().findMissedFaults()).isEmpty();
    }

    @Test
    @Tag("nightly")
    void eachRequiredStrikeHasItsOwnTimeLimit() {
        Scenario plan = plan(ClusterKind.VIRTUAL, "kill:all", 1);

        Run run = run(plan, 700 * SECOND);

        assertThat(run.lastedNanos()).isGreaterThan(1_300 * SECOND);
        assertThat(listIds(run.made)).isEqualTo(listIds(listRequired(plan)));
        assertThat(run.history.nemesis(LoadEnded.class))
                .allMatch(load -> load.reason().equals(LoadEnded.LATE));
    }

    @Test
    void aQuickSystemGetsOptionalStrikesAndEndsOnTime() {
        Scenario plan = plan(ClusterKind.PROCESS, "kill:all", 1);

        Run run = run(plan, 0);

        assertThat(run.made).hasSizeGreaterThan(listRequired(plan).size());
        assertThat(run.lastedNanos()).isEqualTo(TIME_NANOS);
    }

    @Test
    void optionalStrikesDoNotProlongTheLoad() {
        Scenario plan = plan(ClusterKind.PROCESS, "kill:all", 1);

        Run run = run(plan, 12 * SECOND);

        assertThat(run.made).hasSizeLessThan(plan.strikes().size());
        assertThat(run.lastedNanos()).isEqualTo(TIME_NANOS);
    }

    @Test
    @Tag("nightly")
    void anExtensionGivesOptionalStrikesNoMoreTime() {
        Scenario plan = plan(ClusterKind.VIRTUAL, "kill:all", 1);
        Extension more =
                new Extension(
                        List.of(plan.strikes().getFirst().beginningAt(SECOND)),
                        100 * SECOND,
                        List.of());
        Scenario extended = more.appendedTo(plan);

        assertThat(listIds(run(extended, 12 * SECOND).made))
                .startsWith(listIds(run(plan, 12 * SECOND).made).toArray(Integer[]::new))
                .hasSize(run(plan, 12 * SECOND).made.size() + 1)
                .endsWith(extended.strikes().getLast().id());
    }

    @Test
    void aReplayOnRealNodesKeepsEveryStrike() {
        Scenario stored = PlanJson.read(PlanJson.write(plan(ClusterKind.PROCESS, "kill:all", 1)));

        assertThat(listIds(run(stored, 12 * SECOND).made)).isEqualTo(listIds(stored.strikes()));
    }

    @Test
    void aSimulatedReplayDropsTheSameStrikes() {
        Scenario plan = plan(ClusterKind.VIRTUAL, "kill:all", 1);
        Scenario stored = PlanJson.read(PlanJson.write(plan));

        assertThat(run(stored, 12 * SECOND).made)
                .hasSizeLessThan(plan.strikes().size())
                .isEqualTo(run(plan, 12 * SECOND).made);
    }

    @Test
    void aPlanOfVersionElevenHasNoOptionalStrikes() {
        String text =
                PlanJson.write(plan(ClusterKind.VIRTUAL, "kill:all", 1))
                        .replace("\"version\": 12", "\"version\": 11")
                        .replaceFirst("\"optionalUntilNanos\": \\d+,", "");

        assertThat(PlanJson.read(text).plan().requests())
                .returns(false, FaultRequests::hasOptionalStrikes);
    }
}
