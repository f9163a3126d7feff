package dev.ordeal.search.regression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.Secrets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MaskedRegressionTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    panic: open-sesame-N refused by database | panic: *** refused by database
                    cannot reach redis://me:hunter@db now    | cannot reach redis://me:***@db now
                    FATAL api_key=abcdef is wrong            | FATAL api_key=*** is wrong
                    stale token: http://db:N/key             | stale token: http://db:N/key
                    """)
    void aMaskedMessageStillMatchesItsOriginal(String message, String masked) {
        Secrets.KNOWN.addVariable("DB_PASSWORD", "open-sesame-42");
        assertThat(MaskedRegression.masked(message)).isEqualTo(masked);
        assertThat(MaskedRegression.matches(masked, message)).isTrue();
        assertThat(MaskedRegression.matches(masked, "another " + message)).isFalse();
    }
}
