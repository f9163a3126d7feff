package dev.ordeal.cli.terminal;

import dev.ordeal.checker.history.DurationText;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads durations such as `30s`, `500ms`, `1.5h` or `1m30s`.
public final class Durations implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        return DurationText.parse(text)
                .orElseThrow(() ->
                        new TypeConversionException(
                                "'" + text + "' is not a duration like 30s, 500ms, 2m or 1h"));
    }
}
