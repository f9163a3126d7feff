package dev.ordeal.search.guided;

import static dev.ordeal.search.strategy.Window.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.DefinedFault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Target;
import dev.ordeal.search.Rng;
import dev.ordeal.search.Specs;
import dev.ordeal.search.Tolerance;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class PassPlansTest {
    private static final String TAKEOVER = "the takeover by ";

    private final RunSpec spec = Specs.ofRegisters("etcd", 3);
    private final List<NodeId> nodes = spec.services().nodes();

    /// Plans the try with the experiment of a user's fault, whose steps also disrupt other nodes than its target.
    private Scenario planTry(Target target, boolean elects, long seed) {
        DefinedFault fault =
                new DefinedFault(
                        "compact",
                        target,
                        Set.of(Control.STEPS),
                        List.of(),
                        /* disruptsOthers= */ true,
                        /* effect= */ null);
        Space space =
                new Space(
                        spec.with(Tolerance.faults(spec)),
                        RunRules.DEFAULT,
                        Set.of(Space.Part.NODES),
                        null,
                        null,
                        null);
        PassRounds rounds = new PassRounds(nodes, space.faults(3), SECOND, elects);
        return new PassPlans(space, new Swarm(space), rounds)
                .plan(List.of(new PassTask.WithFault(fault)), Rng.of(seed, 0))
                .scenario();
    }

    private static List<NodeId> listTakeovers(Scenario plan) {
        return plan.laterRounds().stream()
                .map(Timing.Round::purpose)
                .filter(purpose -> purpose.startsWith(TAKEOVER))
                .map(purpose -> new NodeId(purpose.substring(TAKEOVER.length())))
                .toList();
    }

    /// Finds the targets that the run will choose for the user's fault.
    private Set<NodeId> findTargets(Scenario plan, NodeId leader) {
        Strike strike =
                plan.strikes().stream()
                        .filter(planned -> planned.fault() instanceof DefinedFault)
                        .findFirst()
                        .orElseThrow();
        Injection first =
                strike.fault()
                        .aim(nodes, Optional.of(leader), new SplittableRandom(strike.choice()))
                        .orElseThrow()
                        .steps()
                        .getFirst()
                        .injection();
        return ((Injection.Steps) first).targets();
    }

    @ParameterizedTest
    @EnumSource(Target.class)
    void aFaultOfTheUserHitsTheNodeThatLeadsAtTheEnd(Target target) {
        for (long seed = 0; seed < 10; seed++) {
            Scenario plan = planTry(target, /* elects= */ true, seed);
            List<NodeId> leaders = listTakeovers(plan);

            assertThat(leaders)
                    .hasSize(target == Target.LEADER || target == Target.FOLLOWER ? 2 : 1);
            assertThat(findTargets(plan, leaders.getFirst())).contains(leaders.getLast());
        }
    }

    @Test
    void aFixedLeaderIsNotReplacedBeforeTheFault() {
        assertThat(
                        planTry(Target.LEADER, /* elects= */ false, 1)
                                .laterRounds()
                                .getFirst()
                                .purpose())
                .isEqualTo("the fault compact leader");
    }
}
