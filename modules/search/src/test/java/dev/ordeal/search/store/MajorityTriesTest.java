package dev.ordeal.search.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.Specs;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.search.strategy.EventCatalog;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class MajorityTriesTest {
    private static Space newSpace(String system, Set<Space.Part> fixed) {
        RunSpec spec = Specs.ofRegisters(system, 3);
        return new Space(
                spec.with(Tolerance.faults(spec)), RunRules.DEFAULT, fixed, null, null, null);
    }

    private static boolean isPossibleIn(Space space) {
        Swarm swarm = new Swarm(space);
        return new MajorityTries(swarm)
                .isPossibleIn(
                        space,
                        new Surveys(space, new SurveyPlans(space, swarm), new EventCatalog()));
    }

    @Test
    void onlyASystemThatPromisesServiceGetsThem() {
        assertThat(isPossibleIn(newSpace("etcd", Set.of()))).isTrue();
        assertThat(isPossibleIn(newSpace("etcd", Set.of(Space.Part.TIME)))).isFalse();
        assertThat(isPossibleIn(newSpace("redis", Set.of()))).isFalse();
    }

    @Test
    void eachAbsenceMayOutlastTheLimitAndFollowsAnotherFault() {
        Space space = newSpace("etcd", Set.of());
        MajorityTries tries = new MajorityTries(new Swarm(space));

        List<Scenario> plans =
                IntStream.range(0, 10)
                        .mapToObj(index ->
                                tries.draw(space, 3, Window.SECOND, Rng.of(1, index)).scenario())
                        .toList();

        assertThat(plans)
                .allMatch(Scenario::endsFaultsAtFailover)
                .allMatch(plan -> PlanJson.read(PlanJson.write(plan)).equals(plan));
        assertThat(plans.stream().flatMap(plan -> plan.strikes().stream()))
                .filteredOn(strike -> strike.atNanos() == 3 * Window.SECOND)
                .filteredOn(strike -> strike.durationNanos() > 60 * Window.SECOND)
                .hasSize(50)
                .extracting(Strike::fault)
                .extracting(fault -> fault.text())
                .contains("kill leader", "partition one")
                .doesNotContain("kill all", "partition one-way");
    }

    @Test
    void aSystemWithMembersThenGetsTransfersAndFewerVoters() {
        Space space = newSpace("etcd", Set.of());

        List<Strike> strikes =
                new MajorityTries(new Swarm(space))
                        .draw(space, 5, Window.SECOND, Rng.of(1, 1))
                        .scenario()
                        .strikes();

        assertThat(strikes)
                .filteredOn(strike -> strike.atNanos() > 3 * Window.SECOND)
                .extracting(strike ->
                        strike.atNanos() / Window.MILLI
                                + " "
                                + strike.fault().variant().replace("all", "leader"))
                .containsExactly(
                        "3200 transfer",
                        "3400 one",
                        "3401 transfer",
                        "3600 remove-one",
                        "3601 leader",
                        "3601 leader",
                        "3601 leader",
                        "3601 leader",
                        "3602 one",
                        "3603 one",
                        "3603 leader",
                        "3800 demote",
                        "3801 leader",
                        "3801 leader",
                        "3801 leader",
                        "3801 leader",
                        "3802 one",
                        "3803 one",
                        "3803 leader");
    }

    @Test
    void membershipIsOnWhereASystemCanChangeItsMembers() {
        assertThat(Tolerance.faults(Specs.ofRegisters("etcd", 3)))
                .filteredOn(fault -> fault.kind().equals("membership"))
                .extracting(Fault::variant)
                .containsExactly("remove-one", "remove-leader", "transfer", "several", "demote");
        assertThat(Tolerance.faults(Specs.ofRegisters("redis", 3)))
                .noneMatch(fault -> fault.kind().equals("membership"));
    }
}
