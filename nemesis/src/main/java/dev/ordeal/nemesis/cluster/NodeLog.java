package dev.ordeal.nemesis.cluster;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Reads the growing log of a node line by line, and quotes it in messages. The file `node.log.times` beside it says when the log had which
/// length, so that the lines near an event can be found, whatever times the program writes.
final class NodeLog {
    private static final Pattern USAGE = Pattern.compile("(?i)usage\\b.*");

    /// A date, a time or a level behind spaces: some programs indent their whole log.
    private static final Pattern INDENTED_ENTRY =
            Pattern.compile(
                    "\\s+\\[?(\\d{4}[-/]\\d\\d[-/]|\\d\\d:\\d\\d:\\d\\d|(TRACE|DEBUG|INFO|WARN|WARNING|ERR|ERROR|FATAL)\\b)");

    /// Of a longer piece only the end is read.
    private static final int MAX_BYTES = 8 << 20;

    private static final int LINES_BEFORE = 3;

    private static final Pattern FRAME = Pattern.compile("^\\s+at ");

    /// So many frames of a stack trace are quoted.
    private static final int FRAMES = 3;

    /// So many lines are quoted.
    static final int LINES = 12;

    private final Path log;
    private final boolean isTimed;
    private long read;

    NodeLog(Path log) {
        this(log, /* isTimed= */ false);
    }

    /// @param isTimed whether its writer notes the times, which are exact then
    NodeLog(Path log, boolean isTimed) {
        this.isTimed = isTimed;
        this.log = log;
    }

    Path file() {
        return log;
    }

    /// The new lines. The last one may still grow, so it is left for later, unless `all` are complete.
    List<String> next(long nowNanos, boolean all) {
        if (log.toFile().length() == read) {
            return List.of(); // As mostly, and also while there is no file.
        }
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long length = file.length();
            if (length <= read) {
                read = Math.min(read, length);
                return List.of();
            }
            long from = Math.max(read, length - MAX_BYTES);
            byte[] bytes = new byte[(int) (length - from)];
            file.seek(from);
            file.readFully(bytes);
            int end = bytes.length;
            while (!all && end > 0 && bytes[end - 1] != '\n') {
                end--;
            }
            if (end == 0) {
                return List.of();
            }
            read = from + end;
            if (!isTimed) {
                Files.writeString(times(log), nowNanos + " " + read + "\n", CREATE, APPEND);
            }
            return new String(bytes, 0, end, StandardCharsets.UTF_8).lines().toList();
        } catch (FileNotFoundException e) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path times(Path log) {
        return log.resolveSibling(log.getFileName() + ".times");
    }

    /// Whether a line belongs to the one before it, as a frame of a stack trace does.
    static boolean isContinuation(String line) {
        return line.isBlank()
                || (Character.isWhitespace(line.charAt(0))
                        && !INDENTED_ENTRY.matcher(line).lookingAt());
    }

    /// The last line that is not part of a stack trace, nor of the help that a program prints after it has refused its flags.
    static String lastLine(List<String> lines) {
        List<String> told =
                lines.stream().filter(line -> !isContinuation(line)).map(String::strip).toList();
        int last = told.size() - 1;
        while (last > 0 && told.get(last).startsWith("-")) {
            last--;
        }
        if (last > 0 && USAGE.matcher(told.get(last)).matches()) {
            return told.get(last - 1);
        }
        return told.isEmpty() ? "" : told.getLast();
    }

    /// The line that says why a program ended: the last one that reports a failure, or else the last one of all.
    static String reason(List<String> lines, Pattern failures) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (failures.matcher(lines.get(i)).find()) {
                return whole(lines, i);
            }
        }
        return lastLine(lines);
    }

    /// Rust writes the place of a panic in one line, and what happened in the next.
    static String whole(List<String> lines, int i) {
        String line = lines.get(i).strip();
        return line.endsWith(":") && i + 1 < lines.size()
                ? line + " " + lines.get(i + 1).strip()
                : line;
    }

    /// The lines around the one with which this reason begins; without a reason, the last lines.
    static List<String> around(List<String> lines, String reason) {
        int at = lines.size() - 1;
        while (at >= 0
                && (reason.isEmpty()
                        || !reason.startsWith(lines.get(at).strip())
                        || lines.get(at).isBlank())) {
            at--;
        }
        int from = at < 0 ? lines.size() - LINES : at - LINES_BEFORE;
        return IntStream.range(Math.max(0, from), lines.size())
                .filter(line -> !isDeepFrame(lines, line))
                .limit(LINES)
                .mapToObj(lines::get)
                .filter(line -> !line.isBlank())
                .toList();
    }

    /// Whether a line is far down in a stack trace of Java. Such lines would leave no room for the cause under them.
    private static boolean isDeepFrame(List<String> lines, int line) {
        return line >= FRAMES
                && lines.subList(line - FRAMES, line + 1).stream().allMatch(FRAME.asPredicate());
    }
}
