package dev.ordeal.nemesis.cluster.logs;

import dev.ordeal.checker.failure.StackTrace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Says from its log why a program ended: the first error that led to its end, with its cause. The last line is often only a farewell,
/// such as "Exiting JVM with code 1".
public final class LastWords {
    /// How libraries for logs mark an error, and how Python begins one.
    private static final Pattern ERROR =
            Pattern.compile(
                    "\\b(ERROR|SEVERE|CRITICAL)\\b|\\blevel\"?[=:] ?\"?(error|fatal|panic)\\b"
                            + "|\\[(?i:err|error|crit|critical|emerg|fatal|ftl)]|^[EF]\\d{4} |\"s\":\"[EF]\""
                            + "|\\.\\d{3} # (Bad|Can't|Error|Failed|Fatal|Unable|Unrecoverable) "
                            + "|^[Ee]rror\\b|^Traceback \\(");

    private static final Pattern EXCEPTION =
            Pattern.compile("^[\\w$.]*(Exception|Error|Throwable)(: |$)");
    private static final Pattern FAREWELL =
            Pattern.compile(
                    "(?i)\\b(exiting|shutting down|shut down|shutdown|stopped|exit code)\\b");
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");
    private static final Pattern CARET = Pattern.compile("\\s*\\^+\\s*");
    private static final Pattern END_OF_BOX = Pattern.compile(" +\\+-+");
    private static final String CAUSED_BY = "Caused by: ";
    private static final String TRACEBACK = "Traceback (";

    /// An error counts if it is among so many last entries.
    static final int MAX_ENTRIES = 40;

    /// A line of a log with the stack traces under it.
    ///
    /// @param line its place in the log
    /// @param words the line, and the deepest cause in its traces
    private record Entry(int line, String words) {
        /// The same for an error that comes again at another time.
        String shape() {
            return NUMBER.matcher(words).replaceAll("N");
        }
    }

    private final List<String> lines;
    private final Predicate<String> failures;
    private final List<Entry> entries = new ArrayList<>();

    /// @param failures finds the lines that report a failure, such as a panic
    public LastWords(List<String> lines, Predicate<String> failures) {
        this.lines = lines;
        this.failures = failures;
        for (int start = 0; start < lines.size(); ) {
            int end = endOfEntry(start);
            entries.add(new Entry(start, words(start, end)));
            start = end;
        }
    }

    /// The first error at the end of the log, then what ended the program if that says more. Without an error it is the [last
    /// reason][NodeLog#reason].
    ///
    /// @param recent so many of the last lines were written without a long silence between them
    public String reason(int recent) {
        return uncaughtInNodeJs().or(this::ofPythonGroup).orElseGet(() -> firstError(recent));
    }

    /// Node.js marks the statement that threw with a caret, prints the error below it, and ends with its own version.
    private Optional<String> uncaughtInNodeJs() {
        if (!NodeLog.lastLine(lines).startsWith("Node.js v")) {
            return Optional.empty();
        }
        List<String> belowCaret =
                lines.reversed().stream()
                        .takeWhile(line -> !CARET.matcher(line).matches())
                        .toList()
                        .reversed();
        return belowCaret.size() == lines.size()
                ? Optional.empty()
                : belowCaret.stream().filter(line -> !line.isBlank()).findFirst();
    }

    /// Python prints an exception group in a box, of which all lines are indented.
    private Optional<String> ofPythonGroup() {
        if (lines.isEmpty() || !END_OF_BOX.matcher(lines.getLast()).matches()) {
            return Optional.empty();
        }
        return StackTrace.allIn(lines).reversed().stream()
                .findFirst()
                .filter(trace -> trace.belongsTo(lines.size() - 1))
                .map(StackTrace::headline);
    }

    private String firstError(int recent) {
        List<String> shapes = entries.stream().map(Entry::shape).toList();
        for (int i = Math.max(0, entries.size() - MAX_ENTRIES); i < entries.size(); i++) {
            Entry entry = entries.get(i);
            // The program has outlived an error that it writes again and again.
            if ((isError(entry.line) || isFailure(entry))
                    && entry.line >= lines.size() - recent
                    && Collections.frequency(shapes, shapes.get(i)) == 1) {
                return withEnd(entry);
            }
        }
        return NodeLog.reason(lines, failures);
    }

    private boolean isFailure(Entry entry) {
        return failures.test(lines.get(entry.line)) || failures.test(entry.words);
    }

    /// An earlier error may have nothing to do with the end, so the last failure or line is left out only if it is a farewell.
    private String withEnd(Entry first) {
        List<Entry> failed = entries.stream().filter(this::isFailure).toList();
        if (!failed.isEmpty() && failed.getLast().line >= first.line) {
            return joined(first, failed.getLast().words);
        }
        String last = NodeLog.lastLine(lines);
        boolean isOfFirst = first.equals(entries.getLast());
        return isOfFirst || isFarewell(last) ? first.words : joined(first, last);
    }

    /// Whether a line only says that the program ends.
    static boolean isFarewell(String line) {
        return FAREWELL.matcher(line).find();
    }

    private static String joined(Entry first, String last) {
        return first.words.contains(last) ? first.words : first.words + "; at last: " + last;
    }

    private int endOfEntry(int start) {
        boolean lacksException = lines.get(start).startsWith(TRACEBACK);
        int end = start + 1;
        for (; end < lines.size(); end++) {
            String line = lines.get(end);
            if (NodeLog.isContinuation(line)) {
                continue;
            }
            if (line.startsWith(TRACEBACK) && end == start + 1 && isError(start)) {
                lacksException = true;
            } else if (lacksException) {
                // Python names the exception under its trace.
                return end + 1;
            } else if (!line.startsWith(CAUSED_BY) && !EXCEPTION.matcher(line).find()) {
                break;
            }
        }
        return end;
    }

    private boolean isError(int line) {
        return ERROR.matcher(lines.get(line)).find() || failures.test(lines.get(line));
    }

    private String words(int start, int end) {
        String head = lines.get(start).strip();
        String cause = "";
        for (String line : lines.subList(start + 1, end)) {
            if (!NodeLog.isContinuation(line)) {
                cause = line.startsWith(CAUSED_BY) ? line.substring(CAUSED_BY.length()) : line;
            }
        }
        if (cause.isEmpty()) {
            return NodeLog.whole(lines, start);
        }
        if (head.startsWith(TRACEBACK)) {
            return cause;
        }
        return head + (head.endsWith(":") ? " " : ", caused by ") + cause;
    }
}
