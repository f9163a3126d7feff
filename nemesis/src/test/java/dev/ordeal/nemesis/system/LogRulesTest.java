package dev.ordeal.nemesis.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LogRulesTest {
    private static final Pattern FAILURES = LogRules.anyOf(LogRules.USUAL.failures());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.lang.OutOfMemoryError: Java heap space",
                "Caused by: java.lang.OutOfMemoryError",
                "WARN giving up on java.lang.OutOfMemoryError: Metaspace",
                "ERROR OutOfMemoryError: Direct buffer memory",
                "May 12 db kernel: Out of memory",
                "could not fork because out of memory",
                "data may be lost: out of memory"
            })
    void aLackOfMemoryIsAFailure(String line) {
        assertThat(line).containsPattern(FAILURES);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "WARN choose what happens on OutOfMemoryError:  -XX:+ExitOnOutOfMemoryError",
                "To avoid java.lang.OutOfMemoryError: Metaspace, raise the limit",
                "a large cache can lead to an OutOfMemoryError",
                "without a limit the server may run out of memory",
                "keys are evicted if the server is out of memory"
            })
    void adviceAboutMemoryIsNone(String line) {
        assertThat(line).doesNotContainPattern(FAILURES);
    }
}
