package dev.ordeal.nemesis.cluster.logs;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Chooses the lines of a node's log that messages quote.
public final class NodeLog {
    private static final char ESCAPE = 27;
    private static final Pattern COLOUR = Pattern.compile("\\e(?:\\[[0-9;:]*[mK]|\\(B)");

    private static final Pattern USAGE = Pattern.compile("(?i)usage\\b.*");

    /// A date, a time or a level behind spaces: some programs indent their whole log.
    private static final Pattern INDENTED_ENTRY =
            Pattern.compile(
                    "\\s+\\[?(\\d{4}[-/]\\d\\d[-/]|\\d\\d:\\d\\d:\\d\\d|(TRACE|DEBUG|INFO|WARN|WARNING|ERR|ERROR|FATAL)\\b)");

    private static final int LINES_BEFORE = 3;

    private static final Pattern FRAME = Pattern.compile("^\\s+at ");

    /// So many frames of a stack trace are quoted.
    private static final int FRAMES = 3;

    /// So many lines are quoted.
    public static final int LINES = 12;

    private static final int MAX_LENGTH = 500;

    private NodeLog() {}

    /// A line as it is quoted.
    public static String shown(String line) {
        String spaced = line.replace("\t", "    ");
        return spaced.length() <= MAX_LENGTH ? spaced : spaced.substring(0, MAX_LENGTH) + "…";
    }

    public static String withoutColours(String line) {
        return line.indexOf(ESCAPE) < 0 ? line : COLOUR.matcher(line).replaceAll("");
    }

    /// Whether a line belongs to the one before it, as a frame of a stack trace does.
    public static boolean isContinuation(String line) {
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
    public static String reason(List<String> lines, Predicate<String> failures) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (failures.test(lines.get(i))) {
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
    public static List<String> around(List<String> lines, String reason) {
        int at = lines.size() - 1;
        while (at >= 0
                && (reason.isEmpty()
                        || !reason.startsWith(lines.get(at).strip())
                        || lines.get(at).isBlank())) {
            at--;
        }
        return around(lines, at);
    }

    /// Returns the lines around the one with this index; for a negative index, the last lines.
    public static List<String> around(List<String> lines, int index) {
        int from = index < 0 ? lines.size() - LINES : index - LINES_BEFORE;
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
