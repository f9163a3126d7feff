package dev.ordeal.workloads.run.recovery;

import static dev.ordeal.workloads.run.ToyStore.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.lag.FinalRound;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.nemesis.system.Claims;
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
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("landing")
final class SettlingReadsTest {
    private static final NodeId FOLLOWER = new NodeId("n3");

    private record Run(History history, Verdict verdict) {
        String words() {
            return verdict.label() + ": " + verdict.sentence();
        }

        List<String> kinds() {
            return ((Verdict.Violated) verdict).evidence().stream().map(Evidence::kind).toList();
        }
    }

    private static Scenario plan(String claim, int clients) {
        RunSpec spec =
                new TestSpec(NeverStarted.NAME, RunSpec.ClusterKind.VIRTUAL)
                        .workload(new Register())
                        .faults("none")
                        .time(Duration.ofSeconds(10))
                        .rate(50)
                        .clients(clients)
                        .spec();
        Scenario plan = Scenario.of(spec, Simulation.calm(LateFaultsTest.SPEC));
        return PlanJson.read(
                PlanJson.write(
                        plan.withRules(plan.rules().with(plan.rules().judging().claiming(claim)))
                                .retiringKeysIfLong()));
    }

    private static Run run(Scenario plan, Consumer<ToyStore> setUp) {
        VirtualTime time = new VirtualTime();
        ToyStore store = new ToyStore(time, 1);
        setUp.accept(store);
        HistoryInMemory log = new HistoryInMemory();
        Runner runner = new Runner(plan, store, log, 0);
        time.runUntil(runner.start());
        time.runUntil(runner.run());
        History history = log.history();
        RunRecord record = new RunRecord(history, List.of(), plan.checks(), Expectations.none());
        return new Run(
                history,
                new Judge().check(plan.checks().getFirst(), record, Bounds.defaults()).verdict());
    }

    private static Run withStaleReads(Consumer<ToyStore> setUp) {
        return run(plan(Claims.STALE_READS, 6), setUp);
    }

    private static Consumer<ToyStore> answering(
            Completion answer, Predicate<ToyStore.Request> which) {
        return store -> store.interceptions.add(new ToyStore.Interception(which, answer, 1_000));
    }

    private static Consumer<ToyStore> allLagging(long nanos) {
        return store -> store.nodes().forEach(node -> store.lags.put(node, nanos));
    }

    @Test
    void nodesGetTimeToCatchUpEvenIfTheyAgreeOnAnOldValue() {
        assertThat(withStaleReads(store -> store.lags.put(FOLLOWER, 55 * SECOND)).words())
                .matches("valid: .*3 nodes had the latest value of \\d{2,} keys");
        assertThat(withStaleReads(allLagging(5 * SECOND)).words())
                .matches("valid: .*3 nodes had the latest value of \\d{2,} keys");
    }

    @Test
    void aNodeThatStaysBehindIsFoundEvenWithoutAClientOfTheLoad() {
        Run run =
                run(plan(Claims.STALE_READS, 1), store -> store.lags.put(FOLLOWER, 1_000 * SECOND));

        assertThat(run.kinds()).containsOnly("no convergence");
        assertThat(run.words()).contains("n3 read absent");
    }

    @Test
    void writesThatWereDroppedInTheMiddleOfTheRunAreLost() {
        Run run =
                withStaleReads(store ->
                        answering(
                                        new Completion.Failed("no cas"),
                                        request -> request.operation().f().equals("cas"))
                                .andThen(
                                        answering(
                                                Completion.done(Completion.NO_VERSION),
                                                request ->
                                                        !request.operation().reads()
                                                                && store.scheduler().nanos()
                                                                                / SECOND
                                                                        == 4))
                                .accept(store));

        assertThat(run.kinds()).containsOnly("lost write");
        assertThat(run.words()).contains("at the end n1, n2, n3 still read");
    }

    @Test
    void followersMayRefuseFinalReadsButMustBeReached() {
        assertThat(withStaleReads(store -> store.followersRefuse = true).words())
                .matches("valid: .*n2, n3 refused final reads");
        for (Completion silence :
                List.of(
                        new Completion.Unknown("timed out"),
                        new Completion.Failed("Connection refused"))) {
            Run run =
                    withStaleReads(
                            answering(
                                    silence,
                                    request ->
                                            request.isAfterLoad()
                                                    && request.node().equals(FOLLOWER)));
            assertThat(run.words()).startsWith("undecided: n3 did not answer all final reads");
        }
    }

    /// A write that is overwritten before a lagging node shows it has an unknown fate.
    @Test
    void lagIsNotCalledALossWhereReadsMustBeLinearizable() {
        assertThat(run(plan("", 6), store -> store.lags.put(FOLLOWER, 3 * SECOND)).kinds())
                .contains("stale read")
                .isSubsetOf("stale read", "data loss or stale read");
        assertThat(run(plan("", 6), allLagging(SECOND)).kinds())
                .contains("stale read")
                .isSubsetOf("stale read", "data loss or stale read");
    }

    @Test
    void aLinearizableStoreIsReadOnceFromEveryNode() {
        History history = run(plan("", 1), store -> {}).history;
        long finalNanos = history.enteredNanos(RunPhase.FINAL);

        assertThat(history.operations())
                .filteredOn(read -> read.invokedNanos() >= finalNanos && "k1".equals(read.key()))
                .extracting(Operation::node)
                .containsExactlyInAnyOrder("n1", "n2", "n3");
    }

    @Test
    void anOldPlanGetsTodaysRounds() {
        String old =
                PlanJson.write(plan("", 6)).replaceFirst("\"version\": \\d+", "\"version\": 8");

        assertThat(FinalRound.allIn(run(PlanJson.read(old), store -> {}).history)).isNotEmpty();
    }
}
