package dev.ordeal.workloads.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests runs of stores with permanent learners, and with a node that is never elected.
@Tag("landing")
final class RolesTest {
    private static final String WITH_LEARNERS = StoreWithRoles.WithLearners.NAME;

    private static Judgement run(MutantRun run, String system) {
        return MutantRun.runAndExtend(run.keepOnlyProbes(run.plan(system)));
    }

    @Test
    void aLeaderThatCountsALearnerIsFound() {
        MutantRun run =
                new MutantRun(
                        RoleFlaw.LEARNER_ACKNOWLEDGES,
                        "register",
                        "partition",
                        Setting.FOUR_NODES,
                        1);

        assertThat(run(run, WITH_LEARNERS).violated()).isNotEmpty();
    }

    /// The restarts of such a run would repair that node.
    @Test
    void aNodeThatCannotLeadAfterItsReturnIsFoundBeforeItIsRestarted() {
        MutantRun run =
                new MutantRun(
                        RoleFlaw.READDED_NEVER_STANDS,
                        "register",
                        "membership,partition,kill",
                        Setting.THREE_NODES,
                        1);

        assertThat(run(run, PromisingStore.BesideRemovedNodes.NAME).violated().toString())
                .contains("unavailable majority", "none of them was the leader");
    }

    @Test
    @Tag("nightly")
    void noChangeOfTheMembersConcernsAPermanentLearner() {
        Scenario plan =
                new MutantRun(Mutant.NONE, "register", "membership", Setting.FOUR_NODES, 1)
                        .plan(WITH_LEARNERS)
                        .withArrivals(List.of());

        assertThat(MemberRequest.allIn(MutantRun.record(plan).history()))
                .extracting(MemberRequest::node)
                .isNotEmpty()
                .doesNotContain("n4");
    }

    @Tag("nightly")
    @ParameterizedTest
    @CsvSource({
        "'partition,kill,pause', FOUR_NODES, mutant-store-with-learners",
        "'partition,power,membership', FOUR_NODES, mutant-store-with-learners",
        "'partition,kill,pause', DEFAULTS, mutant-store-with-learners",
        "'partition,kill', THREE_NODES, mutant-store-with-witness",
        "'partition,kill,membership', DEFAULTS, mutant-store-with-witness"
    })
    void aCorrectStoreIsValid(String faults, Setting setting, String system) {
        for (long seed = 1; seed <= 4; seed++) {
            MutantRun run = new MutantRun(Amnesia.NONE, "register", faults, setting, seed);

            assertThat(run(run, system).verdict()).as("%s", run).isInstanceOf(Verdict.Valid.class);
        }
    }
}
