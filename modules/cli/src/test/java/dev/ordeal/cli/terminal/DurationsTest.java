package dev.ordeal.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

final class DurationsTest {
    @ParameterizedTest
    @CsvSource({
        "30s,30000",
        "500ms,500",
        "2m,120000",
        "1h,3600000",
        "90s,90000",
        "2.5s,2500",
        ".5s,500",
        "1m30s,90000",
        "1h 30m,5400000",
        "1.5h,5400000",
        "30 s,30000",
        "1d,86400000",
        "3000us,3"
    })
    void readsANumberWithAUnit(String text, long millis) {
        assertThat(new Durations().convert(text)).isEqualTo(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "30",
                "s",
                "-1s",
                "1,5s",
                "30  s",
                "1m30",
                "1.2.3s",
                "1y",
                "99999999999s",
                "999999999h",
                ""
            })
    void rejectsOtherTextWithAnExample(String text) {
        assertThatExceptionOfType(TypeConversionException.class)
                .isThrownBy(() -> new Durations().convert(text))
                .withMessage("'" + text + "' is not a duration like 30s, 500ms, 2m or 1h");
    }
}
