package dev.ordeal.nemesis.cluster.logs;

import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.checker.failure.NativeCrash;
import dev.ordeal.checker.failure.StackTrace;
import dev.ordeal.nemesis.cluster.ExitWords;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the stack trace or the crash report that belongs to a failure in a node's log, or to the node's end. A program logs many errors that it handles, so
/// the nearest trace need not be that one.
///
/// @param lines the log since the node's start
/// @param failures finds the lines that report a failure, such as a panic
public record CrashSites(List<String> lines, Predicate<String> failures) {
    private static final String LOGGED = "log line";

    /// The longest trace that is read around a failure.
    private static final int TRACE_LINES = 500;

    private static final Pattern EXIT_CODE = Pattern.compile("exit code (\\d{1,3})\\b");

    /// SIGILL, SIGBUS, SIGFPE, SIGKILL and SIGSEGV end a program without letting it say why.
    private static final Set<Integer> SUDDEN_ENDS = Set.of(132, 135, 136, 137, 139);

    /// What runtimes, their launchers and the simulation print below a trace.
    private static final Pattern TRAILER =
            Pattern.compile(
                    "Node\\.js v|exit status \\d|note: |Aborted|npm (ERR!|error) |ordeal: ");

    /// Why a node has ended.
    ///
    /// @param reason one line for the verdict
    /// @param firstLine the line of the log with which the reason begins, or the reason itself
    /// @param lastWords its [LastWords], which are the reason unless it has written the report of a native crash
    /// @param isInReport finds the indexes of the lines that belong to the report of a native crash
    public record End(
            String reason,
            String firstLine,
            String lastWords,
            FailureSite site,
            IntPredicate isInReport) {
        /// Returns an end without a crash report.
        public static End of(String lastWords, FailureSite site) {
            return new End(lastWords, lastWords, lastWords, site, index -> false);
        }
    }

    /// The site of a failure after which the node kept running.
    ///
    /// @param index of its line; negative if that is not in this log
    public FailureSite ofLine(int index, String line) {
        FailureSite ofTrace =
                traceOf(index)
                        .map(StackTrace::site)
                        .orElseGet(() -> new FailureSite("", LOGGED, "", line));
        if (hasTrace(index)) {
            return ofTrace;
        }
        return findReport(index)
                .map(crash -> crash.site(LOGGED).withAlias(ofTrace))
                .orElse(ofTrace);
    }

    /// Finds the report of a native crash or of a sanitizer that begins at a line.
    ///
    /// @param index negative if the line is not in this log
    public Optional<NativeCrash> findReport(int index) {
        if (index < 0) {
            return Optional.empty();
        }
        return NativeCrash.findAll(
                        lines.subList(index, Math.min(lines.size(), index + TRACE_LINES)))
                .stream()
                .filter(crash -> crash.belongsTo(0))
                .findFirst();
    }

    /// Explains the node's end by its last native crash report, or else by its [LastWords] and its last stack trace.
    ///
    /// @param exit how its process ended, as its host says
    /// @param recent so many of the last lines were written without a long silence between them
    /// @param firstLateLine the index of the first line that is late enough to begin the report of this end
    public End explainEnd(String exit, int recent, int firstLateLine) {
        String lastWords = new LastWords(lines, failures).reason(recent);
        FailureSite ofLastWords = ofEnd(exit, lastWords, recent);
        int code = parseCode(exit);
        return NativeCrash.findAll(lines.subList(firstLateLine, lines.size())).reversed().stream()
                .filter(crash -> crash.explains(code))
                .findFirst()
                .map(crash ->
                        new End(
                                crash.headline(),
                                lines.get(firstLateLine + crash.firstLine()).strip(),
                                lastWords,
                                crash.site(ExitWords.of(code)).withAlias(ofLastWords),
                                index -> crash.belongsTo(index - firstLateLine)))
                .orElseGet(() -> End.of(lastWords, ofLastWords));
    }

    /// Returns the exit code, or -1 if the host has named none.
    private static int parseCode(String exit) {
        Matcher number = EXIT_CODE.matcher(exit);
        return number.lookingAt() ? Integer.parseInt(number.group(1)) : -1;
    }

    public boolean hasTrace(int index) {
        return traceOf(index).isPresent();
    }

    private Optional<StackTrace> traceOf(int index) {
        if (index < 0) {
            return Optional.empty();
        }
        int from = Math.max(0, index - TRACE_LINES);
        return StackTrace.allIn(lines.subList(from, Math.min(lines.size(), index + TRACE_LINES)))
                .stream()
                .filter(trace -> trace.belongsTo(index - from))
                .reduce((announced, containing) -> containing);
    }

    /// The site of the node's end, without regard to reports of native crashes.
    ///
    /// @param exit how its process ended, as its host says
    /// @param reason its [LastWords]
    /// @param recent so many of the last lines were written without a long silence between them
    public FailureSite ofEnd(String exit, String reason, int recent) {
        int code = parseCode(exit);
        String error = code < 0 ? exit : ExitWords.of(code);
        if (SUDDEN_ENDS.contains(code)) {
            return new FailureSite("", error, "", failures.test(reason) ? reason : "");
        }
        return lastTrace(Math.max(0, lines.size() - recent))
                .map(StackTrace::site)
                .orElseGet(() -> new FailureSite("", error, "", reason));
    }

    /// The last trace, if it reports a recent failure or nothing after it gives another reason for the end.
    private Optional<StackTrace> lastTrace(int firstRecent) {
        List<StackTrace> traces = StackTrace.allIn(lines);
        if (traces.isEmpty()) {
            return Optional.empty();
        }
        StackTrace last = traces.getLast();
        for (int i = lines.size() - 1; i >= firstRecent; i--) {
            if (failures.test(lines.get(i)) && !LastWords.isFarewell(lines.get(i))) {
                if (last.belongsTo(i)) {
                    return Optional.of(last);
                }
                if (i >= last.endLine()) {
                    return Optional.empty();
                }
                break;
            }
        }
        List<String> after =
                lines.subList(last.endLine(), lines.size()).stream()
                        .filter(line -> !NodeLog.isContinuation(line))
                        .filter(line -> !TRAILER.matcher(line).lookingAt())
                        .toList();
        boolean isLastWord =
                after.isEmpty()
                        || (last.endLine() > firstRecent
                                && after.size() <= LastWords.MAX_ENTRIES
                                && LastWords.isFarewell(after.getLast()));
        return isLastWord ? Optional.of(last) : Optional.empty();
    }
}
