package dev.ordeal.checker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BoundTest {
    private static final Bound SLOW = new Bound(Bound.Kind.SLOW_MACHINE, "it was slow");

    private static final Finding BOUNDED =
            new Finding("stock", new Verdict.Valid("it adds up"), Map.of())
                    .withBounds(List.of(SLOW));

    @Test
    void storedVerdictKeepsItsBounds(@TempDir Path folder) {
        Path file = folder.resolve("verdict.json");

        VerdictJson.write(file, new Judgement(List.of(BOUNDED.withSentence("in other words"))));

        assertThat(file).content().contains("\"kind\" : \"slow-machine\"");
        assertThat(VerdictJson.read(file).bounds()).containsExactly(SLOW);
    }

    @Test
    void onlyAValidJudgementHasBounds() {
        Finding open = Finding.undecided("other", "no answer");

        assertThat(new Judgement(List.of(BOUNDED, open)).bounds()).isEmpty();
        assertThat(open.withBounds(List.of(SLOW))).isEqualTo(open);
    }

    @Test
    void doubtMakesAValidFindingUndecidedAndLeavesAViolation() {
        Finding violated =
                BOUNDED.with(
                        new Verdict.Violated("lost", List.of(new Evidence("", "lost", List.of()))));

        assertThat(BOUNDED.withDoubt("weak").undecidedReason()).contains(UndecidedReason.WEAKENED);
        assertThat(violated.withDoubt("weak")).isEqualTo(violated);
    }
}
