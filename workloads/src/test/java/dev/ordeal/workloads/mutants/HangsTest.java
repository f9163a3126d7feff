package dev.ordeal.workloads.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import dev.ordeal.workloads.plan.Scenario;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the check of availability with whole runs of the [MutantStore], which is a Raft without PreVote.
@Tag("landing")
final class HangsTest {
    private static final long SECOND = 1_000_000_000L;

    private static final Hang DECLINES =
            new Hang(Hang.Affected.ALL_OPERATIONS, Hang.Reply.DECLINES, Hang.Onset.FROM_THE_START);

    static List<Hang> hangs() {
        return Hang.all();
    }

    @ParameterizedTest
    @MethodSource("hangs")
    void aShortRunHoldsItsStrikeUntilTheHangIsAViolation(Hang hang) {
        int number = Hang.all().indexOf(hang);
        MutantRun run =
                new MutantRun(
                        hang,
                        // The load of some workloads has hardly any reads.
                        hang.affected() == Hang.Affected.READS
                                ? "register"
                                : hang.workloads().get(number % hang.workloads().size()),
                        hang.faults(),
                        Setting.TWO_SECONDS,
                        number);

        assertThat(run.run().verdict())
                .isInstanceOf(Verdict.Violated.class)
                .extracting(Verdict::sentence)
                .asString()
                .contains("unavailable majority", "was cut off", "the leader");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill one", "pause leader", "power one", "partition halves"})
    void aLongAbsenceShowsTheHangWithoutProbes(String fault) {
        assertThat(runWithLongFault(DECLINES, fault).verdict().sentence())
                .startsWith("unavailable majority");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kill all",
                "partition one-way",
                "partition bridge",
                "partition majority-ring"
            })
    void aStoreNeedNotServeWithoutAMajorityOrUnderAPartialPartition(String fault) {
        assertThat(runWithLongFault(DECLINES, fault).violated()).isEmpty();
    }

    @Test
    void theCorrectStoreServesWhileItsLeaderIsAway() {
        assertThat(runWithLongFault(Mutant.NONE, "kill leader").violated()).isEmpty();
    }

    private static Judgement runWithLongFault(Flaw flaw, String fault) {
        MutantRun run = new MutantRun(flaw, "register", "none", Setting.FOLLOWERS_REFUSE, 1);
        return run.run(plan ->
                Scenario.of(
                                plan.spec()
                                        .withClientPace(5, Duration.ofSeconds(1))
                                        .withTime(Duration.ofSeconds(80)),
                                plan.conditions())
                        .withStrikes(
                                List.of(
                                        new Strike(
                                                1,
                                                5 * SECOND,
                                                70 * SECOND,
                                                Faults.named(fault),
                                                1))));
    }
}
