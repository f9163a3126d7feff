package dev.ordeal.nemesis.cluster.logs;

import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/// Reads the end of a log, however large that is.
public final class LogTail {
    private static final int MAX_BYTES = 16 << 10;

    private LogTail() {}

    /// The last lines that are not blank; none if there is no such file.
    public static List<String> of(Path log, int count) {
        try (InputStream in = new FileInputStream(log.toFile())) {
            in.skipNBytes(Math.max(0, log.toFile().length() - MAX_BYTES));
            List<String> lines =
                    new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .filter(line -> !line.isBlank())
                            .toList();
            return lines.subList(Math.max(0, lines.size() - count), lines.size());
        } catch (FileNotFoundException e) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
