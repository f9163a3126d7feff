package dev.ordeal.workloads.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.events.Interruption;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.results.report.summary.Summary;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.sim.PrimaryBackup;
import dev.ordeal.workloads.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how long a run continues after Ctrl-C, in virtual time.
final class InterruptTest {
    private static final long SECOND = 1_000_000_000L;
    private static final RunSpec SPEC =
            new TestSpec(new PrimaryBackup().name(), ClusterKind.SIM)
                    .time(Duration.ofHours(1))
                    .nodes(2)
                    .spec();

    @TempDir Path folder;

    private final VirtualTime time = new VirtualTime();
    private final HistoryInMemory history = new HistoryInMemory();

    private static List<RunPhase> phases(History history) {
        return history.nemesis().stream()
                .filter(NemesisEvent.PhaseEntered.class::isInstance)
                .map(event -> ((NemesisEvent.PhaseEntered) event).phase())
                .toList();
    }

    /// Interrupts the load after ten seconds.
    ///
    /// @return the time until the end of the run
    private long interrupt(boolean dead) {
        Scenario scenario = Scenario.of(SPEC, Simulation.calm(SPEC));
        try (Cluster cluster = Simulation.cluster(scenario, folder, time)) {
            Runner runner = new Runner(scenario, cluster, history, 0);
            time.runUntil(runner.start());
            long at = time.nanos() + 10 * SECOND;
            var _ =
                    time.after(
                            10 * SECOND,
                            () -> {
                                if (dead) {
                                    var unusedStrike =
                                            cluster.strike(
                                                    new Injection.Killed(
                                                            new TreeSet<>(cluster.nodes())));
                                }
                                runner.interrupt();
                            });
            time.runUntil(runner.run());
            long took = time.nanos() - at;
            runner.close();
            return took;
        }
    }

    @Test
    void aHealthyClusterIsReadBack() {
        assertThat(interrupt(false)).isLessThan(6 * SECOND);
        assertThat(phases(history.history())).endsWith(RunPhase.FINAL, RunPhase.END);
    }

    @Test
    void aDeadClusterIsNotWaitedFor() {
        assertThat(interrupt(true)).isBetween(5 * SECOND, 7 * SECOND);
        assertThat(phases(history.history())).doesNotContain(RunPhase.END);
        assertThat(history.history().size()).isGreaterThan(100);
    }

    @Test
    void aStartIsCutAtOnce() {
        Scenario scenario = Scenario.of(SPEC, Simulation.calm(SPEC));
        try (Cluster cluster = Simulation.cluster(scenario, folder, time)) {
            Runner runner = new Runner(scenario, cluster, history, 0);
            var _ = time.after(0, runner::interrupt);
            time.runUntil(runner.start());
            time.runUntil(runner.run());
            runner.close();
        }
        assertThat(phases(history.history())).doesNotContain(RunPhase.LOAD);
    }

    @Test
    void anInterruptAfterTheLoadIsRecordedToo() {
        RunSpec spec =
                new TestSpec(new PrimaryBackup().name(), ClusterKind.SIM)
                        .time(Duration.ofSeconds(2))
                        .nodes(2)
                        .spec();
        Scenario scenario = Scenario.of(spec, Simulation.calm(spec));
        try (Cluster cluster = Simulation.cluster(scenario, folder, time)) {
            Runner runner = new Runner(scenario, cluster, history, 0);
            time.runUntil(runner.start());
            var run = runner.run();
            interruptAfterLoad(runner);
            time.runUntil(run);
            runner.close();
        }

        assertThat(history.history().nemesis(LoadEnded.class)).noneMatch(LoadEnded::wasInterrupted);
        assertThat(Interruption.isIn(history.history())).isTrue();
    }

    private void interruptAfterLoad(Runner runner) {
        if (runner.progress().phase().compareTo(RunPhase.LOAD) > 0) {
            runner.interrupt();
        } else {
            var _ = time.after(SECOND / 10_000, () -> interruptAfterLoad(runner));
        }
    }

    @Test
    void anInterruptedRunIsUndecided() {
        var _ = interrupt(false);
        RunRecord run =
                new RunRecord(
                        history.history(),
                        List.of(),
                        List.of("linearizable register", "progress"),
                        Expectations.none());
        Summary summary = Summary.of(new Judge().judge(run, Bounds.defaults()));

        assertThat(summary.verdict()).isEqualTo("undecided");
        assertThat(summary.sentence()).startsWith("the run was interrupted after");
    }
}
