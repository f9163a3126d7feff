package dev.ordeal.workloads.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.sufficiency.FaultCounts;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.sim.PrimaryBackup;
import dev.ordeal.workloads.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the load when faults are late. The strikes are planned for a time after the load, as if the cluster were too slow.
public final class LateFaultsTest {
    private static final long SECOND = 1_000_000_000L;

    @TempDir Path folder;
    private int made;

    public static final RunSpec SPEC = killingOne(new PrimaryBackup().name(), ClusterKind.SIM);

    private static RunSpec killingOne(String system, ClusterKind cluster) {
        return new TestSpec(system, cluster)
                .faults("kill:one")
                .time(Duration.ofSeconds(3))
                .nodes(2)
                .spec();
    }

    private History run(ClusterKind kind, int... killedAtSeconds) {
        List<Strike> strikes =
                IntStream.range(0, killedAtSeconds.length)
                        .mapToObj(i ->
                                new Strike(
                                        i + 1,
                                        killedAtSeconds[i] * SECOND,
                                        SECOND / 2,
                                        SPEC.faults().getFirst(),
                                        i))
                        .toList();
        return run(kind, strikes);
    }

    /// Strikes within the planned time, but without a pause between them. Each restart delays all that follow.
    private History runCrowded(ClusterKind kind, int count) {
        long each = 3 * SECOND / count;
        return run(
                kind,
                IntStream.range(0, count)
                        .mapToObj(
                                i -> new Strike(i + 1, i * each, each, SPEC.faults().getFirst(), i))
                        .toList());
    }

    private History run(ClusterKind kind, List<Strike> strikes) {
        Scenario scenario = Scenario.of(SPEC, Simulation.calm(SPEC));
        VirtualTime time = new VirtualTime();
        HistoryInMemory history = new HistoryInMemory();
        try (Cluster cluster = Simulation.cluster(scenario, folder, time)) {
            RunPlan plan = scenario.withStrikes(strikes).plan();
            RunSpec spec = kind == ClusterKind.SIM ? SPEC : onRealNodes(kind);
            Runner runner = new Runner(scenario.with(spec, plan), cluster, history, 0);
            time.runUntil(runner.start());
            time.runUntil(runner.run());
            made = runner.strikes().size();
        }
        return history.history();
    }

    private static RunSpec onRealNodes(ClusterKind kind) {
        return killingOne(NeverStarted.NAME, kind);
    }

    private static NemesisEvent.LoadEnded load(History history) {
        return history.nemesis().stream()
                .filter(NemesisEvent.LoadEnded.class::isInstance)
                .map(NemesisEvent.LoadEnded.class::cast)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void loadContinuesUntilEachKindOfFaultWasEffective() {
        History history = run(ClusterKind.PROCESS, 8, 20);
        NemesisEvent.LoadEnded load = load(history);
        assertThat(load.lastedNanos()).isBetween(8 * SECOND + SECOND / 2, 10 * SECOND);
        assertThat(load.sentence()).contains("instead of 3.0 s: faults were late");
        assertThat(load.isEarly()).isFalse();
        assertThat(load.arrivals()).as("clients work all the time").isGreaterThan(50 * 8 / 2);
        assertThat(
                        IntStream.range(0, history.size())
                                .filter(i -> history.f(i).equals("write"))
                                .mapToObj(history::argument))
                .as("with values of their own")
                .doesNotHaveDuplicates();
    }

    @Test
    void loadEndsOnTimeIfTheKindWasAlreadyEffective() {
        NemesisEvent.LoadEnded load = load(run(ClusterKind.PROCESS, 1, 8));
        assertThat(load.lastedNanos()).isEqualTo(3 * SECOND);
        assertThat(load.sentence()).doesNotContain("instead of");
    }

    @Test
    void extensionOfTheLoadIsLimited() {
        NemesisEvent.LoadEnded load = load(run(ClusterKind.PROCESS, 1_000));
        assertThat(load.lastedNanos()).isBetween(63 * SECOND, 64 * SECOND);
    }

    @Test
    void loadEndsOnTimeIfStrikesAreLeftOver() {
        assertThat(load(runCrowded(ClusterKind.PROCESS, 10)).lastedNanos()).isEqualTo(3 * SECOND);
        assertThat(made).isBetween(1, 8);
    }

    @Test
    void inRealTimeClientsBackOffWhileAllNodesAreDown() {
        List<Strike> outage = List.of(new Strike(1, 0, 3 * SECOND, Faults.named("kill:all"), 0));
        NemesisEvent.LoadEnded real = load(run(ClusterKind.PROCESS, outage));
        NemesisEvent.LoadEnded simulated = load(run(ClusterKind.SIM, outage));
        assertThat(real.arrivals() - real.missed())
                .isLessThan((simulated.arrivals() - simulated.missed()) * 3 / 4);
    }

    /// Two nodes have no minority.
    @Test
    void inRealTimeAKindThatWasNeverEffectiveGetsThreeAttempts() {
        List<Strike> futile =
                List.of(new Strike(1, SECOND, SECOND, Faults.named("kill:minority"), 0));
        assertThat(FaultCounts.of(run(ClusterKind.PROCESS, futile)).planned()).isEqualTo(3);
        assertThat(FaultCounts.of(run(ClusterKind.VIRTUAL, futile)).planned()).isEqualTo(1);
    }

    @Test
    void virtualTimeDoesNotCatchUp() {
        assertThat(load(runCrowded(ClusterKind.VIRTUAL, 10)).lastedNanos()).isEqualTo(3 * SECOND);
    }

    @Test
    void simulatedLoadIsNotExtended() {
        assertThat(load(run(ClusterKind.SIM, 8)).lastedNanos()).isEqualTo(3 * SECOND);
    }
}
