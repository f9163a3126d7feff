package dev.ordeal.workloads.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Verdict;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import org.junit.jupiter.api.Test;

/// Tests a run that ends while its probe still holds the only contested lock.
final class ShortLockRunTest {
    private static Verdict judge(Mutant mutant) {
        return new MutantRun(mutant, "lock", "none", Setting.DEFAULTS, 1).runOnlyProbes().verdict();
    }

    @Test
    void refusalsCountAlthoughTheLockIsNeverReleased() {
        assertThat(judge(Mutant.NONE)).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aGrantInTheirPlaceIsAViolation() {
        assertThat(judge(Mutant.ACQUIRE_ALWAYS_GRANTS)).isInstanceOf(Verdict.Violated.class);
    }
}
