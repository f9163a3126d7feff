package dev.ordeal.search.regression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.applicationchecks.serial.Exposure;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.results.record.TriageNotes;
import dev.ordeal.search.Try;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.search.triage.FaultClass;
import dev.ordeal.search.triage.KnownBugs;
import dev.ordeal.search.triage.Triage;
import dev.ordeal.search.triage.Triaged;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.workload.Register;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RetestTest {
    private static final Roles N1_LEADS =
            new Roles(Map.of("leader", "n1", "follower-1", "n2", "follower-2", "n3"));
    private static final Roles N2_LEADS =
            new Roles(Map.of("leader", "n2", "follower-1", "n1", "follower-2", "n3"));
    private static final long MILLI = 1_000_000;

    @TempDir Path directory;

    /// Pauses n1 for half a second.
    private static Scenario plan() {
        RunSpec spec =
                new RunSpec(
                        new SystemSpec(RunSpec.DEFAULT_SYSTEM, ClusterKind.SIM, 3),
                        new LoadSpec(
                                new Register(),
                                Duration.ofSeconds(1),
                                6,
                                50,
                                3,
                                Duration.ofSeconds(1)),
                        List.of(),
                        /* seed= */ 1);
        Strike pause =
                new Strike(
                        1,
                        200 * MILLI,
                        500 * MILLI,
                        Faults.named("pause one"),
                        1,
                        Course.of(new Injection.Paused(NodeId.first(1))),
                        null);
        return Scenario.of(spec, Conditions.calm(SimulatedSystems.tuning(spec.system())))
                .withStrikes(List.of(pause));
    }

    private static Scenario withOneRead() {
        return plan().withArrivals(
                        List.of(new Arrival(199 * MILLI, 3, new Operation("read", "k1", null))));
    }

    private static BugId bug(String check) {
        return new BugId(RunSpec.DEFAULT_SYSTEM, check, "never seen", FaultClass.DELAY);
    }

    private Retest retest() {
        return new Retest(directory, new Cancellation()).atMost(8);
    }

    @Test
    void theFileIsSmallAndNamesRoles() throws IOException {
        Regression kept =
                new Regression(
                        withOneRead().ignoring(List.of("election")),
                        bug("commit"),
                        N1_LEADS,
                        List.of("pause"),
                        Exposure.ofSymptom("book + book: room/booked"));
        Path file = directory.resolve("new/kept.json");
        RegressionFile.write(kept, file);

        assertThat(file).content().hasSizeLessThan(3_000).contains("\"nodes\": [\"leader\"]");
        assertThat(RegressionFile.read(file)).isEqualTo(kept);
    }

    @Test
    void strikesAndOperationsFollowTheLeader() {
        RunPlan moved = new Variants(withOneRead(), N1_LEADS, N2_LEADS, 0, 1).plan(0).plan();

        assertThat(moved.strikes().getFirst().course())
                .isEqualTo(Course.of(new Injection.Paused(List.of(new NodeId("n2")))));
        assertThat(moved.arrivals().getFirst().slot()).isEqualTo(4);
    }

    @Test
    void aRemovedInstanceIsReplacedByAnotherOfItsService() {
        assertThat(
                        new Roles(Map.of("api-2", "api-2"))
                                .among(List.of(new NodeId("db"), new NodeId("api")))
                                .nodes())
                .containsEntry("api-2", "api");
    }

    @Test
    void stretchingKeepsAnOperationCloseToItsStrike() {
        RunPlan stretched = new TimeWarp(withOneRead(), 5 * MILLI, () -> 2).apply().plan();

        assertThat(stretched.strikes().getFirst().atNanos()).isEqualTo(390 * MILLI);
        assertThat(stretched.strikes().getFirst().durationNanos()).isEqualTo(990 * MILLI);
        assertThat(stretched.arrivals().getFirst().atNanos()).isEqualTo(389 * MILLI);
    }

    @Test
    void aBugIsFoundAgainUntilItIsFixed() throws InterruptedException {
        Scenario faulty = withOneRead().withArrivals(List.of()).planting("follower-read");
        Retest.Result found = retest().atMost(50).run(Regression.of(faulty, null));
        assertThat(found.answer()).isEqualTo(Retest.Answer.STILL_THERE);

        Scenario violated = found.finding().orElseThrow().violation().plan();
        assertThat(retest().atMost(1).run(Regression.of(violated, bug("commit"))).answer())
                .isEqualTo(Retest.Answer.OTHER_VIOLATION);
        assertThat(retest().run(Regression.of(violated.planting(null), null)).sentence())
                .isEqualTo("VALID: not found again in 8 tries");
    }

    @Test
    void aRunIsKeptForTheViolationWithWhichItsReportBegins() {
        String register = "linearizable register";
        List<Evidence> evidence = List.of(new Evidence("", "", List.of()));
        Judgement judgement =
                new Judgement(
                        Stream.of("commit", register)
                                .map(check ->
                                        new Finding(
                                                check,
                                                new Verdict.Violated(check, evidence),
                                                Map.of()))
                                .toList());
        TriageNotes ofRegister = new TriageNotes(false, "", null, register, true);

        assertThat(Regression.findReportedBug(plan(), judgement, TriageNotes.NONE))
                .map(BugId::check)
                .contains("commit");
        assertThat(Regression.findReportedBug(plan(), judgement, ofRegister))
                .map(BugId::check)
                .contains(register);
    }

    @Test
    void aFindingThatIsNotShrunkIsKeptWithoutAClassOfFault() throws InterruptedException {
        Scenario faulty = plan().planting("follower-read");
        BugId suspect =
                BugId.allIn(faulty, Try.of(faulty, Executor.of(faulty)).outcome().judgement())
                        .getFirst();
        Triage hasty =
                new Triage(directory, new Cancellation()).shrinking(1, Duration.ofMinutes(5));

        Confirmed found = (Confirmed) hasty.run(faulty, suspect).orElseThrow();
        assertThat(found.signature().title()).endsWith(", not shrunk");
        assertThat(Regression.ofRun(found.violation().plan(), found.directory()).expected())
                .isEqualTo(found.violation().bug());

        BugId mild =
                new BugId(suspect.system(), suspect.check(), suspect.symptom(), FaultClass.NONE);
        assertThat(
                        hasty.knowing(new KnownBugs(List.of(mild.id()))::match)
                                .run(faulty, suspect)
                                .map(Triaged::signature))
                .contains(mild.toSignature());
    }

    @Test
    void aPlanThatShrinkingLeftWithoutFinalReadsGetsAVerdict() throws InterruptedException {
        Regression stored =
                RegressionFile.read(
                        Path.of(
                                System.getProperty("ordeal.home"),
                                "suites/plans/ack-on-append.json"));
        assertThat(stored.plan().plan().finalReads()).isEmpty();
        assertThat(retest().run(stored.with(stored.plan().planting(null))).sentence())
                .startsWith("VALID");
    }

    @Test
    void aRetestThatProvesNothingIsUndecided() throws InterruptedException {
        assertThat(retest().run(Regression.of(plan(), bug("renamed"))).sentence())
                .contains("could not tell", "no longer exists");
        assertThat(retest().within(Duration.ZERO).run(Regression.of(plan(), null)).sentence())
                .contains("could not tell", "after 1 try");
        assertThat(
                        retest().atMost(2)
                                .run(new Regression(plan(), null, N1_LEADS, List.of("kill"), null))
                                .sentence())
                .contains("could not tell", "inject kill");
    }

    @Test
    void onlyATryThatTestedTheCheckCounts() {
        RetestTally tally = new RetestTally(Regression.of(plan(), bug("commit")), 6);
        Outcome valid = Try.of(plan(), Executor.of(plan())).outcome();
        Finding nothing =
                Finding.undecided(
                        "commit",
                        UndecidedReason.NOTHING_TO_CHECK,
                        new Verdict.Undecided("no rows"));
        Outcome untested =
                Outcome.ofRecord(
                        plan(),
                        valid.record(),
                        new Judgement(List.of(nothing)),
                        new Cancellation());
        Stream.of(valid, valid, untested, untested, untested, untested)
                .forEach(outcome -> tally.count(new Try(plan(), outcome)));
        assertThat(tally.result(RetestPlans.Extent.UNSTATED, false).sentence())
                .isEqualTo(
                        "UNDECIDED: could not tell: only 2 of 6 tries tested the check \"commit\", but a verdict needs 3: no rows");

        tally.count(new Try(plan(), valid));
        assertThat(tally.result(RetestPlans.Extent.UNSTATED, false).sentence())
                .isEqualTo(
                        "VALID: not found again in 7 tries, of which 3 tested the check \"commit\"");
        assertThat(tally.result(RetestPlans.Extent.UNSTATED, true).answer())
                .isEqualTo(Retest.Answer.COULD_NOT_TELL);
    }

    @Test
    void anEarlyEndComesAfterTheReplayOnlyIfThatIsValid() throws InterruptedException {
        Regression needsKill =
                new Regression(plan(), bug("commit"), N1_LEADS, List.of("kill"), null);

        assertThat(
                        retest().endingEarlyAfter(Duration.ZERO)
                                .run(Regression.of(plan(), null))
                                .sentence())
                .isEqualTo("VALID: not found again in 1 try");
        assertThat(retest().endingEarlyAfter(Duration.ZERO).run(needsKill))
                .extracting(Retest.Result::answer, Retest.Result::tries)
                .containsExactly(Retest.Answer.COULD_NOT_TELL, 8);
    }

    @Test
    void theDefaultBudgetLeavesASlowSystemEnoughTriesForAVerdict() throws InterruptedException {
        assertThat(
                        new Retest(directory, new Cancellation(), Duration.ZERO)
                                .atMost(8)
                                .run(Regression.of(plan(), null))
                                .sentence())
                .isEqualTo("VALID: not found again in 8 tries");
    }
}
