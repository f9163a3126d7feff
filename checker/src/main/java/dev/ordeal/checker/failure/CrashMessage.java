package dev.ordeal.checker.failure;

import static dev.ordeal.checker.failure.SanitizerReports.UNDEFINED_BEHAVIOUR;

import dev.ordeal.checker.failure.Frame.Origin;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The message with which the crash report of a C, C++ or Rust program begins.
///
/// @param endLine the index after its last line
/// @param quote its words, without what a logger puts before them
/// @param site what the message says about the crash. Its error is empty if the exit code names the error
/// @param place how much that site says about the place of the crash
record CrashMessage(Kind kind, int endLine, String quote, FailureSite site, Place place) {
    enum Place {
        /// The stack below the message adds nothing.
        EXACT,
        /// The site is a statement in a file. The stack adds its function.
        IN_FILE,
        /// Only the stack says where the program is at fault.
        UNKNOWN
    }

    enum Kind {
        /// The program cannot go on after it.
        FATAL,
        /// A signal, or the abort after a panic. It belongs to the message before it, if there is one.
        SIGNAL,
        /// A panic of Rust, or an assertion in an unknown form. The program may survive it.
        PANIC,
        /// A sanitizer goes on after it, unless it is told to halt.
        WARNING,
        /// The whole [report of a race][RaceReports], with its stacks. The program goes on after it, unless it is told to halt.
        RACE
    }

    private static final String ASSERTION = "failed assertion";
    private static final String SOURCE = "(?<path>[\\w./+-]+\\.(?:c|cc|cpp|cxx|h|hh|hpp|inc|tcc))";

    /// Only a line with one of these texts, or with the level F of glog, is matched against the patterns, because a log may have millions of lines.
    private static final List<String> KEYWORDS =
            List.of(
                    "ssert",
                    "ASSERT",
                    "Check failed",
                    "is not true",
                    "Guru",
                    "terminat",
                    "Sanitizer",
                    "DATA RACE",
                    "runtime error",
                    "panicked",
                    "signal",
                    "SIG",
                    "(): ",
                    "corrupt",
                    "detected");

    /// The failed assertions of glibc and libstdc++, musl, glog and Abseil, Redis, and PostgreSQL.
    private static final List<Pattern> ASSERTIONS =
            Stream.of(
                            "(?<![^ ])(?:[^ :]+: )?"
                                    + SOURCE
                                    + ":\\d+: (?<function>.*): Assertion [`'](?<text>.*)' failed",
                            "Assertion failed: (?<text>.*) \\("
                                    + SOURCE
                                    + ": (?<function>.*): \\d+\\)$",
                            "(?<= )"
                                    + SOURCE
                                    + ":\\d+] Check failed: (?<text>.*?)( \\(.* vs\\. .*)?$",
                            "(?<===> )" + SOURCE + ":\\d+ '(?<text>.*)' is not true",
                            "TRAP: (?:failed Assert|\\w+)\\(\"(?<text>.*)\"\\)?, File: \""
                                    + SOURCE
                                    + "\"")
                    .map(Pattern::compile)
                    .toList();

    /// The panics of Redis, and the level FATAL of glog.
    private static final List<Pattern> PANICS =
            Stream.of(
                            "Guru Meditation: (?<text>.*) #" + SOURCE + ":\\d+",
                            "^F\\d{4,8} [\\d:. ]+ " + SOURCE + ":\\d+] (?<text>.*)")
                    .map(Pattern::compile)
                    .toList();

    private static final Pattern OTHER_ASSERTION =
            Pattern.compile("(?i)assert.*\\bfail|\\bfailed\\b.*assert");

    private static final Pattern SOURCE_FILE = Pattern.compile("(?<![\\w./+-])" + SOURCE + "\\b");
    private static final Pattern ASSERT_WORD = Pattern.compile("(?i)\\b\\w*assert");

    private static final Pattern UNCAUGHT =
            Pattern.compile(
                    "terminate called after throwing an instance of '(?<type>.*)'"
                            + "|terminating (?:with|due to) uncaught exception of type (?<typeBeforeText>\\S+?)(?:: (?<text>.*))?$");

    private static final Pattern WHAT = Pattern.compile(" *what\\(\\): +(.*)");

    private static final Pattern SANITIZER =
            Pattern.compile(
                    "(?<level>ERROR|WARNING): \\w+Sanitizer: (?:attempting )?(?<error>[\\w -]+?)(?= on | \\(|:|$)");

    private static final Pattern SANITIZED_SIGNAL = Pattern.compile("SEGV|ABRT|BUS|ILL|FPE|TRAP");

    private static final Pattern DAMAGED_MEMORY =
            Pattern.compile(
                    "^((free|malloc|realloc|munmap_chunk|malloc_consolidate)\\(\\): |double free or corruption"
                            + "|corrupted (size|double-linked)|\\*\\*\\* (stack smashing|buffer overflow) detected).*");

    private static final Pattern SIGNAL =
            Pattern.compile(
                    "\\bcrashed by signal: \\d+|\\b(got|[Cc]aught|[Rr]eceived) (fatal )?signal:? (4|6|7|8|11)\\b"
                            + "|(?<=^\\*\\*\\* |^#  )SIG(SEGV|ABRT|BUS|ILL|FPE)\\b");

    /// Rust's runtime panics again when it cannot unwind the first panic.
    private static final Pattern SECOND_PANIC =
            Pattern.compile("panic in a (function that cannot unwind|destructor during cleanup)");

    /// Reads the message that begins at a line.
    static Optional<CrashMessage> read(List<String> lines, int index) {
        String line = lines.get(index);
        if (!line.startsWith("F") && KEYWORDS.stream().noneMatch(line::contains)) {
            return Optional.empty();
        }
        return RustTraces.at(lines, index)
                .map(panic -> ofRustPanic(panic, line))
                .or(() -> readStatement(ASSERTIONS, ASSERTION, line, index))
                .or(() -> readStatement(PANICS, "panic", line, index))
                .or(() -> find(UNCAUGHT, line).map(found -> ofUncaught(found, lines, index)))
                .or(() -> RaceReports.read(lines, index))
                .or(() -> find(SANITIZER, line).map(found -> ofSanitizer(found, index)))
                .or(() -> find(UNDEFINED_BEHAVIOUR, line).map(found -> ofUndefined(found, index)))
                .or(() -> find(DAMAGED_MEMORY, line).map(found -> ofExit(Kind.FATAL, found, index)))
                .or(() -> find(SIGNAL, line).map(found -> ofExit(Kind.SIGNAL, found, index)))
                .or(() -> readOtherAssertion(line, index));
    }

    private static Optional<Matcher> find(Pattern pattern, String line) {
        return Optional.of(pattern.matcher(line)).filter(Matcher::find);
    }

    private static CrashMessage ofRustPanic(StackTrace panic, String line) {
        Kind kind = SECOND_PANIC.matcher(panic.message()).matches() ? Kind.SIGNAL : Kind.PANIC;
        String quote = line.endsWith(":") ? line + " " + panic.message() : line;
        return new CrashMessage(kind, panic.endLine(), quote, panic.site(), Place.EXACT);
    }

    /// Reads a message that names its place in the source. If that is in the standard library, the caller is at fault.
    private static Optional<CrashMessage> readStatement(
            List<Pattern> forms, String error, String line, int index) {
        return forms.stream()
                .flatMap(form -> find(form, line).stream())
                .findFirst()
                .map(found -> {
                    String function =
                            found.namedGroups().containsKey("function")
                                    ? found.group("function")
                                    : "";
                    Frame frame =
                            NativeStack.toCallInSource(function, found.group("path"), "").frame();
                    Place ownPlace = function.isEmpty() ? Place.IN_FILE : Place.EXACT;
                    return new CrashMessage(
                            Kind.FATAL,
                            index + 1,
                            line.substring(found.start()),
                            new FailureSite("", error, frame.inWords(), found.group("text")),
                            frame.origin() == Origin.OWN ? ownPlace : Place.UNKNOWN);
                });
    }

    /// Reads any line that names a failed assertion and a source file of C or C++.
    private static Optional<CrashMessage> readOtherAssertion(String line, int index) {
        Matcher place = SOURCE_FILE.matcher(line);
        Matcher word = ASSERT_WORD.matcher(line);
        if (!word.find() || !OTHER_ASSERTION.matcher(line).find() || !place.find()) {
            return Optional.empty();
        }
        String quote = line.substring(Math.min(place.start(), word.start()));
        String file = Frame.fileName(place.group());
        FailureSite site = new FailureSite("", ASSERTION, file, quote.replace(place.group(), file));
        return Optional.of(new CrashMessage(Kind.PANIC, index + 1, quote, site, Place.IN_FILE));
    }

    private static CrashMessage ofUncaught(Matcher found, List<String> lines, int index) {
        Matcher what = WHAT.matcher(index + 1 < lines.size() ? lines.get(index + 1) : "");
        String type = orEmpty(found.group("type")) + orEmpty(found.group("typeBeforeText"));
        boolean hasWhat = what.matches();
        String text = hasWhat ? what.group(1) : orEmpty(found.group("text"));
        return new CrashMessage(
                Kind.FATAL,
                index + (hasWhat ? 2 : 1),
                hasWhat ? found.group() + ": " + text : found.group(),
                new FailureSite("", type, "", text),
                Place.UNKNOWN);
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }

    private static CrashMessage ofSanitizer(Matcher found, int index) {
        String error = found.group("error");
        Kind ofError = SANITIZED_SIGNAL.matcher(error).matches() ? Kind.SIGNAL : Kind.FATAL;
        return new CrashMessage(
                found.group("level").equals("ERROR") ? ofError : Kind.WARNING,
                index + 1,
                found.group(),
                new FailureSite("", error.replaceAll("0x\\p{XDigit}+|\\d+", "N"), "", ""),
                Place.UNKNOWN);
    }

    private static CrashMessage ofUndefined(Matcher found, int index) {
        String file = Frame.fileName(found.group("path"));
        // An id leaves out the numbers in a message, and must not depend on their signs either.
        String text = found.group("text").replaceAll("-(?=\\d)", "");
        FailureSite site = new FailureSite("", "undefined behaviour", file, text);
        return new CrashMessage(Kind.WARNING, index + 1, found.group(), site, Place.UNKNOWN);
    }

    /// Returns a message that names neither a place nor more of an error than the exit code does.
    private static CrashMessage ofExit(Kind kind, Matcher found, int index) {
        FailureSite site = new FailureSite("", "", "", found.group());
        return new CrashMessage(kind, index + 1, found.group(), site, Place.UNKNOWN);
    }
}
