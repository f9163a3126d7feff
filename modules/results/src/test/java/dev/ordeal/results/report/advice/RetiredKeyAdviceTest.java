package dev.ordeal.results.report.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.sufficiency.AgedKeys;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RetiredKeyAdviceTest {
    /// Writes `old`, then only `fresh`, and at the end reads one of them.
    private static Optional<String> adviseAfterRead(
            String key, @Nullable String seen, int retiredKeys) {
        HistoryBuilder builder = new HistoryBuilder();
        for (int i = 0; i < 30; i++) {
            builder.invoke(
                    10L * i,
                    1L,
                    "write",
                    i < 2 ? "old" : "fresh",
                    new Result.Value("v" + i),
                    "n1",
                    null);
            builder.ok(10L * i + 5, 1L, new Result.Unknown());
        }
        builder.invoke(1_000, 2L, "read", key, new Result.Unknown(), "n1", null);
        builder.ok(1_010, 2L, new Result.Value(seen));
        builder.nemesis(AgedKeys.readBack(1_020, retiredKeys, retiredKeys));
        History history = builder.build();
        Judgement judgement =
                new Judge()
                        .judge(
                                new RunRecord(
                                        history,
                                        List.of(),
                                        List.of("linearizable register"),
                                        Expectations.none()),
                                Bounds.defaults());
        assertThat(judgement.violated()).isNotEmpty();
        return RetiredKeyAdvice.of(history, judgement);
    }

    @Test
    void anEmptyRetiredKeyGetsTheOption() {
        assertThat(adviseAfterRead("old", null, 1).orElseThrow()).contains("old", "--fixed-keys");
    }

    @Test
    void expiryDoesNotExplainOtherViolations() {
        assertThat(adviseAfterRead("fresh", null, 1)).isEmpty();
        assertThat(adviseAfterRead("old", "v0", 1)).isEmpty();
        assertThat(adviseAfterRead("old", null, 0)).isEmpty();
    }
}
