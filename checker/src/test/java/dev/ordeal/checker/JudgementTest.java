package dev.ordeal.checker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class JudgementTest {
    private static Finding findLoss(String check, int lostWrites) {
        List<Evidence> evidence =
                List.of(
                        new Evidence(Damage.LOST_WRITE, "lost write of x", List.of(0))
                                .withDamage(Damage.ofLoss(lostWrites, 743, "write")));
        return new Finding(
                check, new Verdict.Violated(Damage.formatHeadline(evidence), evidence), Map.of());
    }

    @Test
    void theCheckThatKnowsOfTheLargestLossGivesTheVerdict() {
        Judgement judgement =
                new Judgement(
                        List.of(findLoss("linearizable register", 6), findLoss("commit", 54)));

        assertThat(judgement.worstFirst().verdict().sentence()).startsWith("lost 54 of 743");
    }
}
