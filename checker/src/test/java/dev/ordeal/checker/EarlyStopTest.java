package dev.ordeal.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs whose load `--stop-on-violation` has ended.
final class EarlyStopTest {
    @ParameterizedTest
    @CsvSource({
        "on time, 1, the run tested something",
        "a violation was seen, 1, run again without --stop-on-violation",
        "a violation was seen, 2, phantom read"
    })
    void aViolationThatTheRecordDoesNotConfirmLeavesTheRunUndecided(
            String reason, String read, String sentence) {
        HistoryBuilder log = new HistoryBuilder();
        log.invoke(0, 0, "write", "k", "1");
        log.ok(1, 0);
        log.invoke(2, 0, "read", "k");
        log.returned(3, 0, read);
        log.nemesis(new LoadEnded(4, 4, 4, 2, 0, reason));
        RunRecord run =
                new RunRecord(
                        log.build(),
                        List.of(),
                        List.of("linearizable register"),
                        Expectations.none());

        assertThat(new Judge().judge(run, Bounds.defaults()).verdict().sentence())
                .contains(sentence);
    }
}
