package dev.ordeal.workloads.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Simulation;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DemandsTest {
    @TempDir Path folder;

    /// Otherwise a store that has lost a key would answer the final reads with the value of the demand, and pass.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void healedKeyIsReadBeforeItIsChanged(long seed) {
        History history = run(seed);
        long healed = healedNanos(history);
        List<Operation> afterwards =
                history.operations().stream().filter(it -> it.invokedNanos() > healed).toList();
        List<Operation> changes = afterwards.stream().filter(it -> it.f().equals("write")).toList();

        assertThat(changes).anyMatch(change -> change.outcome() == Outcome.OK);
        for (Operation change : changes) {
            assertThat(afterwards)
                    .as("a read before %s", change)
                    .anyMatch(read -> isAnsweredBefore(read, change));
        }
    }

    private static boolean isAnsweredBefore(Operation read, Operation change) {
        return read.f().equals("read")
                && read.outcome() == Outcome.OK
                && Objects.equals(change.key(), read.key())
                && read.returnedNanos() <= change.invokedNanos();
    }

    private History run(long seed) {
        Scenario scenario =
                Scenario.of(LateFaultsTest.SPEC, Simulation.calm(LateFaultsTest.SPEC))
                        .withSeed(seed);
        VirtualTime time = new VirtualTime();
        HistoryInMemory history = new HistoryInMemory();
        try (Cluster cluster = Simulation.cluster(scenario, folder, time)) {
            Runner runner = new Runner(scenario, cluster, history, 0);
            time.runUntil(runner.start());
            time.runUntil(runner.run());
        }
        return history.history();
    }

    private static long healedNanos(History history) {
        return history.nemesis().stream()
                .filter(event ->
                        event instanceof NemesisEvent.PhaseEntered entered
                                && entered.phase() == RunPhase.HEAL)
                .findFirst()
                .orElseThrow()
                .timeNanos();
    }
}
