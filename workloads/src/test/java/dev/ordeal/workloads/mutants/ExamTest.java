package dev.ordeal.workloads.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.LeaderSeen;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.MembershipChange;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import dev.ordeal.workloads.plan.ExamPlan;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.ProbePlan;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.Workload;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the exam with plans like those of a search: a few strikes, and no probes.
@Tag("landing")
final class ExamTest {
    private static final long SECOND = 1_000_000_000L;
    private static final NodeId N3 = new NodeId("n3");
    private static final ExamPlan OF_N3 = new ExamPlan(N3, Faults.named("partition one"), null);

    /// Returns a try of three seconds with its drawn strikes, and without an exam.
    private static Scenario planTry(MutantRun run, String system) {
        Scenario plan = run.plan(system).until(3 * SECOND);
        return plan.withStrikes(plan.strikes()).withRules(plan.rules().with(ProbePlan.NONE));
    }

    /// Returns a try whose only strike hits n3 during the second half of its load.
    private static Scenario planStrikeAtN3(
            Flaw flaw, String workload, String fault, String system) {
        Scenario plan =
                planTry(new MutantRun(flaw, workload, fault, Setting.THREE_NODES, 1), system);
        Strike strike = new Strike(1, SECOND, 2 * SECOND, Faults.named(fault), 1);
        return plan.withStrikes(
                List.of(
                        fault.startsWith("membership")
                                ? strike.resolved(
                                        SECOND,
                                        Course.of(
                                                new Injection.Reconfigured(
                                                        MembershipChange.REMOVE_ONE,
                                                        new TreeSet<>(Set.of(N3)))))
                                : strike.aimAt(N3, NodeId.first(3))));
    }

    private static List<FaultInjected> listStrikesOfExam(History history) {
        return history.nemesis(FaultInjected.class).filter(it -> it.fault().isForProbe()).toList();
    }

    @Test
    void aNodeThatCannotLeadAfterItsReturnStopsTheService() {
        Scenario plan =
                planStrikeAtN3(
                        RoleFlaw.READDED_NEVER_STANDS,
                        "register",
                        "membership:remove-one",
                        PromisingStore.BesideRemovedNodes.NAME);

        assertThat(MutantRun.judge(plan).violated()).isEmpty();
        assertThat(MutantRun.judge(plan.withExam(OF_N3)).violated().toString())
                .contains("unavailable majority", "none of them was the leader");
    }

    @Test
    void theWrongMemoryOfAFollowerIsRead() {
        Scenario plan =
                planStrikeAtN3(
                        Mutant.CATCH_UP_SKIPS_ENTRIES,
                        "append",
                        "partition:one",
                        PromisingStore.NAME);

        assertThat(MutantRun.judge(plan).violated()).isEmpty();
        assertThat(MutantRun.judge(plan.withExam(OF_N3)).violated()).isNotEmpty();
    }

    @Test
    @Tag("nightly")
    void theNodeLeadsOnceBeforeItsRestartAndOnceAfterIt() {
        Scenario plan =
                planStrikeAtN3(Mutant.NONE, "register", "partition:one", PromisingStore.NAME)
                        .withExam(OF_N3.repeatedAfterRestart(Faults.parse("kill")));

        History history = MutantRun.record(plan).history();

        FaultInjected kill =
                listStrikesOfExam(history).stream()
                        .filter(struck -> struck.fault().kind().equals("kill"))
                        .findFirst()
                        .orElseThrow();
        assertThat(kill.nodes()).containsExactly("n3");
        assertThat(history.nemesis(LeaderSeen.class).filter(seen -> "n3".equals(seen.leader())))
                .anyMatch(seen -> seen.timeNanos() < kill.timeNanos())
                .anyMatch(seen -> seen.timeNanos() > kill.timeNanos());
    }

    @Test
    void aNodeThatIsNeverElectedIsLeftOut() {
        Scenario plan =
                planStrikeAtN3(
                        Mutant.NONE, "register", "pause:one", StoreWithRoles.WithWitness.NAME);

        assertThat(listStrikesOfExam(MutantRun.record(plan.withExam(OF_N3)).history())).isEmpty();
    }

    @Test
    void aPlanKeepsItsExam() {
        Scenario plan = planStrikeAtN3(Mutant.NONE, "register", "pause:one", PromisingStore.NAME);
        String text = PlanJson.write(plan.withExam(OF_N3));

        assertThat(PlanJson.read(text).exam()).contains(OF_N3);
        assertThat(PlanJson.write(plan)).doesNotContain("exam");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PlanJson.read(text.replace("partition one", "kill all")))
                .withMessageContaining("absence must be partition one, kill one or pause one");
    }

    @Test
    @Tag("nightly")
    void aCorrectStorePasses() {
        assertPasses(
                "register",
                "membership,partition",
                Setting.THREE_NODES,
                PromisingStore.BesideRemovedNodes.NAME,
                3);
    }

    @Tag("nightly")
    @ParameterizedTest
    @CsvSource({
        "'membership,partition,kill', THREE_NODES, mutant-store-beside-removed-nodes",
        "'membership,partition,power', DEFAULTS, mutant-store-beside-removed-nodes",
        "'partition,kill', FOUR_NODES, mutant-store-beside-removed-nodes",
        "kill, THREE_NODES, mutant-store-beside-removed-nodes",
        "pause, FOLLOWERS_REFUSE, mutant-store-beside-removed-nodes",
        "'partition,kill', UNKNOWN_LEADER, resilient-mutant-store",
        "'membership:transfer,partition,kill', FOUR_NODES, mutant-store-with-learners",
        "'partition,kill', DEFAULTS, mutant-store-with-learners",
        "'partition,kill', THREE_NODES, mutant-store-with-witness"
    })
    void correctStoresPassWithManySeeds(String faults, Setting setting, String system) {
        assertPasses("register", faults, setting, system, 12);
    }

    @Tag("nightly")
    @ParameterizedTest
    @EnumSource(names = {"THREE_NODES", "OWN_OPERATIONS"})
    void aCorrectStorePassesWithEveryWorkload(Setting setting) {
        for (Workload workload : Workload.all()) {
            assertPasses(
                    workload.name(),
                    "partition,kill",
                    setting,
                    PromisingStore.BesideRemovedNodes.NAME,
                    2);
        }
    }

    private static void assertPasses(
            String workload, String faults, Setting setting, String system, int seeds) {
        for (long seed = 1; seed <= seeds; seed++) {
            MutantRun run = new MutantRun(Mutant.NONE, workload, faults, setting, seed);
            if (!run.isPossible()) {
                return;
            }
            Scenario plan = planTry(run, system);
            List<NodeId> nodes = plan.spec().services().nodes();
            List<Fault> allowed = run.plan(system).spec().faults();
            ExamPlan exam =
                    ExamPlan.of(nodes.get((int) seed % nodes.size()), allowed)
                            .orElseThrow()
                            .repeatedAfterRestart(seed % 2 == 0 ? allowed : List.of());

            Judgement judgement = MutantRun.judge(plan.withExam(exam));

            assertThat(judgement.violated()).as("%s", run).isEmpty();
            if (!(judgement.verdict() instanceof Verdict.Valid)) {
                assertThat(MutantRun.judge(plan).verdict())
                        .as("%s is %s with an exam", run, judgement.verdict())
                        .isNotInstanceOf(Verdict.Valid.class);
            }
        }
    }
}
