package dev.ordeal.cli.terminal;

import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads durations such as `30s`, `500ms`, `2m`, `1h`.
public final class Durations implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        if (!text.matches("\\d{1,9}(ms|s|m|h)")) {
            throw new TypeConversionException(
                    "'" + text + "' is not a duration like 30s, 500ms, 2m or 1h");
        }
        return text.endsWith("ms")
                ? Duration.ofMillis(Long.parseLong(text.replace("ms", "")))
                : Duration.parse("PT" + text);
    }
}
