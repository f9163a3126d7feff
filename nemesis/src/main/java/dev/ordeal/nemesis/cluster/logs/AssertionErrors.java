package dev.ordeal.nemesis.cluster.logs;

import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.checker.failure.StackTrace;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds the `AssertionError`s that a program on the JVM, in Python or in Node.js logs with their stacks, also as the cause of another
/// exception. A line that only mentions the name has no stack below it.
public final class AssertionErrors {
    private static final String NAME = "AssertionError";

    /// Matches a frame of the JVM or of Node.js, or the line that stands for the frames which a cause shares with its wrapper.
    private static final Pattern FRAME =
            Pattern.compile(
                    "(^|\\s)\\sat [^\\s(]+\\.[\\w$<>-]+\\([^()]*\\)|^\\s+at .*:\\d+:\\d+\\)?( \\{)?$"
                            + "|\\s\\.\\.\\. \\d+ (more|common frames omitted)");

    /// Matches the class in the first line of an exception. Later names in that line belong to its message.
    private static final Pattern THROWN_CLASS =
            Pattern.compile(
                    "(?<![\\w$.])((?:[a-z_]\\w*\\.)+[\\w$]*(?:Exception|Error|Throwable)"
                            + "|(?<=^|^Caused by: )(?:[a-z_]\\w*\\.)+[A-Z][\\w$]*|^\\w*(?:Exception|Error))(?: \\[\\w+])?(?::|$)");

    /// Matches what may stand before the class if the message below it has several lines.
    private static final Pattern CHAIN_PREFIX =
            Pattern.compile("\\s*((Caused by|Wrapped by|Suppressed): )?");

    private static final Pattern PYTHON_ERROR = Pattern.compile("[ |]*" + NAME + "(:|$)");
    private static final Pattern PYTHON_FRAME = Pattern.compile("[ |]+File \".*\", line \\d+");

    /// Matches the JSON of Logback and Log4j 2, which has the class and the frames in fields of their own.
    private static final Pattern AS_FIELDS =
            Pattern.compile(
                    "\"(className|name)\" ?: ?\"java\\.lang\\.AssertionError\".*\"(stepArray|extendedStackTrace)\"");

    /// Matches an escaped line break, and the beginning of a text in JSON or logfmt.
    private static final Pattern EMBEDDED_LINE_START =
            Pattern.compile("(\\\\r)?\\\\n|(?<=[:=] ?)\"");

    /// A stack follows its exception within this many lines. The message of a failed comparison may have several.
    private static final int MAX_MESSAGE_LINES = 30;

    private static final int MAX_TRACE_LINES = 500;

    /// An `AssertionError` in a log.
    ///
    /// @param index of the line that names it
    /// @param outermostIndex of the line that begins its trace, which is that of another exception if it is a cause
    /// @param site null unless the whole trace is in one line, which is kept only in part
    public record Found(int index, int outermostIndex, @Nullable FailureSite site) {}

    private AssertionErrors() {}

    /// Finds the error that the last line of a log has completed.
    ///
    /// @param lines the log so far, as it is [shown][NodeLog#shown]
    /// @param lastLine its last line in full
    public static Optional<Found> findAtEnd(List<String> lines, String lastLine) {
        int last = lines.size() - 1;
        if (isEmbeddedIn(lastLine)) {
            FailureSite site =
                    StackTrace.allIn(List.of(lastLine)).stream()
                            .findFirst()
                            .map(StackTrace::site)
                            .orElse(null);
            return Optional.of(new Found(last, last, site));
        }
        return findErrorLine(lines, last).stream()
                .mapToObj(index -> new Found(index, findOutermost(lines, index), null))
                .findFirst();
    }

    /// Whether a structured log line has such an error and its stack.
    private static boolean isEmbeddedIn(String line) {
        if (!line.contains(NAME)) {
            return false;
        }
        List<String> embedded = List.of(EMBEDDED_LINE_START.split(line.replace("\\t", "    ")));
        List<String> unquoted =
                embedded.stream()
                        .map(text -> text.replaceFirst("(?<!\\\\)\".*", "").replace("\\\"", "\""))
                        .toList();
        return AS_FIELDS.matcher(line).find()
                || (line.contains("\\n")
                        && IntStream.range(1, unquoted.size())
                                .anyMatch(last -> findErrorLine(unquoted, last).isPresent()));
    }

    /// Finds the line of the error that the line at `last` completes. Python names an error below its stack, and the others above it.
    private static OptionalInt findErrorLine(List<String> lines, int last) {
        String line = lines.get(last);
        if (line.contains(NAME)
                && PYTHON_ERROR.matcher(stripColours(line)).lookingAt()
                && followsPythonFrame(lines, last)) {
            return OptionalInt.of(last);
        }
        if (!isFrame(line)) {
            return OptionalInt.empty();
        }
        for (int i = last - 1; i >= Math.max(0, last - MAX_MESSAGE_LINES); i--) {
            String above = stripColours(lines.get(i));
            if (isFrame(above)) {
                break;
            }
            Matcher thrown = THROWN_CLASS.matcher(above);
            if (thrown.find()) {
                boolean ownsStack =
                        i == last - 1
                                || CHAIN_PREFIX.matcher(above).region(0, thrown.start()).matches();
                boolean isAssertion = List.of(NAME, "java.lang." + NAME).contains(thrown.group(1));
                return ownsStack && isAssertion ? OptionalInt.of(i) : OptionalInt.empty();
            }
        }
        return OptionalInt.empty();
    }

    private static String stripColours(String line) {
        return NodeLog.withoutColours(line).stripTrailing();
    }

    private static boolean isFrame(String line) {
        return (line.contains(" at ") || line.contains(" ... "))
                && FRAME.matcher(NodeLog.withoutColours(line)).find();
    }

    private static boolean followsPythonFrame(List<String> lines, int index) {
        return lines.subList(Math.max(0, index - MAX_MESSAGE_LINES), index).reversed().stream()
                .takeWhile(line -> line.startsWith(" "))
                .anyMatch(line -> PYTHON_FRAME.matcher(line).lookingAt());
    }

    /// Finds the line above all frames and causes that precede an error.
    private static int findOutermost(List<String> lines, int index) {
        int first = followsPythonFrame(lines, index) ? index - 1 : index;
        while (first > Math.max(0, index - MAX_TRACE_LINES) && isInsideTrace(lines.get(first))) {
            first--;
        }
        return first;
    }

    private static boolean isInsideTrace(String line) {
        return NodeLog.isContinuation(line)
                || line.startsWith("Caused by: ")
                || line.startsWith("Traceback (");
    }
}
