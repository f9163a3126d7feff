package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A store that answers with status 200 for a key that it does not have, and whose keys may expire.
final class MissingKeysIT {
    private static final String RUN =
            "run register --cluster virtual --system DIR/ordeal.yaml --results DIR/results --seed 1 ";
    private static final String SHORT_RUN = RUN + "--time 3s --rate 20 --keys 4";
    private static final String EMPTY = "{}";
    private static final String NOT_FOUND = "{\"found\": false}";
    private static final int FOR_EVER = 1_000_000;

    @TempDir private Path directory;

    private DescribedService describe(String missing, int lifetimeSeconds, String reading)
            throws IOException {
        DescribedService store = new DescribedService(directory);
        store.write(
                "cache.py",
                """
                nodes: 1
                ports: {client: 8000}
                start: [python3, -S, cache.py, '%s', "%s"]
                claims: {register: linearizable}
                lacks: [cas]
                operations:
                  read: {http: "GET /{key}", %s}
                  write: {http: "PUT /{key}/{value}"}
                """
                        .formatted(
                                missing.replace("{", "{{").replace("}", "}}"),
                                lifetimeSeconds,
                                reading));
        return store;
    }

    @Test
    void aCorrectStoreIsValidOnceItsAnswersAreExplained() throws IOException {
        describe(EMPTY, FOR_EVER, "result: /value").ordeal(0, SHORT_RUN);

        assertThat(describe(NOT_FOUND, FOR_EVER, "result: /value").ordeal(2, SHORT_RUN))
                .contains("an answer that the description does not explain", "absent: [200 TEXT]");
        describe(NOT_FOUND, FOR_EVER, "result: /value, absent: [200 found]").ordeal(0, SHORT_RUN);
    }

    @ParameterizedTest
    @ValueSource(strings = {EMPTY, NOT_FOUND})
    void aMisspeltPointerIsAnError(String missing) throws IOException {
        assertThat(describe(missing, FOR_EVER, "result: /vaule").ordeal(255, SHORT_RUN))
                .contains("no /vaule in");
    }

    @Test
    void lostWritesAreNeverValid() throws IOException {
        String withKills = RUN + "--time 10s --rate 20 --keys 4 --faults kill";

        describe(EMPTY, FOR_EVER, "result: /value").ordeal(1, withKills);
        assertThat(describe(NOT_FOUND, FOR_EVER, "result: /value").ordeal(255, withKills))
                .contains("absent:");
        describe(NOT_FOUND, FOR_EVER, "result: /value, absent: [200 found]").ordeal(1, withKills);
    }

    @Test
    void aKeyThatIsNeverWrittenDoesNotBlameTheStore() throws IOException {
        String manyKeys = RUN + "--time 1s --rate 20 --keys 50";

        describe(EMPTY, FOR_EVER, "result: /value").ordeal(0, manyKeys);
        assertThat(describe(NOT_FOUND, FOR_EVER, "result: /value").ordeal(255, manyKeys))
                .contains("absent:");
    }

    @Test
    void theAdviceOnARetiredKeyThatExpiredMakesTheRunValid() throws IOException {
        DescribedService store = describe(EMPTY, 12, "result: /value");
        String longRun = RUN + "--time 32s --keys 2";

        assertThat(store.ordeal(1, longRun)).contains("had retired", "--fixed-keys");
        store.ordeal(0, longRun + " --fixed-keys");
    }
}
