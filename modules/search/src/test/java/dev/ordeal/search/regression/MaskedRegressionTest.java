package dev.ordeal.search.regression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.Secrets;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.FaultClass;
import dev.ordeal.search.triage.Symptoms;
import dev.ordeal.virtual.protocol.Shapes;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
        BugId kept = MaskedRegression.masked(new BugId("store", "nodes", message, FaultClass.NONE));
        assertThat(kept.symptom()).isEqualTo(masked);
        assertThat(kept.isMaskedFormOf(message)).isTrue();
        assertThat(kept.isMaskedFormOf("another " + message)).isFalse();
    }

    /// The results module repeats the rules by which these classes drop numbers, so the two must not drift apart.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Zq7vKmX2wLpRt",
                "correct-horse-battery",
                "sk_live_WxyZabCde",
                "Quiet-x7y-beef-a-Lantern-ab12"
            })
    void nothingOfASecretIsLeftInAnEventOrASymptom(String secret) {
        Secrets secrets = new Secrets();
        secrets.add(secret);
        String line = "using " + secret + " now";
        String kind = line.replaceAll("[0-9]+", "N");

        assertThat(
                        List.of(
                                Shapes.ofLine(line),
                                kind,
                                Symptoms.withoutNumbers(line),
                                Symptoms.withoutNumbers(kind)))
                .map(secrets::masked)
                .isSubsetOf("using *** now", "using now", "using N now");
    }
}
