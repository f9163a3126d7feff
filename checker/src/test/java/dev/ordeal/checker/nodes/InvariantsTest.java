package dev.ordeal.checker.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.NemesisCodec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InvariantsTest {
    @Test
    void whatWasSeenBrokenIsAViolationWithItsTime() {
        HistoryBuilder builder = new HistoryBuilder();
        builder.nemesis(NemesisCodec.read(1_500_000_000L, "phase", Map.of("phase", "load")));
        builder.nemesis(
                NemesisCodec.read(
                        1_500_000_001L,
                        "invariant",
                        Map.of(
                                "rule",
                                "election safety",
                                "sentence",
                                "n1 and n2 both lead term 3",
                                "nodes",
                                List.of("n1", "n2"))));
        assertThat(Invariants.check(builder.build()).verdict())
                .isInstanceOfSatisfying(
                        Verdict.Violated.class,
                        violated ->
                                assertThat(violated.sentence())
                                        .isEqualTo(
                                                "the rule \"election safety\" was broken: n1 and n2 both lead term 3 (at 1.500 s)"));
    }

    @Test
    void whereNothingWasSeenBrokenItIsValid() {
        HistoryBuilder builder = new HistoryBuilder();
        builder.nemesis(NemesisCodec.read(1, "phase", Map.of("phase", "load")));
        assertThat(Invariants.check(builder.build()).verdict()).isInstanceOf(Verdict.Valid.class);
    }
}
