package dev.ordeal.search.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.KillForGood;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.Specs;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.coverage.Transfers;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.search.strategy.EventCatalog;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class CatchUpPlannerTest {
    private static final List<String> TRANSFER =
            List.of("send chunk <512", "write part", "send chunk <512", "write part", "rename all");

    private final RunSpec spec = Specs.ofRegisters("etcd", 3);
    private final Space space =
            new Space(
                    spec.with(Tolerance.faults(spec)),
                    RunRules.DEFAULT,
                    Set.of(),
                    null,
                    null,
                    null);
    private final Swarm swarm = new Swarm(space);
    private final CatchUpPlanner planner =
            new CatchUpPlanner(space, swarm, new StateSizes(space, swarm), new EventCatalog());

    private List<Scenario> drawPlans() {
        return IntStream.range(0, 30)
                .mapToObj(index ->
                        planner.draw(space, 3, Window.SECOND, true, index, Rng.of(1, index)))
                .map(candidate -> candidate.scenario())
                .toList();
    }

    @Test
    void strikesWaitForTheEventsOfTheTransfersWithTheStrongestSign() {
        planner.learn(true, new Transfers(0, 0, List.of("write guessed")));
        planner.learn(true, new Transfers(1, 0, TRANSFER));
        planner.learn(true, new Transfers(0, 1, List.of("send other <512")));

        List<Scenario> plans = drawPlans();

        assertThat(plans).allMatch(plan -> PlanJson.read(PlanJson.write(plan)).equals(plan));
        assertThat(
                        plans.stream()
                                .flatMap(plan -> plan.strikes().stream())
                                .map(Strike::trigger)
                                .filter(Objects::nonNull)
                                .map(trigger -> trigger.event()))
                .hasSameElementsAs(TRANSFER);
    }

    @Test
    void triesWithoutATransferMakeLaterOnesWriteMore() {
        int before = countOperations();
        IntStream.range(0, 4).forEach(index -> planner.learn(true, Transfers.NONE));
        assertThat(countOperations()).isGreaterThan(2 * before);
    }

    private int countOperations() {
        return drawPlans().stream().mapToInt(plan -> plan.plan().arrivals().size()).sum();
    }

    @Test
    void theFollowerThatIsLostIsNeitherTheLaggardNorTheLeader() {
        List<NodeId> nodes = spec.services().nodes();
        int losses = 0;
        for (Scenario plan : drawPlans()) {
            Strike absence = plan.strikes().getFirst();
            Strike last = plan.strikes().getLast();
            if (!(last.fault() instanceof KillForGood) || last.course() != null) {
                continue;
            }
            losses++;
            for (NodeId leader : nodes) {
                Course loss =
                        last.fault()
                                .aim(
                                        nodes,
                                        Optional.of(leader),
                                        new SplittableRandom(last.choice()))
                                .orElseThrow();
                NodeId lost = loss.touched().iterator().next();
                assertThat(lost).isNotEqualTo(leader);
                assertThat(Objects.requireNonNull(absence.course()).steps())
                        .noneMatch(step -> step.injection().centresOn(lost));
            }
        }
        assertThat(losses).isPositive();
    }
}
