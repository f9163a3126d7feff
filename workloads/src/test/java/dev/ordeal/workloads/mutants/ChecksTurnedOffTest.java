package dev.ordeal.workloads.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Bound;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import dev.ordeal.workloads.plan.ChecksTurnedOff;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ChecksTurnedOffTest {
    private final Scenario plan =
            new MutantRun(Mutant.NONE, "register", "kill", Setting.TWO_SECONDS, 1).plan();

    @Test
    void theDefaultsTurnNothingOff() {
        assertThat(ChecksTurnedOff.find(plan)).isEmpty();
    }

    @Test
    void oneBoundNamesEachSetting() {
        Scenario weakened =
                plan.withRules(plan.rules().with(plan.rules().judging().claiming("stale-reads")))
                        .ignoring(List.of("progress", "invariants"));

        assertThat(ChecksTurnedOff.find(weakened).map(Bound::toLine))
                .contains(
                        "Bound (check-off): turned off: progress and invariants (--ignore), linearizable reads (--claim stale-reads)");
    }
}
