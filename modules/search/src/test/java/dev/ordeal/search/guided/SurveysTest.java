package dev.ordeal.search.guided;

import static dev.ordeal.search.strategy.Window.MILLI;
import static dev.ordeal.search.strategy.Window.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.cluster.Timing.IdleSlack.Period;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.results.site.SearchPage;
import dev.ordeal.search.Specs;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.coverage.Corpus;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.coverage.HeaderMask;
import dev.ordeal.search.experiment.EarlierSearches;
import dev.ordeal.search.planning.HarmlessCause;
import dev.ordeal.search.planning.Measurements;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.SurveyFacts;
import dev.ordeal.search.planning.TestMeasurements;
import dev.ordeal.search.store.StorePlanner;
import dev.ordeal.search.store.TryKind;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.virtual.world.ThreadProfile;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.ProgramFingerprints;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("landing")
final class SurveysTest {
    private static final ThreadProfile.Calls FEW_CALLS =
            new ThreadProfile.Calls(5_000, 2_000, "thread 1 of etcd", 4_000);
    private static final ThreadProfile.Calls POLLING =
            new ThreadProfile.Calls(200_000, 180_000, "\"Dispatcher\"", 80_000);

    private static Space space(int nodes) {
        RunSpec calm = Specs.ofRegisters("etcd", nodes);
        return new Space(
                calm.with(Tolerance.faults(calm)), RunRules.DEFAULT, Set.of(), null, null, null);
    }

    /// A valid try with a failover of one second.
    private static Observation observe(ThreadProfile.Calls calls, int leaderChanges) {
        SurveyFacts facts =
                new SurveyFacts(
                        List.of(2 * SECOND), leaderChanges, 0, true, calls, 10, HeaderMask.NONE);
        Measurements measured = TestMeasurements.withSurvey(facts);
        return new Observation(
                ExitCode.VALID,
                "",
                "",
                1,
                SECOND,
                Map.of(Feature.Kind.EVENT.of("fsync wal"), 5L),
                measured);
    }

    private static TryResult failBy(Outcome.@Nullable Cause cause) {
        return failBy(cause, null);
    }

    private static TryResult failBy(Outcome.@Nullable Cause cause, @Nullable String refusal) {
        return new TryResult(
                new Observation(
                        ExitCode.FAILED,
                        "failed",
                        "it failed",
                        1,
                        0,
                        Map.of(),
                        TestMeasurements.NONE),
                List.of(),
                "",
                Map.of(),
                Map.of(),
                List.of(),
                List.of(),
                Map.of(),
                List.of(),
                refusal,
                cause,
                List.of(),
                List.of(),
                SearchPage.Tested.NONE,
                SyscallCounter.Counts.NONE);
    }

    private static List<Scenario> run(
            GuidedPlans search, int tries, Function<Scenario, Observation> result) {
        List<Scenario> plans = new ArrayList<>();
        while (plans.size() < tries) {
            plans.add(search.plan(search.tries()));
            search.learn(search.delta(result.apply(plans.getLast())), /* syscalls= */ 0);
        }
        return plans;
    }

    private static List<Integer> listSurveys(GuidedPlans search) {
        return IntStream.range(0, search.tries()).filter(search.planner::isSurvey).boxed().toList();
    }

    private static Optional<Timing.IdleSlack> findSlackOfLoad(Scenario plan) {
        return Optional.ofNullable(Objects.requireNonNull(plan.timing()).idleSlack())
                .filter(slack -> slack.during() != Period.SLOW_HEALING);
    }

    @Test
    void anotherNumberOfNodesIsSurveyedLateAndBeforeItsFirstTry() {
        GuidedPlans search = new GuidedPlans(space(5));
        List<Scenario> plans = run(search, 70, plan -> observe(FEW_CALLS, 0));

        assertThat(plans.getFirst().endsFaultsAtFailover()).isTrue();
        // The fourth node is for a learner.
        assertThat(plans.subList(0, 9)).extracting(plan -> plan.spec().nodes()).containsOnly(3, 4);
        // A trial of keys has the system's usual number of nodes, which needs no survey.
        List<Integer> sizes =
                IntStream.range(0, plans.size())
                        .mapToObj(i ->
                                search.planner.testsDataSize(i) ? 3 : plans.get(i).spec().nodes())
                        .toList();
        assertThat(sizes).contains(1, 5);
        assertThat(listSurveys(search))
                .isEqualTo(sizes.stream().distinct().map(sizes::indexOf).toList());
        assertThat(plans).allMatch(plan -> findSlackOfLoad(plan).isEmpty());
        assertThat(search.bounds().busiestThread()).isEmpty();
    }

    @Test
    void theFirstReactiveTryHasASpareNodeWhichIsALearnerThroughoutItsFirstRound() {
        GuidedPlans search = new GuidedPlans(space(5));
        StorePlanner planner = (StorePlanner) search.planner;

        List<Scenario> plans = run(search, 8, plan -> observe(FEW_CALLS, 0));

        Scenario first =
                IntStream.range(0, plans.size())
                        .filter(index -> planner.kindOf(index) instanceof TryKind.Reactive)
                        .mapToObj(plans::get)
                        .findFirst()
                        .orElseThrow();
        assertThat(first.spec().nodes()).isEqualTo(4);
        assertThat(first.strikes())
                .anyMatch(strike ->
                        strike.fault().equals(Membership.DEMOTION)
                                && strike.atNanos() == 0
                                && strike.endNanos() == first.laterRounds().getFirst().atNanos());
    }

    @Test
    void aProbedTryFollowsTheSurveyAndComesAgainWhileAMistakeIsUntested() {
        GuidedPlans search = new GuidedPlans(space(3));

        List<Scenario> plans = run(search, 20, plan -> observe(FEW_CALLS, 0));

        assertThat(plans.get(1).rules().probes().heldStrikes())
                .hasSameSizeAs(plans.get(1).strikes());
        assertThat(PlanJson.read(PlanJson.write(plans.get(1)))).isEqualTo(plans.get(1));
        assertThat(plans)
                .filteredOn(plan -> plan.rules().probes().sendsProbes())
                .hasSizeGreaterThan(1);
        assertThat(Reach.of(space(3), search).expected())
                .containsEntry(
                        "an opportunity to show that " + Mistake.UNWRITTEN_WRITE.words(), false);
    }

    @Test
    void oneProbedTryIsEnoughIfItHasTestedEachMistake() {
        GuidedPlans search = new GuidedPlans(space(3));
        Measurements tested =
                TestMeasurements.withCounted(
                        Stream.of(Mistake.values()).map(Mistake::id).toArray(String[]::new));
        run(search, 1, plan -> observe(FEW_CALLS, 0));

        List<Scenario> plans = run(search, 20, plan -> observe(FEW_CALLS, 0).measuring(tested));

        assertThat(plans).filteredOn(plan -> plan.rules().probes().sendsProbes()).hasSize(1);
        assertThat(Reach.of(space(3), search).expected()).isNotEmpty().doesNotContainValue(false);
    }

    @Test
    void aNumberOfNodesThatDoesNotStartIsNeverDrawnAgain() {
        GuidedPlans search = new GuidedPlans(space(5));
        Observation valid = observe(FEW_CALLS, 0);
        List<Scenario> plans =
                run(
                        search,
                        60,
                        plan ->
                                plan.spec().nodes() == 5
                                        ? valid
                                        : valid.excused(HarmlessCause.UNSUPPORTED_SIZE));

        assertThat(search.cannotGoOnAfter(0, failBy(Outcome.Cause.NOT_STARTED))).isFalse();
        assertThat(search.cannotGoOnAfter(0, failBy(null))).isTrue();
        assertThat(search.cannotGoOnAfter(1, failBy(Outcome.Cause.NOT_STARTED))).isTrue();
        assertThat(plans.get(1).endsFaultsAtFailover()).isTrue();
        assertThat(plans.stream().map(plan -> plan.spec().nodes()).filter(nodes -> nodes != 5))
                .doesNotHaveDuplicates();
    }

    @Test
    void aRefusedTrialOfASizeIsNeitherAFindingNorADoubt() {
        GuidedPlans search = new GuidedPlans(space(3));
        while (!search.planner.testsDataSize(search.tries())) {
            run(search, 1, plan -> observe(FEW_CALLS, 0));
        }
        TryResult refused = failBy(null, "HTTP 413");
        Observation excused = refused.rulingOutItsDataSize().observation();
        SearchCounts counts = new SearchCounts();
        counts.add(
                new Journal.Line(
                        search.delta(excused),
                        List.of(),
                        null,
                        SyscallCounter.Counts.NONE,
                        List.of(),
                        List.of(),
                        /* isPlanUnknown= */ false),
                Path.of("plan.json"));

        assertThat(search.learnWithoutTriage(refused)).isEqualTo(ExitCode.UNDECIDED);
        assertThat(
                        counts.summary(Reach.of(space(3), search), search.bounds(), Set.of(), false)
                                .whyIncomplete())
                .isEmpty();
    }

    @Test
    void aQuietSurveyThatOnlyLacksAnswersInItsSilenceAllowsSlack() {
        GuidedPlans search = new GuidedPlans(space(3));
        run(search, 1, plan -> observe(POLLING, 0));
        run(search, 1, plan -> observe(POLLING, 0).excused(HarmlessCause.TOO_HARSH));

        assertThat(findSlackOfLoad(search.plan(search.tries()))).isPresent();
    }

    @Test
    void theFaultsOfAViolatedTryWereTriedAlsoIfItWasCutShort() {
        GuidedPlans search = new GuidedPlans(space(3));
        run(search, 1, plan -> observe(FEW_CALLS, 0));
        Measurements measured = TestMeasurements.withCounted("power one");
        Observation violated =
                new Observation(ExitCode.VIOLATED, "lost", "lost", 1, 0, Map.of(), measured);

        search.learn(
                new Journal.Line(
                        search.delta(violated),
                        List.of(),
                        1,
                        SyscallCounter.Counts.NONE,
                        List.of(),
                        List.of(),
                        /* isPlanUnknown= */ false));

        assertThat(Reach.of(space(3), search).faults())
                .containsEntry("power", true)
                .containsEntry("partition", false);
    }

    @Test
    void mostTriesOfAPollingStoreHaveSlackAndSomeHaveExactTimers() {
        GuidedPlans search = new GuidedPlans(space(3));
        List<Scenario> plans = run(search, 30, plan -> observe(POLLING, 0));

        assertThat(findSlackOfLoad(plans.getFirst())).isEmpty();
        assertThat(plans.get(1).strikes()).isEmpty();
        List<Timing.IdleSlack> slacks =
                plans.stream().skip(2).flatMap(plan -> findSlackOfLoad(plan).stream()).toList();
        assertThat(slacks).hasSizeBetween(20, 27).allMatch(slack -> slack.nanos() <= 40 * MILLI);
        assertThat(PlanJson.read(PlanJson.write(plans.get(2)))).isEqualTo(plans.get(2));
        assertThat(search.bounds().busiestThread())
                .isEqualTo(
                        "Busiest thread: \"Dispatcher\", with 40 % of 20,000 system calls in a virtual second. Threads that wake with nothing to do make 90 %, so most tries let them sleep up to 40 ms longer");
    }

    @Test
    void aStoreThatLosesItsLeaderWithSlackKeepsExactTimers() {
        GuidedPlans search = new GuidedPlans(space(3));
        List<Scenario> plans = run(search, 30, plan -> observe(POLLING, 1));

        assertThat(plans.subList(2, 30)).allMatch(plan -> findSlackOfLoad(plan).isEmpty());
        assertThat(search.bounds().busiestThread()).contains("their timers stay exact");
    }

    @Test
    void aLaterSearchKeepsTheSurveysOnlyIfItKnowsThatTheProgramsAreUnchanged(@TempDir Path folder) {
        GuidedPlans first = new GuidedPlans(space(3));
        run(first, 3, plan -> observe(POLLING, 0));
        Path file = folder.resolve("corpus.json.gz");
        CorpusFile.write(
                file,
                new Corpus(),
                EarlierSearches.NONE,
                ProgramFingerprints.NONE,
                first.planner.listReusableSurveys(),
                space(3));
        CorpusFile stored = CorpusFile.find(file).orElseThrow();
        GuidedPlans later = new GuidedPlans(space(3), stored.surveys());
        List<Scenario> plans = run(later, 8, plan -> observe(POLLING, 0));

        assertThat(stored.listKeptSurveys(space(3).base())).isEmpty();
        assertThat(listSurveys(later)).isEmpty();
        assertThat(findSlackOfLoad(plans.getFirst())).isPresent();
        assertThat(later.planner.failoverNanos()).isEqualTo(SECOND);
    }
}
