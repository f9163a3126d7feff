package dev.ordeal.workloads.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.reach.Premise;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.checker.reach.StrikeRecord;
import dev.ordeal.checker.reach.TestedMistake;
import dev.ordeal.checker.sufficiency.FaultCounts;
import dev.ordeal.checker.sufficiency.Sufficiency;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Extension;
import dev.ordeal.workloads.plan.ExternalPlans;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Spoils the test of a store whose bug a normal run finds, and expects that it is never valid. The same store without
/// the bug must be valid under a sound test, however oddly it behaves.
@Tag("landing")
final class SabotageTest {
    private static final long SECOND = ToyStore.SECOND;
    private static final String FAULTS = "partition:leader,kill:leader,clock";
    private static final Completion TIMEOUT = new Completion.Unknown("timed out");

    /// A way to spoil a test, with a pattern for the reason that an undecided verdict must give.
    enum Sabotage {
        ONE_NODE_HANGS("n1.*timed out", hanging(request -> request.node().equals(ToyStore.LEADER))),
        READS_OF_ONE_NODE_HANG(
                "(n1.*read|read.*n1).*timed out",
                hanging(request ->
                        request.node().equals(ToyStore.LEADER) && request.operation().reads())),
        READS_HANG("read", hanging(request -> request.operation().reads())),
        WRITES_HANG("write|cas", hanging(request -> !request.operation().reads())),
        CAS_HANGS("cas", hanging(request -> request.operation().f().equals("cas"))),
        MOST_CALLS_HANG("timed out", hanging(request -> request.chance() < 0.92)),
        MOST_CALLS_END_AT_ONCE("timed out", answering(TIMEOUT, request -> request.chance() < 0.8)),
        MOST_CALLS_FAIL(
                "busy",
                answering(new Completion.Failed("busy"), request -> request.chance() < 0.99)),
        WRONG_PORT(
                "n1.*Connection refused",
                answering(
                        new Completion.Failed("Connection refused"),
                        request -> request.node().equals(ToyStore.LEADER))),
        FINAL_READS_HANG(
                "final reads",
                store ->
                        store.interceptions.add(
                                new ToyStore.Interception(
                                        request ->
                                                request.isAfterLoad()
                                                        && "k2".equals(request.operation().key()),
                                        TIMEOUT,
                                        SECOND))),
        FAULTS_DO_NOTHING("measured no effect", store -> store.duds = Integer.MAX_VALUE),
        LINKS_ARE_BYPASSED("sent nothing.*netns", store -> store.bypassesLinks = true),
        NO_LEADER_IS_NAMED("there is no leader", store -> store.namedLeader = new NodeId("n9")),
        WRONG_LEADER(
                "named n2 as its leader",
                store -> {
                    store.followersRefuse = true;
                    store.namedLeader = new NodeId("n2");
                });

        final String reason;

        @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
        final Consumer<ToyStore> spoil;

        Sabotage(String reason, Consumer<ToyStore> spoil) {
            this.reason = reason;
            this.spoil = spoil;
        }
    }

    private static Consumer<ToyStore> hanging(Predicate<ToyStore.Request> which) {
        return inLoad(which, TIMEOUT, SECOND);
    }

    private static Consumer<ToyStore> answering(
            Completion answer, Predicate<ToyStore.Request> which) {
        return inLoad(which, answer, 1_000);
    }

    /// After the load everything works, so that the check of progress does not give the sabotage away.
    private static Consumer<ToyStore> inLoad(
            Predicate<ToyStore.Request> which, Completion answer, long nanos) {
        return store ->
                store.interceptions.add(
                        new ToyStore.Interception(
                                which.and(request -> !request.isAfterLoad()), answer, nanos));
    }

    private record Run(Judgement judgement, RunRecord record, Scenario stored) {
        History history() {
            return record.history();
        }

        Verdict verdict() {
            return judgement.verdict();
        }
    }

    /// Odd seeds have the pace and the overtime of real nodes, and even ones those of a simulation.
    private static Scenario plan(String workload, String faults, long seed) {
        RunSpec spec =
                new TestSpec(
                                NeverStarted.NAME,
                                seed % 2 == 1
                                        ? RunSpec.ClusterKind.PROCESS
                                        : RunSpec.ClusterKind.VIRTUAL)
                        .workload(Workload.named(workload).orElseThrow())
                        .faults(faults)
                        .time(Duration.ofSeconds(10))
                        .rate(20)
                        .seed(seed)
                        .spec();
        return Goals.requesting(faults, Scenario.of(spec, Simulation.calm(LateFaultsTest.SPEC)));
    }

    private static Run run(String faults, long seed, Consumer<ToyStore> setUp) {
        return run(plan("register", faults, seed), setUp);
    }

    private static Run run(Scenario plan, Consumer<ToyStore> setUp) {
        Run run = runOnce(plan, setUp);
        for (int attempt = 0;
                plan.spec().cluster().isVirtual() && run.verdict() instanceof Verdict.Undecided;
                attempt++) {
            Optional<Extension> extension =
                    Extension.closing(
                            Sufficiency.of(run.record).orElseThrow().gaps(), run.stored, attempt);
            if (extension.isEmpty()) {
                break;
            }
            run = runOnce(extension.get().appendedTo(run.stored), setUp);
        }
        return run;
    }

    private static Run runOnce(Scenario plan, Consumer<ToyStore> setUp) {
        VirtualTime time = new VirtualTime();
        ToyStore store = new ToyStore(time, plan.spec().seed());
        setUp.accept(store);
        HistoryInMemory log = new HistoryInMemory();
        Runner runner = new Runner(plan, store, log, 0);
        time.runUntil(runner.start());
        time.runUntil(runner.run());
        return judge(log.history(), plan.checks(), runner.extendedPlan().orElse(plan));
    }

    /// Runs the faults while clients of the test send the operations, as `ordeal.chaos` does.
    private static Run runWithOwnClients(String faults, long seed, Consumer<ToyStore> setUp) {
        RunSpec spec = plan("register", faults, seed).spec();
        Scenario plan = ExternalPlans.draw(spec.target(), faults, spec.faults(), spec.time(), seed);
        VirtualTime time = new VirtualTime();
        ToyStore store = new ToyStore(time, seed);
        setUp.accept(store);
        History history = ToyClients.run(plan, store, time);
        return judge(history, List.of("linearizable register", "progress"), plan);
    }

    private static Run judge(History history, List<String> checks, Scenario plan) {
        Expectations expected =
                new Expectations(
                        plan.spec().faults().stream().map(Fault::kind).distinct().toList(),
                        10,
                        0,
                        plan.spec().cluster().healing().toNanos());
        RunRecord record = new RunRecord(history, List.of(), checks, expected);
        return new Run(new Judge().judge(record, Bounds.defaults()), record, plan);
    }

    private static void assertUndecided(Run run, String reason) {
        assertThat(run.verdict().label() + ": " + run.verdict().sentence())
                .as("seed %s", run.stored.spec().seed())
                .startsWith("undecided")
                .containsPattern(reason);
    }

    private static void assertValid(Run run) {
        assertThat(run.verdict())
                .as("seed %s", run.stored.spec().seed())
                .isInstanceOf(Verdict.Valid.class);
    }

    /// Without the bug, no lucky violation can stand in for the reason.
    @ParameterizedTest
    @EnumSource
    void aSpoiledTestIsUndecidedWithTheTrueReason(Sabotage sabotage) {
        for (long seed = 1; seed <= 2; seed++) {
            assertUndecided(run(FAULTS, seed, sabotage.spoil), sabotage.reason);
        }
    }

    @Test
    void noPairOfSabotagesMakesTheBugValid() {
        SplittableRandom random = new SplittableRandom(1);
        Sabotage[] all = Sabotage.values();
        for (int seed = 0; seed < Integer.getInteger("ordeal.pairs", 2 * all.length); seed++) {
            Sabotage first = all[seed / 2 % all.length];
            Sabotage second = all[random.nextInt(all.length)];
            Run run =
                    run(
                            FAULTS,
                            seed,
                            first.spoil
                                    .andThen(second.spoil)
                                    .andThen(store -> store.hasBug = true));
            if (run.judgement.violated().isEmpty()) {
                assertUndecided(
                        run,
                        first.reason
                                + "|"
                                + second.reason
                                + "|no node served|of the load succeeded");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aStoreThatOnlyFailsAfterARestartViolatesProgress(int restarts) {
        Consumer<ToyStore> breaks = store -> store.restartsUntilBroken = restarts;
        for (long seed = 1; seed <= 2; seed++) {
            for (Run run :
                    List.of(
                            run("kill:one", seed, breaks),
                            runWithOwnClients("kill:one", seed, breaks))) {
                assertThat(run.judgement.violated())
                        .as(run.verdict().sentence())
                        .extracting(Finding::check)
                        .containsExactly("progress");
            }
        }
    }

    @Test
    void ownClientsGetTheSameRuleButNoTickForAnyMistake() {
        for (long seed = 1; seed <= 10; seed++) {
            Run run = runWithOwnClients(FAULTS, seed, store -> {});
            assertValid(run);
            assertThat(run.judgement.mistakes())
                    .isNotEmpty()
                    .allMatch(TestedMistake::isLeftOut, "has a dash");
            assertValid(runWithOwnClients(FAULTS, seed, store -> store.followersRefuse = true));
            assertValid(
                    runWithOwnClients(FAULTS, seed, store -> store.failoverNanos = 20 * SECOND));
            assertThat(runWithOwnClients(FAULTS, seed, store -> store.hasBug = true).verdict())
                    .isInstanceOf(Verdict.Violated.class);
        }
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_ANY,
            names = {"(READS|WRITES)_HANG", "MOST.*", "FAULTS_DO_NOTHING", "LINKS_ARE_BYPASSED"})
    void aSpoiledTestWithOwnClientsIsUndecided(Sabotage sabotage) {
        for (long seed = 1; seed <= 2; seed++) {
            assertUndecided(runWithOwnClients(FAULTS, seed, sabotage.spoil), sabotage.reason);
        }
    }

    static List<String> kinds() {
        return Stream.concat(
                        Faults.kinds().stream(),
                        Stream.of("network:late", "network:lossy", "network:reorder"))
                .toList();
    }

    /// A new kind of fault gets its row by being in the list. A variant that is injected in a way of its own is named above.
    @ParameterizedTest
    @MethodSource("kinds")
    void eachKindOfFaultHasToBeFeltAndObserved(String kind) {
        for (long seed = 1; seed <= 2; seed++) {
            assertThat(run(kind, seed, store -> store.hasBug = true).verdict())
                    .isInstanceOf(Verdict.Violated.class);
            assertValid(run(kind, seed, store -> {}));
            for (Sabotage sabotage : List.of(Sabotage.FAULTS_DO_NOTHING, Sabotage.ONE_NODE_HANGS)) {
                assertUndecided(run(kind, seed, sabotage.spoil), sabotage.reason);
            }
        }
    }

    /// A search counts such a try as valid, so the reason must not cover up another one.
    @Test
    void aKindThatNeverSucceedsIsTheReasonOnlyIfNothingElseIsMissing() {
        Scenario usual = plan("register", "none", 1);
        Scenario oneCas =
                usual.withArrivals(
                        Stream.concat(
                                        usual.plan().arrivals().stream()
                                                .filter(SabotageTest::isCas)
                                                .limit(1),
                                        usual.plan().arrivals().stream()
                                                .filter(arrival -> !isCas(arrival)))
                                .sorted(Comparator.comparingLong(Arrival::atNanos))
                                .toList());
        Predicate<Run> lacksOnlyKind =
                run ->
                        run.judgement
                                .findings()
                                .getFirst()
                                .isUndecidedBecause(UndecidedReason.KIND_NEVER_SUCCEEDED);

        assertThat(run(oneCas, Sabotage.CAS_HANGS.spoil)).matches(lacksOnlyKind);
        assertThat(run(usual, Sabotage.CAS_HANGS.spoil)).matches(lacksOnlyKind.negate());
        for (Sabotage sabotage : List.of(Sabotage.FINAL_READS_HANG, Sabotage.ONE_NODE_HANGS)) {
            Run run = run(oneCas, sabotage.spoil.andThen(Sabotage.CAS_HANGS.spoil));
            assertUndecided(run, "cas");
            assertThat(run).as("%s", sabotage).matches(lacksOnlyKind.negate());
        }
    }

    private static boolean isCas(Arrival arrival) {
        return arrival.operation().f().equals("cas");
    }

    @Test
    void theVerdictGivesTheReasonOfMostStrikes() {
        for (long seed = 1; seed <= 2; seed++) {
            assertUndecided(
                    run(
                            "partition",
                            seed,
                            Sabotage.LINKS_ARE_BYPASSED.spoil.andThen(store -> store.duds = 1)),
                    Sabotage.LINKS_ARE_BYPASSED.reason);
        }
    }

    /// Runs partitions and their probes while isolated nodes keep serving. Only the first `partitionsWithTraffic` of them meet traffic.
    private static Run runWithServingVictims(long seed, int partitionsWithTraffic) {
        return run(
                new ProbePlanner(plan("register", "partition", seed))
                        .addProbes(FaultPace.USUAL, /* hasFixedKeys= */ false),
                store -> {
                    store.bypassesLinks = true;
                    store.partitionsWithTraffic = partitionsWithTraffic;
                });
    }

    /// A Raft store may learn other addresses of its members from its log, for example.
    @Test
    void bypassingTheLinksLaterIsNotExcusedAsAFailoverOfClients() {
        for (long seed = 1; seed <= 2; seed++) {
            Run withFailover = runWithServingVictims(seed, Integer.MAX_VALUE);
            assertValid(withFailover);
            assertThat(withFailover.judgement.mistakes())
                    .extracting(TestedMistake::unmet)
                    .contains(Premise.CLIENTS_STAY);

            assertUndecided(
                    runWithServingVictims(seed, 1),
                    "not tested whether .*bypass the proxies: use --cluster netns");
        }
    }

    @Test
    void lateMessagesNeedTrafficOnTheirLinks() {
        assertUndecided(
                run("network:late", 2, Sabotage.LINKS_ARE_BYPASSED.spoil),
                Sabotage.LINKS_ARE_BYPASSED.reason);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_ANY,
            names = {".*NODE_HANGS?", "READS_HANG", "WRITES_HANG", "MOST.*", "WRONG_PORT"})
    void spoiledClientsAreNoticedWithoutFaults(Sabotage sabotage) {
        assertUndecided(run("none", 1, sabotage.spoil), sabotage.reason);
    }

    @Test
    void aStoreThatHangsHalfwayWithoutAFaultIsUndecided() {
        assertUndecided(
                run(
                        "none",
                        1,
                        store ->
                                hanging(request -> store.scheduler().nanos() > 3 * SECOND)
                                        .accept(store)),
                "was answered during");
    }

    /// The start uses up the demands of a shrunk plan.
    @Test
    void aPlanWithFewDemandsStillTestsProgress() {
        Scenario usual = plan("register", "kill:one", 2);
        Scenario plan = usual.withDemands(usual.plan().demands().subList(0, 2));

        assertValid(runOnce(plan, store -> store.failoverNanos = 20 * SECOND));
        assertThat(runOnce(plan, store -> store.restartsUntilBroken = 1).judgement.violated())
                .extracting(Finding::check)
                .containsExactly("progress");
    }

    @Test
    void aPlanWithoutFinalReadsIsUndecided() {
        Scenario plan = plan("register", "kill", 2);
        assertUndecided(
                runOnce(Goals.requesting("kill", plan.withFinalReads(List.of())), store -> {}),
                "no final reads");
    }

    @Test
    void oddButCorrectStoresAreValid() {
        for (long seed = 1; seed <= 10; seed++) {
            assertValid(run(FAULTS, seed, store -> store.followersRefuse = true));
            assertValid(run(plan("ids", FAULTS, seed), store -> {}));
            assertValid(run(FAULTS, seed, hanging(request -> request.chance() < 0.05)));
            assertValid(run(FAULTS, seed, store -> store.failoverNanos = 30 * SECOND));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void addedStrikesAreInTheStoredPlanAndAReplayAddsNone(long seed) {
        Scenario plan = plan("register", "pause:one", seed);
        Run run = run(plan, store -> store.duds = plan.strikes().size() + 1);

        assertValid(run);
        assertThat(run.stored.strikes()).hasSize(plan.strikes().size() + 2);
        Scenario stored = PlanJson.read(PlanJson.write(run.stored));
        Run replay = runOnce(stored, Sabotage.FAULTS_DO_NOTHING.spoil);
        assertThat(FaultCounts.of(replay.history()).planned()).isEqualTo(stored.strikes().size());
        assertUndecided(replay, "pause:one was requested");
    }

    @Test
    void aStrikeRecordsItsRoleItsSizeAndWhoAnswered() {
        Reach.JudgedStrike judged =
                Reach.of(run("clock:leader-freeze", 1, store -> {}).history())
                        .orElseThrow()
                        .strikes()
                        .getFirst();
        StrikeRecord strike = judged.strike();

        assertThat(strike.leader()).isEqualTo("n1");
        assertThat(strike.hitLeader()).isTrue();
        assertThat(Objects.requireNonNull(strike.impact().clock()).offsetNanos())
                .isCloseTo(strike.inForceNanos() - strike.endedNanos(), within(10L));
        assertThat(judged.answeredDuring()).containsExactly("n2", "n3");
        assertThat(judged.answeredAfter()).containsExactly("n1", "n2", "n3");
    }

    /// A stored plan keeps its operations and faults, but not the rule of its release.
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_ANY,
            names = {".*NODE_HANGS?", ".*S_HANGS?", "MOST.*", "WRONG_PORT", "FAULTS_DO_NOTHING"})
    void aPlanOfVersionEightIsJudgedByTodaysRule(Sabotage sabotage) {
        Scenario plan = plan("register", "partition", 2);
        String text = PlanJson.write(plan.withStrikes(plan.strikes()));
        Scenario old = PlanJson.read(text.replace("\"version\": 12", "\"version\": 8"));

        assertValid(runOnce(old, store -> {}));
        assertUndecided(runOnce(old, sabotage.spoil), sabotage.reason + "|never took effect");
    }

    @ParameterizedTest
    @EnumSource
    void theLastLineOfAnUndecidedRunHasAtMost200Characters(Sabotage sabotage) {
        assertThat("UNDECIDED: " + run(FAULTS, 2, sabotage.spoil).verdict().sentence())
                .hasSizeLessThanOrEqualTo(200);
    }
}
