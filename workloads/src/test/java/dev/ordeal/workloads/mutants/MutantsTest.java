package dev.ordeal.workloads.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Premise;
import dev.ordeal.checker.reach.TestedMistake;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.ProbePlan;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the probes and the rule for VALID with short runs. [AllMutantsTest] has the long ones.
@Tag("landing")
final class MutantsTest {
    private static final String ALL_FAULTS = "partition,kill,pause,power";

    static List<String> workloads() {
        return Workload.all().stream().map(Workload::name).toList();
    }

    private static MutantRun shortRun(Mutant mutant, String workload, String faults) {
        return new MutantRun(mutant, workload, faults, Setting.TWO_SECONDS, 1);
    }

    /// This keeps a workload from being added without mutants.
    @ParameterizedTest
    @MethodSource("workloads")
    void eachMistakeOfAWorkloadHasAMutantAndAnOpportunity(String workload) {
        Judgement judgement = shortRun(Mutant.NONE, workload, ALL_FAULTS).run();

        assertThat(judgement.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(judgement.mistakes())
                .isNotEmpty()
                .allMatch(tested -> tested.opportunities() > 0);
        assertThat(
                        Stream.of(Mutant.values())
                                .filter(mutant -> mutant.workloads().contains(workload))
                                .map(mutant -> mutant.mistake))
                .containsAll(judgement.mistakes().stream().map(TestedMistake::mistake).toList());
    }

    @ParameterizedTest
    @EnumSource
    void theProbesAloneFindAMutantOfEachMistake(Mistake mistake) {
        Mutant mutant =
                Stream.of(Mutant.values())
                        .filter(each -> each.mistake == mistake)
                        .findFirst()
                        .orElseThrow();

        Judgement judgement =
                shortRun(mutant, mutant.workloads().getFirst(), mutant.faults)
                        .run(plan -> plan.withArrivals(List.of()));

        assertThat(judgement.violated()).isNotEmpty();
    }

    @Test
    void aFaultAtTheLeaderOutlastsASlowElection() {
        Judgement judgement =
                new MutantRun(
                                Mutant.LEADER_READS_LOCALLY,
                                "register",
                                "partition:leader",
                                Setting.SLOW_ELECTIONS,
                                1)
                        .run();

        assertThat(judgement.violated()).isNotEmpty();
    }

    @Test
    void aPaceThatIsTooShortForAnElectionIsNamed() {
        FaultPace pace = FaultPace.of(Duration.ofSeconds(1), Duration.ofSeconds(1));

        Judgement judgement =
                new MutantRun(
                                Mutant.LEADER_READS_LOCALLY,
                                "register",
                                "partition:leader",
                                Setting.SLOW_ELECTIONS,
                                1)
                        .run(plan ->
                                new ProbePlanner(plan).addProbes(pace, /* hasFixedKeys= */ false));

        assertThat(judgement.verdict()).isInstanceOf(Verdict.Undecided.class);
        assertThat(judgement.verdict().sentence()).contains("--pace").hasSizeLessThan(190);
    }

    @Test
    void nodesThatOnlyProbesCallAreNotTakenForSilent() {
        MutantRun run = new MutantRun(Mutant.NONE, "append", "partition", Setting.ONE_CLIENT, 170);

        assertThat(run.run().verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aLockThatNeverRefusesIsUndecided() {
        Judgement judgement = shortRun(Mutant.ACQUIRE_STEALS, "lock", "none").run();

        assertThat(judgement.verdict()).isInstanceOf(Verdict.Undecided.class);
        assertThat(judgement.mistakes()).allMatch(TestedMistake::isLacking);
    }

    @Test
    void aPlanWithoutProbesNeedsNoOpportunityAndSaysSo() {
        Judgement judgement =
                shortRun(Mutant.NONE, "register", "kill")
                        .run(plan -> plan.withRules(plan.rules().with(ProbePlan.NONE)));

        assertThat(judgement.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(judgement.mistakes())
                .noneMatch(TestedMistake::isRequired)
                .anyMatch(tested -> tested.isLeftOut() && tested.unmet() == Premise.HAS_PROBES);
    }

    @Test
    void aStoredPlanRepeatsItsProbes() {
        Scenario plan = shortRun(Mutant.NONE, "register", ALL_FAULTS).plan();

        assertThat(MutantRun.record(PlanJson.read(PlanJson.write(plan))).history().operations())
                .isEqualTo(MutantRun.record(plan).history().operations());
    }
}
