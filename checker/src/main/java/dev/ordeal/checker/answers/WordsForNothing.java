package dev.ordeal.checker.answers;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// How clients and stores say that there was nothing.
public final class WordsForNothing {
    private static final Pattern NILS = Pattern.compile("nil|null|none|undefined");

    private static final Pattern NOT_FOUND =
            Pattern.compile(
                    "(err|key|no|queue|stack|is)*(nokey|notfound|nosuchkey|notexists?|nonexistent|doesnotexist|keymissing|missing|absent|nonode|norows|redisnil|empty|suchelement)(queue|stack)?(error|exception)?");

    /// Parts of errors that say that the key is missing, and not a host or a table.
    private static final Pattern MISSING_KEY =
            Pattern.compile(
                    "(?i)\\b(KeyError|(no.?such.?(key|element)|NoNode)(s|Error|Exception)?(?![a-z])|no (rows|documents) in result|(record|leveldb:|pebble:) not found|code = NotFound|zk: node does not exist|cache.?miss|404:? not found|key( \\S+)?.?(not.?found|does not exist))");

    private WordsForNothing() {}

    /// Whether an answer is a word for nothing, as `(nil)` in Redis, `null` or `not found`.
    public static boolean isNothing(@Nullable Object answer) {
        return answer instanceof String text
                && (NILS.matcher(Status.plain(text)).matches() || isNotFound(text));
    }

    /// Whether a status or an error says that there was nothing, as `ErrNoKey` does.
    static boolean isNotFound(String text) {
        return NOT_FOUND.matcher(Status.plain(text)).matches();
    }

    /// The same for the whole text of an error: `KeyError: 'x'`.
    static boolean namesAMissingKey(String error) {
        return MISSING_KEY.matcher(error).find();
    }
}
