package dev.ordeal.workloads.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Premise;
import dev.ordeal.checker.reach.TestedMistake;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import dev.ordeal.workloads.plan.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the probe that makes a node catch up and then lead. The [MutantStore] has no transfer of leadership, so each run needs a takeover.
@Tag("landing")
final class CatchUpProbeTest {
    @ParameterizedTest
    @CsvSource({
        "partition, THREE_NODES",
        "partition, FOUR_NODES",
        "partition, TWO_SECONDS",
        "partition:one, FOLLOWERS_REFUSE",
        "'partition:follower,kill:leader', THREE_NODES"
    })
    void aDeletedKeyThatASnapshotKeepsIsRead(String faults, Setting setting) {
        MutantRun run = new MutantRun(Mutant.SNAPSHOT_KEEPS_DELETED_KEYS, "kv", faults, setting, 1);

        assertThat(run.runOnlyProbes().violated()).isNotEmpty();
    }

    @Test
    void theUsersOwnOperationsAreProbedToo() {
        MutantRun run =
                new MutantRun(
                        Mutant.SNAPSHOT_ONLY_ADDS_KEYS,
                        "register",
                        "partition",
                        Setting.OWN_OPERATIONS,
                        1);

        assertThat(run.runOnlyProbes().violated()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "clock, TWO_SECONDS, TAKES_NODE_AWAY",
        "kill:all, TWO_SECONDS, TAKES_NODE_AWAY",
        "kill:follower, TWO_SECONDS, CAN_REPLACE_LEADER",
        "partition, FIXED_KEYS, HAS_FRESH_KEYS"
    })
    void aRunThatCannotTestItSaysWhy(String faults, Setting setting, Premise unmet) {
        Judgement judgement =
                new MutantRun(Mutant.NONE, "register", faults, setting, 1).runOnlyProbes();

        assertThat(judgement.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(judgement.mistakes())
                .contains(new TestedMistake(Mistake.WRONG_AFTER_CATCH_UP, 0, unmet, ""));
    }

    @ParameterizedTest
    @CsvSource({"kill:follower", "partition:one", "pause:leader"})
    void theProbeUsesOnlyTheRequestedFault(String fault) {
        Scenario plan =
                new MutantRun(Mutant.NONE, "register", fault, Setting.TWO_SECONDS, 1).plan();

        assertThat(MutantRun.record(plan).history().nemesis(FaultInjected.class))
                .extracting(injected -> injected.fault().kind() + ":" + injected.fault().variant())
                .containsOnly(fault);
    }
}
