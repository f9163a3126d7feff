package dev.ordeal.results.report.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.NemesisCodec;
import dev.ordeal.checker.history.Result;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ClaimAdviceTest {
    private static Optional<String> adviceAfterStaleRead(HistoryBuilder builder) {
        builder.invoke(10, 1L, "write", "x", new Result.Value("a"), "n1", null);
        builder.ok(20, 1L, new Result.Unknown());
        builder.invoke(30, 2L, "read", "x", new Result.Unknown(), "n2", null);
        builder.ok(40, 2L, new Result.Value(null));
        kill(builder, 50);
        History history = builder.build();
        RunRecord record =
                new RunRecord(
                        history, List.of(), List.of("linearizable register"), Expectations.none());
        return ClaimAdvice.of("register", history, new Judge().judge(record, Bounds.defaults()));
    }

    private static void kill(HistoryBuilder builder, long time) {
        builder.nemesis(
                NemesisCodec.read(
                        time,
                        "kill",
                        Map.of("phase", "strike", "strike", time, "nodes", List.of("n2"))));
    }

    @Test
    void namesTheClaimOnlyIfTheReadCameBeforeAllFaults() {
        assertThat(adviceAfterStaleRead(new HistoryBuilder()).orElseThrow())
                .contains("claims: {register: stale-reads}");

        HistoryBuilder disturbed = new HistoryBuilder();
        kill(disturbed, 5);
        assertThat(adviceAfterStaleRead(disturbed)).isEmpty();
    }
}
