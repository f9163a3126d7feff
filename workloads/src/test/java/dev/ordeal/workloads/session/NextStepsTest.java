package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NextStepsTest {
    private static String suggest(String sentence) {
        Finding finding = new Finding("assumptions", new Verdict.Undecided(sentence), Map.of());
        return NextSteps.runAgain(
                        "ordeal run set --pace 100ms,1s --seed 3", new Judgement(List.of(finding)))
                .toLine();
    }

    @Test
    void theCommandLeavesOutThePaceOnlyIfTheVerdictSaysSo() {
        assertThat(suggest("the faults were too short: leave out --pace"))
                .isEqualTo("to run it without --pace: ordeal run set --seed 3");
        assertThat(suggest("no operation succeeded"))
                .isEqualTo("to repeat it: ordeal run set --pace 100ms,1s --seed 3");
    }
}
