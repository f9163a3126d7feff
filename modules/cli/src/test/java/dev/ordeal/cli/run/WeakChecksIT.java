package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks whose description does not say enough, in a run and in `ordeal try`.
final class WeakChecksIT {
    private static final String WHERE =
            " --cluster virtual --system DIR/ordeal.yaml --results DIR/results";

    @TempDir private Path directory;

    /// @param keys further ones of the check `kept`
    private DescribedService service(String bug, String keys) throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "orders.py",
                """
                name: orders
                services:
                  app: {start: [python3, orders.py, "8000", BUG], ports: {client: 8000}}
                outside:
                  pay.example:
                    charges: {http: POST /charges, answer: {id: "{uuid}"}}
                operations:
                  buy:
                    steps:
                      - {http: "POST /orders/{value}"}
                      - {http: "POST /orders/{value}/pay"}
                checks:
                  kept: {each: buy, http: "GET /orders/{value}", wait: false KEYS}
                  charged once: {unique: /, in: charges}
                """
                        .replace("BUG", bug)
                        .replace("KEYS", keys));
        return service;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    none          | ''                                | 0 | VALID
                    loses-some    | , after_step: 1                   | 2 | Add  result: /results
                    loses-some    | , result: /results                | 2 | Add  after_step: 1
                    loses-some    | , result: /results, after_step: 1 | 1 | but was not found
                    charges-twice | ''                                | 1 | charged once:
                    """)
    void eachLineThatAVerdictNamesLeadsOn(String bug, String keys, int exitCode, String words)
            throws IOException {
        String run = "run operations --time 1s --rate 20 --keys 1 --seed 1 --faults none";
        assertThat(service(bug, keys).ordeal(exitCode, run + WHERE)).contains(words);
    }

    @Test
    void aResultThatNoHistoryCanHoldIsUnknown() throws IOException {
        assertThat(service("nests", "").ordeal(2, "try" + WHERE))
                .contains("neither done nor refused: buy");
    }

    @Test
    void tryShowsWhatACheckExpected() throws IOException {
        assertThat(
                        service("none", ", result: /results, where: {/ref: \"order {value}\"}")
                                .ordeal(1, "try" + WHERE))
                .containsSubsequence(
                        "check kept",
                        "expected a row with /ref = \"order 1\" for buy with value 1, and got [{\"ref\":\"1\"}]",
                        "VIOLATED",
                        "check charged once",
                        "holds");
    }

    @Test
    void tryShowsTheLogUnderAServerError() throws IOException {
        assertThat(service("raises", "").ordeal(2, "try" + WHERE))
                .containsSubsequence("< 500", "app | KeyError: 'price'", "not tested");
    }
}
