package dev.ordeal.workloads.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent.ViolationSeen;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.cluster.Wait;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.plan.ExpectedTime;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class ProgressTest {
    private static final long SECOND = 1_000_000_000L;

    private static Scenario plan(String faults, int seconds) {
        RunSpec spec =
                new TestSpec(NeverStarted.NAME, ClusterKind.PROCESS)
                        .faults(faults)
                        .time(Duration.ofSeconds(seconds))
                        .rate(10)
                        .spec();
        Scenario drawn = Scenario.of(spec, Simulation.calm(LateFaultsTest.SPEC));
        return new ProbePlanner(Goals.requesting(faults, drawn))
                .addProbes(FaultPace.USUAL, /* hasFixedKeys= */ false);
    }

    /// Runs a plan, and returns its line of progress in each second.
    private static List<String> watch(Scenario plan, Consumer<ToyStore> setUp) {
        VirtualTime time = new VirtualTime();
        ToyStore store = new ToyStore(time, 1);
        setUp.accept(store);
        Runner runner = new Runner(plan, store, new HistoryInMemory(), 0);
        List<String> lines = new ArrayList<>();
        for (int second = 1; second < 1_000; second++) {
            time.after(second * SECOND, () -> lines.add(runner.progress().inWords()));
        }
        time.runUntil(runner.start());
        time.runUntil(runner.run());
        return lines;
    }

    private static String describe(RunPhase phase, long leftNanos, Optional<Wait> awaited) {
        return new Progress.Stage(phase, leftNanos, awaited, 10 * SECOND).describe();
    }

    @Test
    void saysWhatTheStartWaitsFor() {
        Wait nodes = new Wait("n1 to serve", 0, 60 * SECOND, 600 * SECOND);

        assertThat(describe(RunPhase.START, 0, Optional.empty())).isEqualTo("starting the nodes");
        assertThat(describe(RunPhase.START, 0, Optional.of(nodes)))
                .isEqualTo(
                        "waiting for n1 to serve (at most 50 s more, or 10 min while the nodes write files)");
    }

    @Test
    void withinItsTimeTheLoadNamesOnlyALongWait() {
        Wait brief = new Wait("a failover", 9 * SECOND, 49 * SECOND);
        Wait lasting = new Wait("a failover", 5 * SECOND, 45 * SECOND);

        assertThat(describe(RunPhase.LOAD, 7 * SECOND, Optional.of(brief))).isEqualTo("7 s left");
        assertThat(describe(RunPhase.LOAD, 7 * SECOND, Optional.of(lasting)))
                .isEqualTo("7 s left, waiting for a failover (at most 35 s more)");
    }

    @Test
    void saysWhyTheLoadGoesOnAfterItsTime() {
        List<String> lines =
                watch(plan("partition", 2), store -> store.failoverNanos = 20 * SECOND);

        assertThat(lines).anyMatch(line -> line.startsWith("waiting for a failover (at most "));
        assertThat(lines)
                .filteredOn(line -> line.startsWith("waiting"))
                .allMatch(line -> line.contains("(at most "));
    }

    @Test
    void showsTheErrorOfOneKindOfOperationWithinSeconds() {
        List<String> lines =
                watch(
                        plan("none", 10),
                        store ->
                                store.interceptions.add(
                                        new ToyStore.Interception(
                                                request -> request.operation().reads(),
                                                new Completion.Failed("unknown read concern"),
                                                0)));

        assertThat(lines.get(6))
                .matches(".*  error: every read has failed for \\d s: unknown read concern");
        assertThat(lines)
                .anyMatch(line -> line.startsWith("waiting for the healed cluster to answer (at"))
                .anyMatch(line -> line.startsWith("waiting for the final reads (at most "));
    }

    @Test
    void theFailuresOfAnOrdinaryFaultAreNoError() {
        assertThat(watch(plan("kill,pause", 20), store -> {}))
                .noneMatch(line -> line.contains(Progress.ERROR_MARK));
    }

    @Test
    void nodesThatHaveFailedForGoodEndTheWaits() {
        List<String> lines =
                watch(
                        plan("none", 2),
                        store -> {
                            store.interceptions.add(
                                    new ToyStore.Interception(
                                            request -> true,
                                            new Completion.Failed("connection refused"),
                                            0));
                            store.failed.addAll(store.nodes());
                        });

        assertThat(lines).hasSizeLessThan(6);
    }

    @Test
    void aRunSaysHowLongItExpectsToTake() {
        assertThat(ExpectedTime.describe(plan("partition", 30), /* choosesRate= */ true))
                .isEqualTo("this run should take about 40 s");
        assertThat(ExpectedTime.describe(plan("partition,kill", 2), /* choosesRate= */ false))
                .endsWith("because the faults that it must inject need more than --time");
    }

    @Test
    void showsTimeCountsLeaderAndFault() {
        Progress loading =
                new Progress(
                        new Progress.Stage(RunPhase.LOAD, 12_300_000_000L, Optional.empty(), 0),
                        new Progress.Counts(1_832, 12, 40),
                        Optional.of("partition majority-ring"),
                        Optional.of("n3"),
                        Optional.empty(),
                        Optional.empty());
        Progress healing =
                new Progress(
                        new Progress.Stage(RunPhase.HEAL, 0, Optional.empty(), 0),
                        new Progress.Counts(5, 0, 0),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(new ViolationSeen(12_345_600_000L, 7, "it is stale")),
                        Optional.empty());

        assertThat(loading.inWords())
                .isEqualTo(
                        "13 s left  ok 1832  failed 12  unknown 40  leader n3  partition majority-ring")
                .hasSizeLessThan(80);
        assertThat(healing.inWords())
                .isEqualTo("healing the faults  ok 5  failed 0  unknown 0  violation at 12.346 s");
    }
}
