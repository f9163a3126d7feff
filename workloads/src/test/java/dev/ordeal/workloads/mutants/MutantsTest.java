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
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the probes and the rule for VALID with short runs. [AllMutantsTest] has the long ones.
@Tag("landing")
final class MutantsTest {
    private static final String ALL_FAULTS = "partition,kill,pause,power";

    private static final Flaw LEADER_READS_LOCALLY =
            new Shortcut(Mistake.DEPOSED_READ, Shortcut.Request.READ, Shortcut.Delay.NONE, 0);

    private static Stream<Flaw> listFlaws() {
        return Stream.of(List.of(Mutant.values()), Shortcut.all(), Amnesia.all(), Standstill.all())
                .flatMap(List::stream);
    }

    static List<String> workloads() {
        return Workload.all().stream().map(Workload::name).toList();
    }

    private static MutantRun shortRun(Flaw mutant, String workload, String faults) {
        return new MutantRun(mutant, workload, faults, Setting.TWO_SECONDS, 1);
    }

    /// This keeps a workload from being added without mutants.
    @ParameterizedTest
    @MethodSource("workloads")
    void eachMistakeOfAWorkloadHasAMutantAndAnOpportunity(String workload) {
        Judgement judgement = shortRun(Mutant.NONE, workload, ALL_FAULTS).run();

        assertThat(judgement.verdict()).isInstanceOf(Verdict.Valid.class);
        List<TestedMistake> judged =
                judgement.mistakes().stream()
                        .filter(tested -> tested.unmet() != Premise.IS_JUDGED)
                        .toList();
        assertThat(judged).isNotEmpty().allMatch(tested -> tested.opportunities() > 0);
        assertThat(
                        listFlaws()
                                .filter(mutant -> mutant.workloads().contains(workload))
                                .map(mutant -> mutant.mistake()))
                .containsAll(judged.stream().map(TestedMistake::mistake).toList());
    }

    @ParameterizedTest
    @EnumSource
    void theProbesAloneFindAMutantOfEachMistake(Mistake mistake) {
        Flaw mutant =
                listFlaws().filter(each -> each.mistake() == mistake).findFirst().orElseThrow();

        Judgement judgement =
                shortRun(mutant, mutant.workloads().getFirst(), mutant.faults()).runOnlyProbes();

        assertThat(judgement.violated()).isNotEmpty();
    }

    static Stream<Arguments> sampleOfMutants() {
        return Stream.of(Setting.TWO_SECONDS, Setting.LONG_TIMEOUT, Setting.OWN_OPERATIONS)
                .flatMap(setting ->
                        Shortcut.sample(
                                        6,
                                        Long.getLong("mutants.seed", 1) + setting.name().length(),
                                        mutant ->
                                                mutant.node() == 0
                                                        && (setting != Setting.OWN_OPERATIONS
                                                                || mutant.workloads()
                                                                        .getFirst()
                                                                        .equals("register")))
                                .stream()
                                .map(mutant -> Arguments.of(mutant, setting)));
    }

    @ParameterizedTest
    @MethodSource("sampleOfMutants")
    void theProbesAloneFindAGeneratedMutant(Shortcut mutant, Setting setting) {
        MutantRun run =
                new MutantRun(mutant, mutant.workloads().getFirst(), mutant.faults(), setting, 1);

        assertThat(run.runOnlyProbes().violated()).isNotEmpty();
    }

    @Test
    void aRequestThatIsOpenWhenItsFaultEndsIsNoOpportunity() {
        Flaw late =
                new Shortcut(
                        Mistake.UNREPLICATED_WRITE, Shortcut.Request.WRITE, Shortcut.Delay.LONG, 0);
        FaultPace pace = FaultPace.of(Duration.ofSeconds(2), Duration.ofSeconds(1));
        MutantRun run =
                new MutantRun(late, "register", "partition:leader", Setting.LONG_TIMEOUT, 1);

        Judgement judgement = run.run(plan -> withPace(plan, pace));

        assertThat(judgement.verdict()).isInstanceOf(Verdict.Undecided.class);
        assertThat(run.claimsToHaveTestedMutant(judgement)).isFalse();
    }

    /// Plans the run anew, with strikes of this pace that wait for no probe.
    private static Scenario withPace(Scenario plan, FaultPace pace) {
        Scenario paced =
                plan.with(
                        RunPlan.of(plan.spec(), OperationMix.NONE, pace)
                                .requesting(plan.plan().requests()));
        return new ProbePlanner(paced).addProbes(pace, /* hasFixedKeys= */ false);
    }

    @Test
    void aFaultAtTheLeaderOutlastsASlowElection() {
        Judgement judgement =
                new MutantRun(
                                LEADER_READS_LOCALLY,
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
                                LEADER_READS_LOCALLY,
                                "register",
                                "partition:leader",
                                Setting.SLOW_ELECTIONS,
                                1)
                        .run(plan -> withPace(plan, pace));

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
        assertThat(judgement.mistakes())
                .filteredOn(TestedMistake::isRequired)
                .isNotEmpty()
                .allMatch(TestedMistake::isLacking);
    }

    @Test
    void aLeaseMayEndEarlyAfterAClockFault() {
        MutantRun run =
                new MutantRun(Mutant.NONE, "lock", ALL_FAULTS + ",clock", Setting.TWO_SECONDS, 39);

        assertThat(run.run().verdict()).isInstanceOf(Verdict.Valid.class);
    }

    /// These runs of transactions are slow, because they have long isolations.
    @ParameterizedTest
    @Tag("nightly")
    @CsvSource({
        "list-append, NONE, 'partition,kill,pause,power'",
        "rw-register, NONE, 'partition,kill,pause,power'",
        "list-append, FOLLOWER_READS_LOCALLY, partition",
        "list-append, 'UNREPLICATED_WRITE,TRANSACTION,NONE,0', partition",
        "rw-register, 'UNREPLICATED_WRITE,TRANSACTION,NONE,0', partition"
    })
    void aWeakLevelAllowsStaleReadsButNoLostCommitsUnderPartitions(
            String workload, String flaw, String faults) {
        aWeakLevelAllowsStaleReadsButNoLostCommits(workload, flaw, faults);
    }

    @ParameterizedTest
    @CsvSource({
        "bank, NONE, 'partition,kill,pause,power'",
        "list-append, NEVER_SYNCS, power",
        "rw-register, NEVER_SYNCS, power",
        "bank, 'UNREPLICATED_WRITE,TRANSFER,NONE,0', partition"
    })
    void aWeakLevelAllowsStaleReadsButNoLostCommits(String workload, String flaw, String faults) {
        Flaw mutant = Flaw.named(flaw);
        boolean losesCommits =
                Mistake.OF_WRITES.stream().anyMatch(each -> each == mutant.mistake());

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
