package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NextStepsTest {
    private static String suggest(UndecidedReason reason) {
        Finding finding =
                Finding.undecided(
                        "assumptions", reason, new Verdict.Undecided("too little was tested"));
        return NextSteps.runAgain(
                        "ordeal run set --pace 100ms,1s --seed 3", new Judgement(List.of(finding)))
                .toLine();
    }

    @Test
    void theCommandLeavesOutThePaceOnlyIfTheVerdictSaysSo() {
        assertThat(suggest(UndecidedReason.FAULTS_TOO_SHORT))
                .isEqualTo("to run it without --pace: ordeal run set --seed 3");
        assertThat(suggest(UndecidedReason.KIND_NEVER_SUCCEEDED))
                .isEqualTo("to repeat it: ordeal run set --pace 100ms,1s --seed 3");
    }
}
