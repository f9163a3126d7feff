package dev.ordeal.workloads.run.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.run.LateFaultsTest;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.run.ToyStore;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    /// After the load only n3 serves, and it may have no client of its own.
    @ParameterizedTest
    @CsvSource({"register, 1", "register, 4", "register, 6", "ids, 1", "ids, 2"})
    void aLeaderThatWasElectedAfterTheLoadIsAsked(String workload, int clients) {
        NodeId elected = new NodeId("n3");

        List<Operation> afterwards =
                runUntilOnlyOneServes(workload, clients, ToyStore.LEADER, elected);

        assertThat(afterwards)
                .anyMatch(operation ->
                        !operation.f().equals("read") && operation.outcome() == Outcome.OK);
    }

    @Test
    void theKnownLeaderIsAskedFirst() {
        NodeId leader = new NodeId("n2");

        List<Operation> afterwards = runUntilOnlyOneServes("register", 6, leader, leader);

        for (String kind : List.of("read", "write")) {
            assertThat(afterwards)
                    .filteredOn(operation -> operation.f().equals(kind))
                    .first()
                    .extracting(Operation::node)
                    .isEqualTo("n2");
        }
    }

    /// Returns the operations after the load.
    private static List<Operation> runUntilOnlyOneServes(
            String workload, int clients, NodeId named, NodeId serving) {
        RunSpec spec =
                new TestSpec(NeverStarted.NAME, RunSpec.ClusterKind.VIRTUAL)
                        .workload(Workload.named(workload).orElseThrow())
                        .clients(clients)
                        .time(Duration.ofSeconds(2))
                        .rate(20)
                        .spec();
        VirtualTime time = new VirtualTime();
        ToyStore store = new ToyStore(time, 1);
        store.namedLeader = named;
        store.interceptions.add(
                new ToyStore.Interception(
                        request -> request.isAfterLoad() && !request.node().equals(serving),
                        new Completion.Failed("not the leader"),
                        1_000));
        HistoryInMemory log = new HistoryInMemory();
        Runner runner =
                new Runner(Scenario.of(spec, Simulation.calm(LateFaultsTest.SPEC)), store, log, 0);
        time.runUntil(runner.start());
        time.runUntil(runner.run());
        History history = log.history();
        long healed = healedNanos(history);
        return history.operations().stream()
                .filter(operation -> operation.invokedNanos() >= healed)
                .toList();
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
