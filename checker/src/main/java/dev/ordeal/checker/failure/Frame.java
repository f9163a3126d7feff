package dev.ordeal.checker.failure;

import java.util.regex.Pattern;

/// One call of a stack trace.
///
/// @param function empty for anonymous functions and for code at the top level of a file
/// @param file empty if the name of the function includes its package
record Frame(String function, String file, Origin origin) {
    enum Origin {
        OWN,
        LIBRARY,
        /// The language's runtime or standard library.
        RUNTIME
    }

    /// Functions such as `assertTrue`, which fail on behalf of their callers.
    private static final Pattern RAISES_FOR_CALLER =
            Pattern.compile(
                    "(?i)(^|\\W)_*((assert|panic|fatal|must|require|raise|throw|ensure|verify)\\w*"
                            + "|check(State|Argument|NotNull)?|fail|die|abort|invariant|unreachable)$");

    /// Functions through which many parts of a program reach a library, such as the client of its database.
    private static final Pattern WRAPS_LIBRARY =
            Pattern.compile(
                    "(?i)(^|\\W)_*(query|sql|exec|execute|run|request|fetch|call|send|retry|tx|(in_?|with_?)?transaction"
                            + "|with_?(client|connection|retry|retries|lock))$");

    /// Frameworks have one such file in each of many directories.
    private static final Pattern COMMON_FILE_NAME =
            Pattern.compile("(__init__|views|models|serializers)\\.py|route\\.[jt]s");

    /// The name of a file without the directories, which differ between two checkouts.
    static String fileName(String path) {
        int slash = path.lastIndexOf('/');
        String name = path.substring(slash + 1);
        return slash > 0 && COMMON_FILE_NAME.matcher(name).matches()
                ? path.substring(path.lastIndexOf('/', slash - 1) + 1)
                : name;
    }

    boolean raisesForCaller() {
        return RAISES_FOR_CALLER.matcher(function).find();
    }

    boolean wrapsLibrary() {
        return WRAPS_LIBRARY.matcher(function).find();
    }

    String inWords() {
        return function.isEmpty() || file.isEmpty()
                ? function + file
                : function + " (" + file + ")";
    }
}
