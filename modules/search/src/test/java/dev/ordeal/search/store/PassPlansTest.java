package dev.ordeal.search.store;

import static dev.ordeal.search.strategy.Window.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.DefinedFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Target;
import dev.ordeal.search.Rng;
import dev.ordeal.search.Specs;
import dev.ordeal.search.coverage.Activity;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.workloads.plan.ExamPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class PassPlansTest {
    private final RunSpec spec = Specs.ofRegisters("etcd", 3);
    private final List<NodeId> nodes = spec.services().nodes();

    /// Defines a user's fault whose steps also disrupt other nodes than its target.
    private static DefinedFault defineFault(Target target) {
        return new DefinedFault(
                "compact",
                target,
                Set.of(Control.STEPS),
                List.of(),
                /* disruptsOthers= */ true,
                /* effect= */ null,
                StrikeEffects.UNKNOWN,
                /* plainStep= */ null);
    }

    /// Plans the try with the experiment of this fault.
    private Scenario planTry(Fault fault, boolean elects, long seed) {
        Space space = Specs.toSearchSpace(spec);
        PassRounds rounds = new PassRounds(nodes, space.faults(3), SECOND, elects);
        return new PassPlans(space, new Swarm(space), rounds)
                .plan(List.of(new PassTask.WithFault(fault)), Rng.of(seed, 0))
                .scenario();
    }

    /// Finds the targets that the run will choose for the user's fault.
    private Set<NodeId> findTargets(Scenario plan, NodeId leader) {
        Strike strike =
                plan.strikes().stream()
                        .filter(planned -> planned.fault() instanceof DefinedFault)
                        .findFirst()
                        .orElseThrow();
        Injection first =
                strike.drawCourse(nodes, Optional.of(leader))
                        .orElseThrow()
                        .steps()
                        .getFirst()
                        .injection();
        return ((Injection.Steps) first).targets();
    }

    @ParameterizedTest
    @EnumSource(names = {"ONE", "MINORITY", "ALL"})
    void aFaultOfTheUserHitsTheNodeOfTheExam(Target target) {
        for (long seed = 0; seed < 10; seed++) {
            Scenario plan = planTry(defineFault(target), /* elects= */ true, seed);
            ExamPlan exam = plan.exam().orElseThrow();

            assertThat(plan.strikes()).as("no restart comes before the exam").hasSize(1);
            assertThat(exam.restart()).isNotNull();
            assertThat(findTargets(plan, nodes.getFirst())).contains(exam.node());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"LEADER", "FOLLOWER"})
    void aFaultAtARoleHasAnExamOfItsOwn(Target target) {
        for (Fault fault : List.of(defineFault(target), new AtService(defineFault(target), "n2"))) {
            assertThat(new PassTask.WithFault(fault).needsOwnTry()).isTrue();
            assertThat(planTry(fault, /* elects= */ true, 1).exam()).isPresent();
        }
    }

    @Test
    void aSystemWithAFixedLeaderGetsARestartInstead() {
        Scenario plan = planTry(defineFault(Target.LEADER), /* elects= */ false, 1);

        assertThat(plan.exam()).isEmpty();
        assertThat(plan.laterRounds())
                .extracting(Timing.Round::purpose)
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("the fault compact leader"),
                        last -> assertThat(last).startsWith("the restart of n"));
    }

    @Test
    void theSummaryNamesTheFaultsThatAnActivityLacks() {
        Space space = Specs.toSearchSpace(spec);
        List<Fault> unaimed =
                space.faults(3).stream().filter(fault -> !fault.aimsAtTheLeader()).toList();
        PassRounds rounds = new PassRounds(spec.services().nodes(), unaimed, SECOND, true);

        assertThat(rounds.findObstacle(Activity.TRUNCATION, space.system()))
                .contains("that needs the fault partition:leader");
    }
}
