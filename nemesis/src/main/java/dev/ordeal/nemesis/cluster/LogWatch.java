package dev.ordeal.nemesis.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/// Tells whether a line with a pattern was appended to one of some log files since this object was made.
final class LogWatch implements BooleanSupplier {
    private final Map<Path, Long> earlierSizes = new LinkedHashMap<>();
    private final Pattern pattern;

    LogWatch(List<Path> logs, Pattern pattern) {
        this.pattern = pattern;
        logs.forEach(log -> earlierSizes.put(log, log.toFile().length()));
    }

    @Override
    public boolean getAsBoolean() {
        return earlierSizes.entrySet().stream()
                .anyMatch(log -> hasMatchAfter(log.getKey(), log.getValue()));
    }

    private boolean hasMatchAfter(Path log, long offset) {
        if (log.toFile().length() <= offset) {
            return false;
        }
        try (FileInputStream bytes = new FileInputStream(log.toFile());
                BufferedReader reader = new BufferedReader(new InputStreamReader(bytes, UTF_8))) {
            bytes.skipNBytes(offset);
            return reader.lines().anyMatch(pattern.asPredicate());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
