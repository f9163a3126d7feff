package dev.ordeal.workloads.run.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.model.Models;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.sim.PrimaryBackup;
import dev.ordeal.workloads.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunKeysTest {
    @TempDir Path folder;

    private static RunSpec spec(String system, ClusterKind cluster, int keys) {
        return new TestSpec(system, cluster)
                .time(Duration.ofSeconds(40))
                .nodes(1)
                .keys(keys)
                .rate(30 * keys)
                .spec();
    }

    private static Scenario plan(int keys) {
        RunSpec spec = spec(new PrimaryBackup().name(), ClusterKind.SIM, keys);
        return Scenario.of(spec, Simulation.calm(spec));
    }

    /// The runner takes the simulated nodes for real ones, so it tries a fresh key first.
    private History validRun(int keys, @Nullable String limit) {
        Scenario plan = plan(keys).retiringKeysIfLong();
        VirtualTime time = new VirtualTime();
        HistoryInMemory log = new HistoryInMemory();
        try (Cluster cluster = Simulation.cluster(plan.planting(limit), folder, time)) {
            Runner runner =
                    new Runner(
                            plan.with(
                                    spec(NeverStarted.NAME, ClusterKind.VIRTUAL, keys),
                                    plan.plan()),
                            cluster,
                            log,
                            0);
            time.runUntil(runner.start());
            time.runUntil(runner.run());
        }
        History history = log.history();
        assertThat(
                        new Judge()
                                .linearizable(
                                        "test",
                                        history,
                                        Models.named("register").orElseThrow(),
                                        Bounds.defaults())
                                .verdict())
                .isInstanceOf(Verdict.Valid.class);
        return history;
    }

    private static Map<String, List<Operation>> byKey(History history) {
        return history.operations().stream()
                .collect(Collectors.groupingBy(it -> String.valueOf(it.key())));
    }

    @Test
    void keysRetireAndAreReadAgainButOneInFiveLivesLong() {
        History history = validRun(5, null);

        Collection<List<Operation>> keys = byKey(history).values();
        assertThat(keys).hasSize(4 * 3 + 1).filteredOn(key -> key.size() > 1_000).hasSize(1);
        assertThat(keys)
                .allMatch(
                        key -> key.getLast().invokedNanos() > history.enteredNanos(RunPhase.FINAL));
        long end = history.enteredNanos(RunPhase.HEAL);
        assertThat(keys)
                .allMatch(key ->
                        key.stream()
                                .anyMatch(it ->
                                        it.invokedNanos() > end * 2 / 3
                                                && it.invokedNanos() < end));
    }

    @Test
    void aSystemOnWhichAFreshKeyDoesNotWorkKeepsItsKeys() {
        assertThat(byKey(validRun(1, PrimaryBackup.ONE_KEY))).containsOnlyKeys("k1");
        assertThat(byKey(validRun(3, PrimaryBackup.THREE_KEYS))).containsOnlyKeys("k1", "k2", "k3");
    }

    @Test
    void aStoredPlanSaysWhetherItsKeysRetire() {
        assertThat(PlanJson.write(plan(1))).doesNotContain("retiresKeys");
        assertThat(PlanJson.read(PlanJson.write(plan(1))).rules().settings().retiresKeys())
                .isFalse();
        assertThat(
                        PlanJson.read(PlanJson.write(plan(1).retiringKeysIfLong()))
                                .rules()
                                .settings()
                                .retiresKeys())
                .isTrue();
    }

    @Test
    void aShortRunKeepsItsKeys() {
        assertThat(
                        plan(1).until(30_000_000_000L)
                                .retiringKeysIfLong()
                                .rules()
                                .settings()
                                .retiresKeys())
                .isFalse();
    }
}
