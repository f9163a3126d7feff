package dev.ordeal.workloads.run.clients;

import static dev.ordeal.workloads.run.ToyStore.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.run.LateFaultsTest;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.run.ToyStore;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.Register;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("landing")
final class UntilAnsweredTest {
    private static final int KEYS = 20;

    /// Runs a store that fails each read at once, from the end of the load until this time.
    private static RunRecord runWithFailingReads(long endNanos) {
        RunSpec spec =
                new TestSpec(NeverStarted.NAME, RunSpec.ClusterKind.VIRTUAL)
                        .workload(new Register())
                        .faults("none")
                        .time(Duration.ofSeconds(2))
                        .keys(KEYS)
                        .spec();
        // In plans of this version, registers are read back like the objects of an application.
        Scenario plan =
                PlanJson.read(
                        PlanJson.write(Scenario.of(spec, Simulation.calm(LateFaultsTest.SPEC)))
                                .replaceFirst("\"version\": \\d+", "\"version\": 8"));
        VirtualTime time = new VirtualTime();
        ToyStore store = new ToyStore(time, 1);
        store.interceptions.add(
                new ToyStore.Interception(
                        request ->
                                request.isAfterLoad()
                                        && request.operation().reads()
                                        && time.nanos() < endNanos,
                        new Completion.Unknown("HTTP 500"),
                        1_000));
        HistoryInMemory log = new HistoryInMemory();
        Runner runner = new Runner(plan, store, log, 0);
        time.runUntil(runner.start());
        time.runUntil(runner.run());
        return new RunRecord(log.history(), List.of(), plan.checks(), Expectations.none());
    }

    private static List<Operation> listFinalReads(History history) {
        long finalNanos = history.enteredNanos(RunPhase.FINAL);
        return history.operations().stream()
                .filter(read -> read.invokedNanos() >= finalNanos)
                .toList();
    }

    @Test
    void readsThatAlwaysFailAreRepeatedOnlyAFewTimesPerSecond() {
        RunRecord record = runWithFailingReads(3_600 * SECOND);

        List<Operation> reads = listFinalReads(record.history());
        long seconds = (reads.getLast().invokedNanos() - reads.getFirst().invokedNanos()) / SECOND;
        assertThat(seconds).isGreaterThan(20);
        assertThat((long) reads.size()).isLessThan(10 * KEYS + 5 * seconds);
        assertThat(new Judge().judge(record, Bounds.defaults()).verdict())
                .isNotInstanceOf(Verdict.Valid.class);
    }

    @Test
    void everyKeyIsReadSoonAfterTheFirstSuccess() {
        History failing = runWithFailingReads(3_600 * SECOND).history();
        long recoveryNanos = failing.enteredNanos(RunPhase.FINAL) + 10 * SECOND;

        List<Operation> reads = listFinalReads(runWithFailingReads(recoveryNanos).history());

        assertThat(
                        reads.stream()
                                .filter(read -> read.outcome() == Outcome.OK)
                                .map(Operation::key)
                                .distinct())
                .hasSize(KEYS);
        assertThat(reads.getLast().invokedNanos()).isLessThan(recoveryNanos + SECOND);
    }
}
