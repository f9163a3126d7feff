package dev.ordeal.workloads.regression;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SecretsTest {
    private final Secrets secrets =
            new Secrets(
                    Map.of("DB_PASSWORD", "open-sesame-42", "HOST", "database")
                            .entrySet()
                            .stream());

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    panic: open-sesame-N refused by database | panic: *** refused by database
                    cannot reach redis://me:hunter@db now    | cannot reach redis://me:*** now
                    FATAL api_key=abcdef is wrong            | FATAL api_key=*** is wrong
                    stale token: http://db:N/key             | stale token: http://db:N/key
                    """)
    void aMaskedMessageStillMatchesItsOriginal(String message, String masked) {
        assertThat(secrets.masked(message)).isEqualTo(masked);
        assertThat(Secrets.matches(masked, message)).isTrue();
        assertThat(Secrets.matches(masked, "another " + message)).isFalse();
    }
}
