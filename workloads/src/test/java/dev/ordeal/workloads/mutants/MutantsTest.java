package dev.ordeal.workloads.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.data.Durability;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Premise;
import dev.ordeal.checker.reach.TestedMistake;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.Judging;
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
import org.junit.jupiter.params.provider.CsvSource;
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
    void aLockThatNeverRefusesBreaksItsLeaseAndIsUndecidedWithoutOne() {
        Scenario plan = shortRun(Mutant.ACQUIRE_STEALS, "lock", "none").plan();
        RunRecord stated = MutantRun.record(plan);
        RunRecord unstated =
                new RunRecord(
                        stated.history(),
                        List.of(),
                        plan.spec().workload().checks(),
                        stated.expectations());

        assertThat(new Judge().judge(stated, Bounds.defaults()).verdict().sentence())
                .startsWith("second grant");
        Judgement judgement = new Judge().judge(unstated, Bounds.defaults());
        assertThat(judgement.verdict()).isInstanceOf(Verdict.Undecided.class);
        assertThat(judgement.mistakes()).allMatch(TestedMistake::isLacking);
    }

    @Test
    void aLeaseMayEndEarlyAfterAClockFault() {
        MutantRun run =
                new MutantRun(Mutant.NONE, "lock", ALL_FAULTS + ",clock", Setting.TWO_SECONDS, 39);

        assertThat(run.run().verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @ParameterizedTest
    @CsvSource({
        "list-append, NONE, 'partition,kill,pause,power'",
        "rw-register, NONE, 'partition,kill,pause,power'",
        "bank, NONE, 'partition,kill,pause,power'",
        "list-append, FOLLOWER_READS_LOCALLY, partition",
        "list-append, NEVER_SYNCS, power",
        "rw-register, NEVER_SYNCS, power",
        "list-append, LEADER_ACKNOWLEDGES_AT_ONCE, partition",
        "rw-register, LEADER_ACKNOWLEDGES_AT_ONCE, partition",
        "bank, LEADER_ACKNOWLEDGES_AT_ONCE, partition"
    })
    void aWeakLevelAllowsStaleReadsButNoLostCommits(String workload, Mutant mutant, String faults) {
        boolean losesCommits = Mistake.OF_WRITES.stream().anyMatch(each -> each == mutant.mistake);

        Judgement judgement =
                shortRun(mutant, workload, faults)
                        .run(plan -> {
                            Judging weak = plan.rules().judging().claiming("read-committed");
                            return new ProbePlanner(plan.withRules(plan.rules().with(weak)))
                                    .addProbes(FaultPace.USUAL, /* hasFixedKeys= */ false);
                        });

        if (losesCommits) {
            assertThat(judgement.violated()).extracting(Finding::check).contains(Durability.NAME);
        } else {
            assertThat(judgement.verdict()).isInstanceOf(Verdict.Valid.class);
        }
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
