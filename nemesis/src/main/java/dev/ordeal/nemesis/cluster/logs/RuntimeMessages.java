package dev.ordeal.nemesis.cluster.logs;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Tells a failure that a runtime or a logger has printed from a line that only mentions one of the [built-in
/// patterns][dev.ordeal.nemesis.system.LogRules#USUAL], such as a list of log levels.
public final class RuntimeMessages {
    /// These forms cannot be a part of a sentence, so they count anywhere in a line.
    private static final Pattern UNMISTAKABLE =
            Pattern.compile(
                    "thread '.*' (\\(\\d+\\) )?panicked at|Exception in thread \"|\\bPANIC:  "
                            + "|ERROR: AddressSanitizer|AddressSanitizer:DEADLYSIGNAL"
                            + "|java\\.lang\\.OutOfMemoryError(: | thrown)");

    /// These count at the beginning of a message.
    private static final Pattern BEGINNING =
            Pattern.compile(
                    "(?<![\\w.'-])(panic:(?! *(true|false)$)|fatal error:|panicked at|Exception in thread"
                            + "|(java\\.lang\\.)?OutOfMemoryError(:|$)"
                            + "|(?i:out of memory)( *([:.,;(!\"]|$)| (when|while|in|trying|allocating|for)\\b))");

    private static final Pattern FATAL = Pattern.compile("\\bFATAL\\b(?!:  |[,=])");

    private static final Pattern FATAL_FIELD =
            Pattern.compile(
                    "^\\{.*\"(level|levelname|lvl|severity|log\\.level)\": ?\"FATAL\"|(^| )(level|lvl|severity)=\"?FATAL\\b");

    private static final Pattern ROUTINE_LEVEL =
            Pattern.compile(
                    "\\b(TRACE|DEBUG|INFO|NOTICE)\\b|(\\[|\\blevel\"?[=:] ?\"?)(trace|debug|info|notice)\\b");

    private static final Pattern OTHER_LEVEL =
            Pattern.compile(ROUTINE_LEVEL + "|\\b(WARN|WARNING|ERROR)\\b");

    /// What a logger puts between its own fields and the message.
    private static final Pattern SEPARATOR =
            Pattern.compile("([:\\]|]| -) $|\\b(msg|message)\"?[=:] ?\"$");

    /// A word of a sentence, as opposed to a time, a level, a dotted name or a field with its value.
    private static final Pattern WORD =
            Pattern.compile(
                    "(?<!\\S)(?!(Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)\\b)\\(?[A-Za-z][a-z_]+[,:]?(?!\\S)");

    private static final Pattern BRACKETS = Pattern.compile("\\[[^\\]]*]");

    private RuntimeMessages() {}

    /// Whether the line begins with a failure, apart from what a logger puts before a message.
    public static boolean beginsWithFailure(String line) {
        if (UNMISTAKABLE.matcher(line).find()) {
            return true;
        }
        Matcher failure = BEGINNING.matcher(line);
        if (NodeLog.isContinuation(line) || !failure.find()) {
            return false;
        }
        String before = line.substring(0, failure.start());
        return !ROUTINE_LEVEL.matcher(before).find()
                && (countWords(before) == 0 || SEPARATOR.matcher(before).find());
    }

    /// Whether FATAL is the level of the line: the first level in it, before the words of its message.
    public static boolean hasFatalLevel(String line) {
        Matcher field = FATAL_FIELD.matcher(line);
        if (field.find()) {
            String before = line.substring(0, field.start());
            return countWords(before) == 0 && !OTHER_LEVEL.matcher(before).find();
        }
        Matcher level = FATAL.matcher(line);
        if (!level.find()) {
            return false;
        }
        String before = line.substring(0, level.start());
        boolean isValue = before.matches(".*(= ?\"?|\": ?\"|, )") || level.end() == line.length();
        if (isValue || OTHER_LEVEL.matcher(before).find()) {
            return before.isEmpty();
        }
        // One word may be the name of a thread or of the program.
        return countWords(before) <= 1 || before.endsWith("]: ");
    }

    private static long countWords(String text) {
        return WORD.matcher(BRACKETS.matcher(text).replaceAll(" ")).results().count();
    }
}
