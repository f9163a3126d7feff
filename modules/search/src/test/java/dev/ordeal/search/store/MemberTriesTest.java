package dev.ordeal.search.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.Fault;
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
import java.util.Set;
import org.junit.jupiter.api.Test;

final class MemberTriesTest {
    private static Space newSpace(String system, Set<Space.Part> fixed) {
        RunSpec spec = Specs.ofRegisters(system, 3);
        return new Space(
                spec.with(Tolerance.faults(spec)), RunRules.DEFAULT, fixed, null, null, null);
    }

    private static boolean isPossibleIn(Space space) {
        Swarm swarm = new Swarm(space);
        return new MemberTries(swarm)
                .arePossibleIn(
                        space,
                        new Surveys(space, new SurveyPlans(space, swarm), new EventCatalog()));
    }

    @Test
    void onlyASystemWithMembersGetsThem() {
        assertThat(isPossibleIn(newSpace("etcd", Set.of()))).isTrue();
        assertThat(isPossibleIn(newSpace("etcd", Set.of(Space.Part.TIME)))).isFalse();
        assertThat(isPossibleIn(newSpace("redis", Set.of()))).isFalse();
    }

    @Test
    void aTryHasTransfersAndThenFewerVoters() {
        Space space = newSpace("etcd", Set.of());

        Scenario plan =
                new MemberTries(new Swarm(space))
                        .draw(space, 5, Window.SECOND, Rng.of(1, 1))
                        .scenario();

        assertThat(plan.endsFaultsAtFailover()).isTrue();
        assertThat(PlanJson.read(PlanJson.write(plan))).isEqualTo(plan);
        assertThat(plan.strikes())
                .extracting(strike ->
                        strike.atNanos() / Window.MILLI
                                + " "
                                + strike.fault().variant().replace("all", "leader"))
                .containsExactly(
                        "3000 transfer",
                        "3200 one",
                        "3201 transfer",
                        "3400 remove-one",
                        "3401 leader",
                        "3401 leader",
                        "3401 leader",
                        "3401 leader",
                        "3402 one",
                        "3403 one",
                        "3403 leader",
                        "3600 demote",
                        "3601 leader",
                        "3601 leader",
                        "3601 leader",
                        "3601 leader",
                        "3602 one",
                        "3603 one",
                        "3603 leader");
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
