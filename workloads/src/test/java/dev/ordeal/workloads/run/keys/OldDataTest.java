package dev.ordeal.workloads.run.keys;

import static dev.ordeal.workloads.run.ToyStore.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.workloads.plan.AlreadyRunning;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.run.LastingStore;
import dev.ordeal.workloads.run.LateFaultsTest;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.run.clients.KeyTag;
import dev.ordeal.workloads.run.control.RunException;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("landing")
final class OldDataTest {
    private static final Completion NO_SUCH_KEY = new Completion.Failed("no such key");

    /// A store, and the runs that it has seen one after the other.
    private static final class Runs {
        final VirtualTime time = new VirtualTime();
        final LastingStore store;
        Scenario plan;
        History history = new HistoryInMemory().history();

        Runs(String workload, TestSpec spec) {
            store = new LastingStore(time, workload);
            plan =
                    Scenario.of(
                            spec.workload(Workload.named(workload).orElseThrow()).spec(),
                            Simulation.calm(LateFaultsTest.SPEC));
            if (workload.equals("list-append") || workload.equals("rw-register")) {
                claim("serializable");
            }
            if (workload.equals("kv")) {
                // The store has no keys that change their type.
                Set<String> lacking = Set.of(Operation.APPEND, Operation.INCREMENT);
                plan =
                        plan.withArrivals(
                                plan.plan().arrivals().stream()
                                        .filter(arrival ->
                                                !lacking.contains(arrival.operation().f()))
                                        .toList());
            }
        }

        void claim(String level) {
            plan = plan.withRules(plan.rules().with(plan.rules().judging().claiming(level)));
        }

        static Runs attached(String workload) {
            return new Runs(workload, attachedSpec());
        }

        static Runs started(String workload) {
            return new Runs(
                    workload,
                    new TestSpec(NeverStarted.NAME, RunSpec.ClusterKind.VIRTUAL)
                            .time(Duration.ofSeconds(3)));
        }

        /// Runs the plan, and returns the verdict of the workload's first check.
        Verdict run() {
            HistoryInMemory log = new HistoryInMemory();
            Runner runner = new Runner(plan, store, log, time.nanos());
            try {
                time.runUntil(runner.start());
                time.runUntil(runner.run());
            } finally {
                history = log.history();
            }
            RunRecord record =
                    new RunRecord(history, List.of(), plan.checks(), Expectations.none());
            return new Judge().check(plan.checks().getFirst(), record, Bounds.defaults()).verdict();
        }

        void assertValid() {
            assertThat(run()).isInstanceOf(Verdict.Valid.class);
        }

        void assertViolated() {
            assertThat(run()).isInstanceOf(Verdict.Violated.class);
        }

        List<String> keys() {
            return history.operations().stream()
                    .map(operation -> String.valueOf(operation.key()))
                    .distinct()
                    .toList();
        }

        /// Makes the store give this answer for all keys but the three planned ones.
        Runs withOnlyPlannedKeys(Function<Operation, Completion> answer) {
            store.interception =
                    operation ->
                            operation.requiredKey().matches("[a-z]+[123]")
                                    ? null
                                    : answer.apply(operation);
            return this;
        }
    }

    private static TestSpec attachedSpec() {
        return new TestSpec(AlreadyRunning.NAME, RunSpec.ClusterKind.ATTACH)
                .time(Duration.ofSeconds(3));
    }

    static Stream<String> workloads() {
        return Workload.all().stream().map(Workload::name);
    }

    @ParameterizedTest
    @MethodSource("workloads")
    void theSamePlanIsValidAgainAndAgainOnAttachedNodes(String workload) {
        Runs runs = Runs.attached(workload);

        for (int run = 0; run < 3; run++) {
            runs.assertValid();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "register",
                "append",
                "sus",
                "set",
                "counter",
                "watch",
                "list-append",
                "rw-register"
            })
    void startedNodesMayBringDataAlong(String workload) {
        Runs runs = Runs.started(workload);
        runs.assertValid();
        assertThat(OldData.noteIn(runs.history)).isEmpty();

        runs.assertValid();
        assertThat(OldData.noteIn(runs.history)).isPresent();
    }

    @Test
    void onlyARunThatFindsDataGetsOtherKeys() {
        Runs runs = Runs.attached("register");

        runs.assertValid();
        assertThat(runs.keys()).containsExactlyInAnyOrder("k1", "k2", "k3");
        runs.assertValid();
        assertThat(runs.keys()).hasSize(3).allMatch(key -> key.matches("k\\d{6}00[123]"));
    }

    @Test
    void dataOnASingleLaterKeyIsFound() {
        Runs runs = Runs.started("set");
        runs.store.data.put("set3", List.of("old"));

        runs.assertValid();
    }

    @Test
    void retiringKeysAvoidThoseOfAnEarlierRun() {
        Runs runs = new Runs("register", attachedSpec().time(Duration.ofSeconds(40)).rate(100));
        runs.plan = runs.plan.retiringKeysIfLong();

        runs.assertValid();
        runs.assertValid();
        assertThat(runs.keys()).hasSizeGreaterThan(6);
    }

    @Test
    void anEarlierRunMayHaveLeftElementsOnlyInItsLaterQueues() {
        Runs runs = new Runs("queue", attachedSpec().time(Duration.ofSeconds(40)).rate(100));
        runs.plan = runs.plan.retiringKeysIfLong();
        runs.store.data.put("queue7", List.of("old"));

        runs.assertValid();
        assertThat(runs.keys()).contains("queue1").hasSizeGreaterThan(6);
    }

    @Test
    void locksThatAreStillHeldAreAvoided() {
        Runs runs = Runs.attached("lock");
        List.of("lock1", "lock2", "lock3").forEach(lock -> runs.store.data.put(lock, "crashed"));

        runs.assertValid();
    }

    @Test
    void aValueThatCannotBeReadIsAvoided() {
        Runs runs = Runs.attached("append");
        runs.store.interception =
                operation ->
                        "k1".equals(operation.key()) ? new Completion.Failed("wrong type") : null;

        runs.assertValid();
        assertThat(runs.keys()).doesNotContain("k1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"register", "kv", "counter", "queue", "bank"})
    void fixedKeysAreReset(String workload) {
        Runs runs = Runs.attached(workload).withOnlyPlannedKeys(operation -> NO_SUCH_KEY);
        runs.assertValid();
        runs.store.data.put("queue2", List.of("old", "older"));

        runs.assertValid();
        assertThat(runs.keys()).hasSize(3);
    }

    @Test
    void aStoreThatSilentlyIgnoresOtherKeysKeepsThePlannedOnes() {
        Runs runs =
                Runs.attached("register")
                        .withOnlyPlannedKeys(operation ->
                                operation.reads() ? Completion.saw(null) : Completion.done());

        runs.assertValid();
        runs.assertValid();
        assertThat(runs.keys()).containsExactlyInAnyOrder("k1", "k2", "k3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"register", "counter", "queue", "bank"})
    void aStoreMayIgnoreTheKey(String workload) {
        Runs runs = new Runs(workload, attachedSpec().keys(1));
        runs.store.placeOf = key -> "the only place";
        runs.assertValid();
        if (workload.equals("queue")) {
            runs.store.data.put("the only place", List.of("1", "2", "3", "4", "5", "6", "7", "8"));
        }

        runs.assertValid();
    }

    @Test
    void aStoreMayHaveOnlyAFewPlacesForAllKeys() {
        Runs runs = Runs.attached("register");
        runs.store.placeOf = key -> "place " + Long.parseLong(key.substring(1)) % 3;

        runs.assertValid();
        runs.assertValid();
    }

    @ParameterizedTest
    @ValueSource(strings = {"append", "set", "watch"})
    void aRunThatCanNeitherAvoidNorResetOldDataIsRefusedBeforeItsFirstOperation(String workload) {
        Runs runs = Runs.attached(workload).withOnlyPlannedKeys(operation -> NO_SUCH_KEY);
        runs.assertValid();

        assertThatExceptionOfType(RunException.class)
                .isThrownBy(runs::run)
                .withMessageContaining("data from before this run");
        assertThat(runs.history.size()).isZero();
    }

    @Test
    void oldValuesOnALaggingStoreAreOverwrittenEverywhereFirst() {
        Runs runs = Runs.attached("register").withOnlyPlannedKeys(operation -> NO_SUCH_KEY);
        runs.claim(Claims.STALE_READS);
        runs.store.data.put("k2", "old");
        Function<Operation, @Nullable Completion> fixedKeys = runs.store.interception;
        runs.store.interception =
                operation ->
                        operation.equals(Operation.read("k2")) && runs.time.nanos() < 5 * SECOND
                                ? Completion.saw("old")
                                : fixedKeys.apply(operation);

        runs.assertValid();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 20, 40})
    void aSinglePhantomReadOfAStoreThatStartedEmptyIsAViolation(int wrongRead) {
        Runs runs = Runs.attached("register");
        AtomicInteger reads = new AtomicInteger();
        runs.store.interception =
                operation ->
                        operation.reads() && reads.incrementAndGet() == wrongRead
                                ? Completion.saw("phantom")
                                : null;

        runs.assertViolated();
    }

    @Test
    void aValueOnEveryUnwrittenKeyIsAViolation() {
        Runs runs = new Runs("register", attachedSpec().keys(1));
        runs.store.interception =
                operation ->
                        operation.reads() && !runs.store.data.containsKey(operation.key())
                                ? Completion.saw("phantom of " + operation.key())
                                : null;

        runs.assertViolated();
        assertThat(OldData.noteIn(runs.history)).isEmpty();
    }

    @Test
    void anOldValueThatReturnsAfterItWasOverwrittenIsAViolation() {
        Runs runs = Runs.attached("register").withOnlyPlannedKeys(operation -> NO_SUCH_KEY);
        runs.store.data.put("k1", "old");
        runs.time.after(
                3 * SECOND,
                () ->
                        runs.store.interception =
                                operation -> operation.reads() ? Completion.saw("old") : null);

        runs.assertViolated();
    }

    @Test
    void aDequeueBeforeTheRunMayTakeEffectLater() {
        Runs runs = new Runs("queue", attachedSpec().keys(1));
        AtomicInteger calls = new AtomicInteger();
        runs.store.interception =
                operation ->
                        calls.incrementAndGet() == 1 ? new Completion.Unknown("timed out") : null;

        runs.assertValid();
        assertThat(runs.history.outcome(0)).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void theArgumentOfAnOwnOperationGetsTheTagWhereItNamesAKey() {
        KeyTag tag = new KeyTag(481230, -1, Set.of()).alsoInArguments(List.of("k1", "k2"));

        assertThat(
                        tag.apply(
                                new Operation(
                                        "move", "k1", Map.of("to", List.of("k2"), "note", "k9"))))
                .isEqualTo(
                        new Operation(
                                "move",
                                "k481230001",
                                Map.of("to", List.of("k481230002"), "note", "k9")));
    }

    @Test
    void aTagKeepsThePrefixAndIsAddedOnlyOnce() {
        KeyTag tag = new KeyTag(481230, -1, Set.of());

        assertThat(Stream.of("k1", "round 1234", "7", "x", "k481230001").map(tag::apply))
                .containsExactly(
                        "k481230001", "round 4812301234", "481230007", "x481230000", "k481230001");
        assertThat(Stream.of("k3", "k4").map(tag.sparing(3)::apply))
                .containsExactly("k3", "k481230004");
    }
}
