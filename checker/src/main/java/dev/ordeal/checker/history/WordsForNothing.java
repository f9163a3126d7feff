package dev.ordeal.checker.history;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// How clients and stores say that there was nothing.
public final class WordsForNothing {
    private static final Pattern NILS = Pattern.compile("nil|null|none|undefined");

    private static final Pattern NOT_FOUND =
            Pattern.compile(
                    "(err|key|no|queue|stack|is)*(nokey|notfound|nosuchkey|notexists?|nonexistent|doesnotexist|keymissing|missing|absent|nonode|norows|redisnil|empty|suchelement)(queue|stack)?(error|exception)?");

    private WordsForNothing() {}

    /// Whether an answer is a word for nothing, as `(nil)` in Redis, `null` or `not found`.
    static boolean isNothing(@Nullable Object answer) {
        return answer instanceof String text
                && (NILS.matcher(Vocabulary.plain(text)).matches() || isNotFound(text));
    }

    /// Whether a status or an error says that there was nothing, as `ErrNoKey` does.
    public static boolean isNotFound(String text) {
        return NOT_FOUND.matcher(Vocabulary.plain(text)).matches();
    }
}
