package dev.ordeal.workloads.run.clients;

import static dev.ordeal.workloads.run.ToyStore.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.events.RefusedFinalReads;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.sufficiency.Assumptions;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.run.LateFaultsTest;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.run.ToyStore;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.SetWorkload;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("landing")
final class RefusingNodesTest {
    private static final Completion REFUSAL = new Completion.Failed("not the leader");

    private final VirtualTime time = new VirtualTime();
    private final ToyStore store = new ToyStore(time, 1);

    private History run() {
        RunSpec spec =
                new TestSpec(NeverStarted.NAME, RunSpec.ClusterKind.VIRTUAL)
                        .workload(new SetWorkload())
                        .faults("none")
                        .time(Duration.ofSeconds(2))
                        .spec();
        HistoryInMemory log = new HistoryInMemory();
        Runner runner =
                new Runner(Scenario.of(spec, Simulation.calm(LateFaultsTest.SPEC)), store, log, 0);
        time.runUntil(runner.start());
        time.runUntil(runner.run());
        return log.history();
    }

    private void answerReadsAfterLoad(Predicate<ToyStore.Request> applies, Completion answer) {
        store.interceptions.add(
                new ToyStore.Interception(
                        request ->
                                request.isAfterLoad()
                                        && request.operation().reads()
                                        && applies.test(request),
                        answer,
                        1_000));
    }

    private static boolean isAtN3(ToyStore.Request request) {
        return request.node().name().equals("n3");
    }

    private static List<Operation> listFinalReads(History history) {
        long finalNanos = history.enteredNanos(RunPhase.FINAL);
        return history.operations().stream()
                .filter(read -> read.invokedNanos() >= finalNanos)
                .toList();
    }

    private static long countSeconds(List<Operation> reads) {
        return (reads.getLast().invokedNanos() - reads.getFirst().invokedNanos()) / SECOND;
    }

    @Test
    void followersThatAlwaysRefuseAreSoonSkippedAndTheLeaderReadsEveryKey() {
        store.followersRefuse = true;

        History history = run();

        List<Operation> reads = listFinalReads(history);
        assertThat(countSeconds(reads)).isLessThan(5);
        assertThat(reads.stream().filter(read -> read.outcome() == Outcome.OK).map(Operation::key))
                .containsAll(history.operations().stream().map(Operation::key).toList());
        RunRecord record = new RunRecord(history, List.of(), List.of(), Expectations.none());
        assertThat(Assumptions.check(record).bounds())
                .map(Bound::toLine)
                .anyMatch(line ->
                        line.startsWith(
                                "Bound (unread-nodes): n2, n3 refused the final reads (not the leader)"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"timed out", "Connection refused", "Connection reset by peer"})
    void aFollowerThatFallsSilentIsNotSkipped(String error) {
        store.followersRefuse = true;
        answerReadsAfterLoad(RefusingNodesTest::isAtN3, new Completion.Failed(error));

        assertThat(RefusedFinalReads.in(run())).containsOnlyKeys("n2");
    }

    @Test
    void aNodeIsNotSkippedIfEveryNodeUsedToAnswer() {
        answerReadsAfterLoad(RefusingNodesTest::isAtN3, REFUSAL);

        History history = run();

        assertThat(RefusedFinalReads.in(history)).isEmpty();
        assertThat(countSeconds(listFinalReads(history))).isGreaterThan(20);
    }

    @Test
    void aKeyThatNoNodeAnswersIsAskedForAtEveryNodeUntilTheEnd() {
        store.followersRefuse = true;
        answerReadsAfterLoad(request -> "set1".equals(request.operation().key()), REFUSAL);

        List<Operation> reads = listFinalReads(run());

        long lateNanos = reads.getFirst().invokedNanos() + 20 * SECOND;
        assertThat(reads.stream().filter(read -> read.invokedNanos() > lateNanos))
                .allMatch(read -> "set1".equals(read.key()))
                .extracting(Operation::node)
                .contains("n1", "n2", "n3");
    }
}
