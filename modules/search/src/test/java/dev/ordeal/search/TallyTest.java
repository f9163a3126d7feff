package dev.ordeal.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.search.Tally.Conclusion;
import dev.ordeal.workloads.session.ExitCode;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TallyTest {
    /// It needs 4 tries, of which 3 are decided and at most half are undecided.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # valid | violated | undecided | failed | % that may fail | facts | conclusion
                    4 | 0 | 0 | 0 |     | ''                      | VALID
                    0 | 4 | 0 | 0 |     | ''                      | VALID
                    3 | 0 | 3 | 0 |     | ''                      | VALID
                    3 | 0 | 4 | 0 |     | ''                      | TOO_FEW_DECIDED
                    2 | 0 | 2 | 0 |     | ''                      | TOO_FEW_DECIDED
                    3 | 0 | 0 | 0 |     | ''                      | TOO_FEW_TRIES
                    0 | 0 | 0 | 0 | 0   | ''                      | TOO_FEW_TRIES
                    9 | 0 | 0 | 1 |     | ''                      | DOUBT
                    9 | 0 | 0 | 1 | 10  | ''                      | VALID
                    8 | 0 | 0 | 1 | 10  | ''                      | BROKEN
                    0 | 0 | 0 | 4 | 100 | ''                      | BROKEN
                    9 | 0 | 0 | 0 |     | NOT_EXERCISED           | NOT_EXERCISED
                    9 | 0 | 0 | 0 |     | DOUBT NOT_EXERCISED     | DOUBT
                    9 | 0 | 0 | 0 |     | INTERRUPTED DOUBT       | INTERRUPTED
                    0 | 1 | 0 | 3 | 0   | VIOLATION INTERRUPTED   | VIOLATION
                    """)
    void theWorstConclusionCounts(
            int valid,
            int violated,
            int undecided,
            int failed,
            @Nullable Integer failedPercent,
            String facts,
            Conclusion expected) {
        Tally tally =
                new Tally()
                        .count(ExitCode.VALID, valid)
                        .count(ExitCode.VIOLATED, violated)
                        .count(ExitCode.UNDECIDED, undecided)
                        .count(ExitCode.FAILED, failed);
        for (Conclusion fact : Conclusion.values()) {
            tally.note(fact, facts.contains(fact.name()));
        }
        OptionalInt mayFail =
                failedPercent == null ? OptionalInt.empty() : OptionalInt.of(failedPercent);

        assertThat(tally.conclusion(new Tally.Thresholds(4, 3, 50, mayFail))).isEqualTo(expected);
    }
}
