package dev.ordeal.workloads.run.clients;

import static dev.ordeal.workloads.run.ToyStore.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.run.LateFaultsTest;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.run.ToyStore;
import dev.ordeal.workloads.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs with six clients, and a timeout of one second for an operation.
final class ClientOpenerTest {
    private static History run(ClusterKind cluster, LongUnaryOperator openingNanos) {
        RunSpec spec = new TestSpec(NeverStarted.NAME, cluster).time(Duration.ofSeconds(5)).spec();
        VirtualTime time = new VirtualTime();
        ToyStore store = new ToyStore(time, 1);
        store.openingNanos = openingNanos;
        HistoryInMemory log = new HistoryInMemory();
        Runner runner =
                new Runner(Scenario.of(spec, Simulation.calm(LateFaultsTest.SPEC)), store, log, 0);
        time.runUntil(runner.start());
        time.runUntil(runner.run());
        return log.history();
    }

    private static List<Operation> unanswered(History history) {
        return IntStream.range(0, history.size())
                .mapToObj(history::operation)
                .filter(operation -> operation.outcome() != Outcome.OK && !operation.hasMismatch())
                .toList();
    }

    private static int skipped(History history) {
        return history.nemesis(LoadEnded.class).findFirst().orElseThrow().missed();
    }

    @ParameterizedTest
    @ValueSource(longs = {700, 1_500, 9_000})
    void slowOpeningIsNoPartOfAnOperationAndTakesNoTimeFromTheLoad(long millis) {
        History history = run(ClusterKind.PROCESS, process -> millis * 1_000_000);

        assertThat(history.size()).isGreaterThan(200);
        assertThat(unanswered(history)).isEmpty();
        assertThat(IntStream.range(0, history.size()).mapToObj(history::operation))
                .allMatch(operation ->
                        operation.returnedNanos() - operation.invokedNanos() < SECOND / 100);
        assertThat(skipped(history)).isZero();
    }

    @Test
    void inSimulationClientsOpenSeparatelyOnceOneWasTooSlow() {
        History history = run(ClusterKind.VIRTUAL, process -> 3 * SECOND / 2);

        // The attempts that were too slow are the reads for old data, which stay out of the
        // history.
        assertThat(unanswered(history)).isEmpty();
        assertThat(history.size()).isGreaterThan(200);
    }

    @Test
    void clientThatNeverOpensFailsItsOperationAndIsReplaced() {
        History history = run(ClusterKind.PROCESS, process -> process == 5 ? 1_000 * SECOND : 1);

        assertThat(unanswered(history))
                .extracting(Operation::outcome)
                .containsExactly(Outcome.FAILED);
        assertThat(IntStream.range(0, history.size()).mapToObj(history::operation))
                .anyMatch(operation -> operation.process().toString().equals("11"));
    }

    @Test
    void operationThatStillWaitsForItsClientAtTheEndIsNotUnknown() {
        History history =
                run(ClusterKind.PROCESS, process -> process % 6 == 5 ? 1_000 * SECOND : 1);

        assertThat(unanswered(history))
                .isNotEmpty()
                .allMatch(operation -> operation.outcome() == Outcome.FAILED);
    }
}
