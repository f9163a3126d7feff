package dev.ordeal.checker.failure;

import java.util.List;
import java.util.regex.Pattern;

/// Recognizes the reports of sanitizers and of Go's race detector in a log. [NativeCrash] reads them.
public final class SanitizerReports {
    /// Matches the first line of a report of UndefinedBehaviorSanitizer. The headers of the C++ library have no extension.
    static final Pattern UNDEFINED_BEHAVIOUR =
            Pattern.compile(
                    "(?<![\\w./+-])(?<path>[\\w./+-]+(?:\\.(?:c|cc|cpp|cxx|h|hh|hpp|hxx|inc|inl|ipp|tcc)|/c\\+\\+/[\\w./+-]+))"
                            + ":\\d+(?::\\d+)?: runtime error: (?<text>.*)");

    /// Matches the first line of a report of Go, alone or behind the prefix of a logger, but not within a sentence.
    static final Pattern GO_RACE =
            Pattern.compile("(?<=^|[:\\]|\\dZ] |[=:]\")WARNING: DATA RACE(?=$|\"|\\\\n)");

    /// Matches the first line of the reports whose stack is printed only after its symbols have been resolved.
    private static final Pattern MEMORY_ERROR =
            Pattern.compile(
                    "ERROR: \\w+Sanitizer: |WARNING: MemorySanitizer: use-of-uninitialized-value");

    /// ThreadSanitizer also warns about its own setup, but without a process id.
    private static final Pattern THREAD_ERROR =
            Pattern.compile("WARNING: ThreadSanitizer: (data race$|.* \\(pid=\\d+\\))");

    private static final List<Pattern> FIRST_LINES =
            List.of(MEMORY_ERROR, THREAD_ERROR, GO_RACE, UNDEFINED_BEHAVIOUR);

    private SanitizerReports() {}

    /// Whether a report begins with this line.
    public static boolean isFirstLine(String line) {
        // A log may have millions of lines, and nearly all fail this cheap test.
        if (!line.contains("Sanitizer: ")
                && !line.contains("DATA RACE")
                && !line.contains("runtime error: ")) {
            return false;
        }
        String plain = StackTrace.plain(line);
        return FIRST_LINES.stream().anyMatch(form -> form.matcher(plain).find());
    }

    /// Whether the line with this index begins a report whose stack may still be missing. Resolving its symbols can take many seconds.
    public static boolean isUnfinished(List<String> lines, int index) {
        return MEMORY_ERROR.matcher(lines.get(index)).find()
                && lines.subList(index, lines.size()).stream()
                        .noneMatch(line -> line.contains("SUMMARY: "));
    }
}
