package dev.ordeal.search.guided;

import static dev.ordeal.search.strategy.Window.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.search.Specs;
import dev.ordeal.search.coverage.Activity;
import dev.ordeal.search.coverage.ActivityStep;
import dev.ordeal.search.coverage.RoundResults;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.EarlierSearches;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.experiment.ListedExperiment.State;
import dev.ordeal.search.experiment.Share;
import dev.ordeal.search.planning.Measurements;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.TestMeasurements;
import dev.ordeal.search.store.StorePlanner;
import dev.ordeal.search.store.TryKind;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("landing")
final class FirstPassTest {
    private static final String NEVER_COMES = "unlink rare";
    private static final long CALLS_OF_DRAWN_TRY = 10_000;

    /// A search of etcd whose tries are not run. Each activity has the steps `write wal` and [#NEVER_COMES].
    private static final class PlannedSearch {
        final GuidedPlans plans;
        final List<Scenario> ofPass = new ArrayList<>();
        long callsOfRound = 2_000;
        long ownCalls;
        long otherCalls;

        /// A round begins too late unless it has a longer pause than this before its first strike.
        long recoveryNanos;

        /// The purpose of the round that violates its try with a known bug; empty if there is none.
        String showsKnownBug = "";

        /// The activities whose surveys show steps.
        Set<Activity> withSteps = EnumSet.allOf(Activity.class);

        PlannedSearch(Space space) {
            plans = new GuidedPlans(space);
        }

        /// Only the plans of the first pass are made, because the others take time.
        PlannedSearch run(int tries) {
            while (plans.tries() < tries) {
                int index = plans.tries();
                Measurements measured = TestMeasurements.NONE;
                long calls = CALLS_OF_DRAWN_TRY;
                ExitCode result = ExitCode.VALID;
                if (isOfFirstPass(plans, index)) {
                    ofPass.add(plans.plan(index));
                    measured = TestMeasurements.withRounds(answer(ofPass.getLast()));
                    calls = callsOfRound * ofPass.getLast().laterRounds().size();
                    ownCalls += calls;
                    if (listPurposes(ofPass.getLast()).anyMatch(showsKnownBug::equals)) {
                        result = ExitCode.VIOLATED;
                        plans.planner.noteKnownBug(index);
                    }
                } else {
                    otherCalls += calls;
                }
                Observation seen = new Observation(result, "", "", 1, SECOND, Map.of(), measured);
                plans.learn(plans.delta(seen), calls);
            }
            return this;
        }

        private RoundResults answer(Scenario plan) {
            List<String> late =
                    plan.laterRounds().stream()
                            .skip(1)
                            .filter(round ->
                                    plan.strikes().stream()
                                            .map(strike -> strike.atNanos() - round.atNanos())
                                            .anyMatch(nanos -> nanos >= 0 && nanos < recoveryNanos))
                            .map(Timing.Round::purpose)
                            .toList();
            List<String> inTime = listPurposes(plan).filter(it -> !late.contains(it)).toList();
            return new RoundResults(
                    inTime.stream().filter(purpose -> !purpose.contains(NEVER_COMES)).toList(),
                    late,
                    withSteps.stream()
                            .filter(activity -> inTime.contains(activity.surveyPurpose()))
                            .flatMap(activity ->
                                    Stream.of("write wal", NEVER_COMES)
                                            .map(event -> new ActivityStep(activity, event, 1)))
                            .toList());
        }

        Account account() {
            return plans.experiments.account();
        }

        List<String> listIds(State state) {
            return account().experiments().stream()
                    .filter(experiment -> experiment.state() == state)
                    .map(ListedExperiment::id)
                    .toList();
        }

        List<String> listRounds() {
            return ofPass.stream().flatMap(FirstPassTest::listPurposes).toList();
        }
    }

    private static Stream<String> listPurposes(Scenario plan) {
        return plan.laterRounds().stream().map(Timing.Round::purpose);
    }

    private static boolean isOfFirstPass(GuidedPlans plans, int index) {
        return ((StorePlanner) plans.planner).kindOf(index) instanceof TryKind.Experiments;
    }

    private static Space newSpace() {
        return Specs.toSearchSpace(Specs.ofRegisters("etcd", 3));
    }

    @Test
    void everyFaultAndEveryStepGetsItsTurnAndTheOwnFaultsComeFirst() {
        Space space = newSpace();
        PlannedSearch search = new PlannedSearch(space).run(250);

        assertThat(listPurposes(search.ofPass.getFirst()))
                .isNotEmpty()
                .allMatch(purpose -> purpose.startsWith("the fault chore "));
        assertThat(search.ofPass.getFirst().exam()).isPresent();
        List<String> passed = search.listIds(State.PASSED);
        space.faults(3).forEach(fault -> assertThat(passed).contains("the fault " + fault.text()));
        for (Activity activity : Activity.values()) {
            String step = "\"write wal\" of " + activity.words();
            assertThat(passed).contains("a crash after " + step, "a failure of " + step);
        }
        assertThat(search.listIds(State.NOT_COMPARABLE))
                .hasSize(2 * Activity.values().length)
                .allMatch(id -> id.contains(NEVER_COMES));
        assertThat(search.listIds(State.PENDING)).isEmpty();
        assertThat(search.account().unlisted()).isEmpty();
        assertThat(search.ofPass.subList(0, 4))
                .allMatch(plan -> PlanJson.read(PlanJson.write(plan)).equals(plan));
    }

    @Test
    void itTakesAtMostAThirdOfTheWorkAlsoIfItsTriesAreExpensive() {
        PlannedSearch search = new PlannedSearch(newSpace());
        search.callsOfRound = 6_000;

        search.run(25);
        assertThat(search.ownCalls).isBetween(search.otherCalls / 10, search.otherCalls / 2);
        search.run(57);
        assertThat(search.ownCalls).isBetween(search.otherCalls / 10, search.otherCalls / 2);
    }

    @Test
    void theExperimentsBesideAKnownBugAreRepeatedWithoutIt() {
        PlannedSearch search = new PlannedSearch(newSpace());
        search.showsKnownBug = "the fault pause one";
        search.withSteps.clear();
        search.callsOfRound = 200;

        search.run(80);

        assertThat(search.listIds(State.VIOLATED)).containsExactly(search.showsKnownBug);
        assertThat(search.listIds(State.PENDING)).isEmpty();
        assertThat(search.listIds(State.NOT_COMPARABLE)).isEmpty();
    }

    @Test
    void theNextNightGoesOnWithWhatIsLeft() {
        PlannedSearch first = new PlannedSearch(newSpace()).run(9);
        EarlierSearches earlier = EarlierSearches.NONE.then(first.account());

        PlannedSearch next =
                new PlannedSearch(newSpace().withShare(new Share(0, 1, earlier))).run(25);

        assertThat(first.listIds(State.PASSED)).isNotEmpty();
        assertThat(next.listRounds())
                .doesNotContainAnyElementsOf(first.listIds(State.PASSED))
                .containsAnyElementsOf(first.listIds(State.PENDING));
        assertThat(next.listIds(State.PASSED)).containsAll(first.listIds(State.PASSED));
    }

    @Test
    void shardsDivideTheExperiments() {
        List<String> ids = new ArrayList<>();
        for (int shard = 0; shard < 2; shard++) {
            Space space = newSpace().withShare(new Share(shard, 2, EarlierSearches.NONE));
            new PlannedSearch(space)
                    .run(57)
                    .account()
                    .experiments()
                    .forEach(it -> ids.add(it.id()));
        }

        assertThat(ids)
                .containsExactlyInAnyOrderElementsOf(
                        new PlannedSearch(newSpace())
                                .run(57).account().experiments().stream()
                                        .map(ListedExperiment::id)
                                        .toList());
    }

    @Test
    void aClusterThatRecoversSlowlyGetsLongerPauses() {
        PlannedSearch search = new PlannedSearch(newSpace());
        search.recoveryNanos = 4 * SECOND;

        search.run(250);

        assertThat(search.listIds(State.PENDING)).isEmpty();
        assertThat(search.listIds(State.NOT_COMPARABLE)).allMatch(id -> id.contains(NEVER_COMES));
    }

    @Test
    void theSummaryNamesAnActivityWhoseSurveyShowsNoSteps() {
        PlannedSearch search = new PlannedSearch(newSpace());
        search.withSteps.remove(Activity.TRUNCATION);

        search.run(60);

        assertThat(search.account().remarksOn(Account.Topic.LEFT_OUT))
                .containsExactly(
                        "faults during a log truncation, because no run has shown its system calls");
    }

    @Test
    void theExperimentsOfAViolatedTryThatCameOutOfOrderCountWhenTheSearchEnds() {
        PlannedSearch search = new PlannedSearch(newSpace());
        GuidedPlans plans = search.plans;
        while (!isOfFirstPass(plans, plans.tries())) {
            search.run(plans.tries() + 1);
        }
        RoundResults rounds = search.answer(plans.plan(plans.tries()));
        Observation seen =
                new Observation(
                        ExitCode.VIOLATED,
                        "lost",
                        "lost",
                        1,
                        0,
                        Map.of(),
                        TestMeasurements.withRounds(rounds));
        plans.learn(
                new Journal.Line(
                        plans.delta(seen),
                        List.of(
                                new Discovery(
                                        1,
                                        "",
                                        "",
                                        "runs/new-bug",
                                        0,
                                        false,
                                        null,
                                        null,
                                        false,
                                        "")),
                        plans.tries(),
                        SyscallCounter.Counts.NONE,
                        List.of(),
                        List.of(),
                        false));
        assertThat(search.listIds(State.VIOLATED)).isEmpty();

        plans.countUnlearnedViolations();

        assertThat(search.listIds(State.VIOLATED)).isNotEmpty().isSubsetOf(rounds.struck());
    }

    @Test
    void aGivenTimeIsKeptAndTheSummarySaysWhatItLeavesOut() {
        RunSpec spec = newSpace().base().withTime(Duration.ofSeconds(5));
        Space space = new Space(spec, RunRules.DEFAULT, Set.of(Space.Part.TIME), null, null, null);

        PlannedSearch search = new PlannedSearch(space).run(9);

        assertThat(search.ofPass)
                .isNotEmpty()
                .allMatch(plan -> plan.spec().time().equals(spec.time()));
        assertThat(search.account().remarksOn(Account.Topic.LEFT_OUT))
                .containsExactly("the fault scenarios that need a longer --time");
    }
}
