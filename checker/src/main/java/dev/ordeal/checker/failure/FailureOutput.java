package dev.ordeal.checker.failure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What a program wrote when it failed, and how it ended. An [Excuse] looks for its evidence here.
///
/// The *statement* is the message with which the program failed: a panic, a failed assertion, a fatal line, or an exception with its
/// causes. An earlier error is not the reason for it: a program that logs a disk error, goes on, and then fails an assertion has a bug.
public final class FailureOutput {
    /// SIGILL, SIGBUS, SIGFPE and SIGSEGV. Not every host names the signal.
    private static final Pattern MEMORY_SIGNAL = Pattern.compile("exit code (132|135|136|139)\\b");

    /// Matches the report of an invalid memory access. Go, the JVM, Redis, shells and sanitizers catch SIGSEGV, so the exit code hides it.
    private static final Pattern MEMORY_ERROR =
            Pattern.compile(
                    "(\\[signal |^|^# +)SIG(SEGV|BUS|ILL|FPE)(: | \\()|Segmentation fault|ERROR: \\w+Sanitizer"
                            + "|crashed by signal: (4|7|8|11)\\b|double free or|stack smashing detected");

    /// A failed assertion of C or C++. It always ends the program, however much is written after it.
    private static final Pattern ABORTING_ASSERTION =
            Pattern.compile("Assertion .*failed|ASSERTION FAILED|Check failed: ");

    /// A failed assertion, or an error that the runtime raises for a mistake in the code.
    private static final Pattern DEFECT =
            Pattern.compile(
                    "AssertionError|(?i:\\b(assert(ion)?|invariant)\\b.*\\b(fail|violat|broken))|Check failed: "
                            + "|runtime error: |concurrent map |all goroutines are asleep|(of|on) closed channel"
                            + "|index out of bounds|on a `None` value|entered unreachable code"
                            + "|(NullPointer|IndexOutOfBounds|ClassCast|ConcurrentModification|Arithmetic)Exception"
                            + "|\\b(Key|Index|Type|Attribute|Name|UnboundLocal|ZeroDivision|Reference|NoMethod)Error\\b");

    private static final Pattern PANIC = Pattern.compile("panic: |panicked at");

    private static final Pattern FATAL_LEVEL =
            Pattern.compile(
                    "\\bCRITICAL\\b|\\blevel\"?[=:] ?\"?(fatal|panic)\\b|^F\\d{4} | C \\| |^terminate called");

    private static final Pattern EXCEPTION =
            Pattern.compile("^(Caused by: )?[\\w$.]*(Exception|Error)\\b[^ ]*( \\[\\w+])?(: |$)");

    /// A line that only says that the program ends, or that a runtime prints below a trace.
    private static final Pattern FAREWELL =
            Pattern.compile(
                    "(?i)\\b(exiting|shutting down|terminating|aborting|halting|giving up|can(not|'t) (continue|go on))\\b"
                            + "|^(Node\\.js v|exit status \\d|note: |Aborted|npm (ERR!|error) |}$)");

    /// The words of the operating system for a disk error, and those with which programs say that they could not store something.
    private static final Pattern DISK_ERROR =
            Pattern.compile(
                    "\\b(EIO|ENOSPC|EDQUOT|EROFS)\\b|(?i:"
                            + "input/output error|\\bi/?o[ _]?(error|failure)|\\berrno\\W{0,3}(5|28)\\b|no space|out of (disk )?space"
                            + "|quota exceeded|read-only file ?system|short write"
                            + "|(?<![\\w/.>])(disk|storage|device)(?![\\w./(]).{0,30}?\\b(fail|error|full|broken|fault|problem)"
                            + "|(?<![\\w/.])(f?(data)?sync|m?sync|flush|p?writ(e|ing)|persist|sav(e|ing))(\\(\\))?( [\\w./-]+){0,4}:? (failed|failure|error)"
                            + "|\\b(cannot|can't|could not|couldn't|unable to|failed( to)?|error( while| in| on)?:?) (f?(data)?sync|flush|writ|persist|sav|stor|renam|unlink|mkdir)"
                            + "|\\b(cannot|can't|could not|couldn't|unable to|failed to) (create|delete|remove|move|truncate)\\b.{0,30}?(\\b(file|dir|directory|folder)\\b| /)"
                            + "|\\b(cannot|can't|could not|couldn't|unable to|failed|error)\\b.{0,40}\\b(to|on) (the )?disk\\b)");

    /// The expression of an assertion that checks the result of a call on the disk, as `fsync(fd) == 0` does.
    private static final Pattern DISK_CALL =
            Pattern.compile("[`'\"(: !](f(data)?sync|p?write(v|64)?|ftruncate|rename) ?\\(");

    /// The part of an assertion's message that says nothing about its subject.
    private static final Pattern ASSERTION_WORDS =
            Pattern.compile("(?i)AssertionError|(assertion|check) failed|(?<=['`\"]) failed\\.?$");

    private static final Pattern DAMAGE =
            Pattern.compile(
                    "(?i)corrupt|damag|checksum|\\bcrc|truncat|\\btorn\\b|malformed|\\bEOF\\b|magic");

    /// The words with which a node says that it is not among the members. The last are those of etcd.
    private static final Pattern REMOVAL =
            Pattern.compile("(?i)\\bremoved\\b|(not|no longer) a member|failed to find local ID");

    private static final Pattern COMPLAINT =
            Pattern.compile(
                    "(?i)error|exception|fail|fatal|panic|\\bbug\\b|invalid|illegal|unexpected|unknown|impossible|corrupt|mismatch"
                            + "|inconsisten|violat|broken|\\b(bad|wrong|gap|cannot|out of)\\b");

    /// The codes from 128 on stand for signals.
    private static final Pattern PLAIN_EXIT =
            Pattern.compile("exit code (\\d{1,2}|1[01]\\d|12[0-7]|255)");

    private static final String SUCCESS = "exit code 0";
    private static final String ABORT = "exit code 134";
    private static final String BUS_ERROR = "exit code 135";

    /// The longest trace that is read around a statement.
    private static final int TRACE_LINES = 500;

    private final String exit;
    private final List<String> earlier;
    private final List<String> statement;
    private final List<String> memoryErrors;

    private FailureOutput(
            String exit, List<String> earlier, List<String> statement, List<String> memoryErrors) {
        this.exit = exit;
        this.earlier = earlier;
        this.statement = statement;
        this.memoryErrors = memoryErrors;
    }

    /// The output of a program that has ended.
    ///
    /// @param lines what it wrote since the fault began
    /// @param lastLines so many of them were written just before its end
    /// @param isFailure finds the lines that report a failure, such as a panic
    public static FailureOutput ofEnd(
            String exit, List<String> lines, int lastLines, Predicate<String> isFailure) {
        List<String> last = lines.subList(Math.max(0, lines.size() - lastLines), lines.size());
        OptionalInt index = findStatement(last, isFailure);
        return new FailureOutput(
                exit,
                List.copyOf(lines),
                index.isPresent() ? readStatement(last, index.getAsInt()) : List.of(),
                last.stream().filter(MEMORY_ERROR.asPredicate()).toList());
    }

    /// The output of a program that has reported a failure in the line with this index, and kept running.
    public static FailureOutput ofLine(List<String> lines, int index) {
        List<String> statement = readStatement(lines, index);
        return new FailureOutput(
                "",
                List.copyOf(lines.subList(0, index)),
                statement,
                statement.stream()
                        .filter(MEMORY_ERROR.asPredicate().or(SanitizerReports::isFirstLine))
                        .toList());
    }

    /// Whether a sentence about a program's end quotes a segmentation fault or the like.
    public static boolean quotesMemoryError(String sentence) {
        return MEMORY_SIGNAL.matcher(sentence).find() || MEMORY_ERROR.matcher(sentence).find();
    }

    /// A program that shuts down logs exceptions that it handles, so an exception counts only if it is the last thing written.
    private static OptionalInt findStatement(List<String> lines, Predicate<String> isFailure) {
        OptionalInt assertion =
                IntStream.range(0, lines.size())
                        .filter(i -> ABORTING_ASSERTION.matcher(lines.get(i)).find())
                        .findFirst();
        if (assertion.isPresent()) {
            return assertion;
        }
        boolean isLast = true;
        for (int i = lines.size() - 1; i >= 0; i--) {
            String line = lines.get(i);
            if (isIndented(line) || isFarewell(line)) {
                continue;
            }
            if (isFailure.test(line)
                    || FATAL_LEVEL.matcher(line).find()
                    || reportsDiskError(line)
                    || (isLast && (EXCEPTION.matcher(line).find() || isDefect(line)))) {
                return OptionalInt.of(i);
            }
            isLast = false;
        }
        return OptionalInt.empty();
    }

    /// Returns the line with this index, and the messages in its stack trace, in the order of the log.
    private static List<String> readStatement(List<String> lines, int index) {
        int from = Math.max(0, index - TRACE_LINES);
        List<String> near = lines.subList(from, Math.min(lines.size(), index + TRACE_LINES));
        int own = index - from;
        Optional<StackTrace> trace =
                StackTrace.allIn(near).stream()
                        .filter(candidate -> candidate.belongsTo(own))
                        .reduce((announced, containing) -> containing);
        List<String> messages = new ArrayList<>();
        for (int i = 0; i < near.size(); i++) {
            String line = near.get(i);
            // Rust writes the place of a panic in one line, and what happened in the next.
            boolean endsPanic =
                    i == own + 1
                            && near.get(own).endsWith(":")
                            && PANIC.matcher(near.get(own)).find();
            boolean isInTrace = trace.isPresent() && trace.get().belongsTo(i);
            if (i == own || endsPanic || (isInTrace && EXCEPTION.matcher(line).find())) {
                messages.add(line.strip());
            }
        }
        return messages;
    }

    private static boolean isIndented(String line) {
        return line.isBlank() || Character.isWhitespace(line.charAt(0));
    }

    private static boolean isFarewell(String line) {
        return FAREWELL.matcher(line).find() && !isDefect(line) && !reportsDiskError(line);
    }

    private static boolean isDefect(String line) {
        return DEFECT.matcher(line).find();
    }

    private static boolean reportsDiskError(String line) {
        return DISK_ERROR.matcher(ASSERTION_WORDS.matcher(line).replaceAll("")).find()
                || (ABORTING_ASSERTION.matcher(line).find() && DISK_CALL.matcher(line).find());
    }

    /// Whether it had a segmentation fault or the like.
    public boolean hasMemoryError() {
        return !exit.equals(SUCCESS)
                && (MEMORY_SIGNAL.matcher(exit).find() || !memoryErrors.isEmpty());
    }

    boolean hasBusError() {
        return exit.startsWith(BUS_ERROR)
                || memoryErrors.stream().anyMatch(line -> line.contains("SIGBUS"));
    }

    /// Whether its statement is a failed assertion, or an error such as a null pointer or an index out of range.
    boolean hasDefect() {
        return !exit.equals(SUCCESS) && statement.stream().anyMatch(FailureOutput::isDefect);
    }

    /// Whether it had a memory error or a defect, or has aborted.
    public boolean isCrash() {
        return hasMemoryError() || hasDefect() || exit.startsWith(ABORT);
    }

    boolean isPanic() {
        return statement.stream().anyMatch(PANIC.asPredicate());
    }

    /// The lines that report its crash. A program that dies of a signal makes no statement about that.
    public List<String> crashLines() {
        return MEMORY_SIGNAL.matcher(exit).find() && !hasDefect()
                ? memoryErrors
                : Stream.concat(statement.stream(), memoryErrors.stream()).toList();
    }

    /// Returns the line in which it gives a disk error as its reason. Without a statement, any line since the fault began will do. A plain
    /// exit that gives no reason at all is a refusal too, with an empty line.
    Optional<String> findDiskError() {
        if (statement.stream().allMatch(FailureOutput::isFarewell)) {
            return earlier.reversed().stream()
                    .filter(FailureOutput::reportsDiskError)
                    .findFirst()
                    .or(() -> Optional.of("").filter(none -> isPlainExit()));
        }
        // Python prints the error that was being handled above the one that the handler raised.
        List<String> reasons =
                isDefect(statement.getLast()) ? List.of(statement.getLast()) : statement;
        return reasons.stream().filter(FailureOutput::reportsDiskError).findFirst();
    }

    /// Whether it chose to exit, and its last line is no complaint about something else.
    private boolean isPlainExit() {
        return PLAIN_EXIT.matcher(exit).matches()
                && (earlier.isEmpty() || !COMPLAINT.matcher(earlier.getLast()).find());
    }

    Optional<String> findDamage() {
        return statement.stream().filter(DAMAGE.asPredicate()).findFirst();
    }

    Optional<String> findRemoval() {
        return statement.stream().filter(REMOVAL.asPredicate()).findFirst();
    }
}
