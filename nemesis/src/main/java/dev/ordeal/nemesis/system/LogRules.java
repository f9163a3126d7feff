package dev.ordeal.nemesis.system;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/// Which lines of a node's log report that the node failed: those with one of the `failures`, unless what is `allowed` is in them too. A
/// rule is a text, or between two slashes a regular expression: `/lost \d+ pages/`.
///
/// @param expected what some line of some run must have, or the runs do not test what they should
public record LogRules(List<String> failures, List<String> allowed, List<String> expected) {
    /// The error as it is reported, and not its name in the middle of a sentence.
    private static final String NO_MEMORY =
            "out of memory\\b|(?<=\\.)OutOfMemoryError\\b|(?<! on )OutOfMemoryError(?::|$| thrown)";

    /// The beginning of a clause about what has not happened: "may run", "to avoid an".
    private static final String ADVICE =
            "\\b(?:may|might|can|could|would|if|in case|avoid|prevent|risk) (?!not? )[a-z ]{0,24}(?:java\\.lang\\.)?";

    /// The level FATAL, except that of PostgreSQL, which is followed by two spaces and ends only a connection. Applications also quote it from
    /// their databases, so there it is a failure only if the process ends.
    public static final String LOG_LEVEL = "/\\bFATAL\\b(?!:  )/";

    /// What runtimes and libraries write when a program fails: Go, Rust, Java, C, PostgreSQL. Unless the process ends, these count
    /// only as the level of a line, or at the beginning of its message.
    public static final LogRules USUAL =
            new LogRules(
                    List.of(
                            "panic:",
                            "fatal error:",
                            "panicked at",
                            LOG_LEVEL,
                            "/\\bPANIC:  /",
                            "Exception in thread",
                            "/(?i)\\b(?=" + NO_MEMORY + ")(?<!" + ADVICE + ")/",
                            "AddressSanitizer"),
                    List.of());

    /// @throws IllegalArgumentException with a message for the user, if a rule is empty or no regular expression
    public LogRules {
        failures = List.copyOf(failures);
        allowed = List.copyOf(allowed);
        expected = List.copyOf(expected);
        failures.forEach(LogRules::pattern);
        allowed.forEach(LogRules::pattern);
        expected.forEach(LogRules::pattern);
    }

    /// Rules that expect nothing.
    public LogRules(List<String> failures, List<String> allowed) {
        this(failures, allowed, List.of());
    }

    public LogRules and(List<String> moreFailures, List<String> moreAllowed) {
        return new LogRules(joined(failures, moreFailures), joined(allowed, moreAllowed), expected);
    }

    /// The failures without the [usual][#USUAL] ones. A usual one that was added again stays, and so counts anywhere in a line.
    public List<String> ownFailures() {
        List<String> own = new ArrayList<>(failures);
        if (own.containsAll(USUAL.failures)) {
            USUAL.failures.forEach(own::remove);
        }
        return own;
    }

    public LogRules expecting(List<String> more) {
        return new LogRules(failures, allowed, joined(expected, more));
    }

    private static List<String> joined(List<String> some, List<String> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    /// The pattern for lines with one of these texts.
    public static Pattern anyOf(List<String> rules) {
        String any = rules.stream().map(rule -> "(?:" + pattern(rule) + ")").collect(joining("|"));
        return Pattern.compile(rules.isEmpty() ? "(?!)" : any);
    }

    /// The pattern for lines with this text.
    public static Pattern pattern(String rule) {
        if (rule.isBlank()) {
            throw new IllegalArgumentException(
                    "a log pattern is empty, so it would match every line");
        }
        if (rule.length() < 3 || !rule.startsWith("/") || !rule.endsWith("/")) {
            return Pattern.compile(Pattern.quote(rule));
        }
        try {
            return TypedPattern.compile(rule.substring(1, rule.length() - 1));
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    rule + " is no regular expression: " + e.getDescription(), e);
        }
    }
}
