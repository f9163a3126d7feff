package dev.ordeal.checker.history;

import dev.ordeal.checker.api.Internal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Recovers the kind of an error from its text, for histories before format 3, which stored it in no other form. The pattern describes
/// what those releases wrote, so it never changes. The response body follows the codes, and is never read.
@Internal
public final class LegacyErrors {
    private static final Pattern CODES =
            Pattern.compile(
                    "(?<place>(step \\d+, \\w+ \\S+: )?(not logged in: \\S+: \\w+ \\S+: |the session is not accepted: )?)(HTTP (?<http>\\d)|SQLSTATE (?<sql>\\w\\w)|(?<unread>cannot keep |no /))?");

    private LegacyErrors() {}

    public static ErrorKind kindOf(@Nullable String error) {
        if (error == null) {
            return ErrorKind.OTHER;
        }
        if (error.startsWith("refused after a change: ")) {
            return ErrorKind.REFUSED_HALFWAY;
        }
        Matcher codes = CODES.matcher(error);
        boolean unused = codes.lookingAt(); // Every part is optional.
        if (codes.group("http") != null) {
            return ErrorKind.ofStatus(100 * Integer.parseInt(codes.group("http")));
        }
        if (codes.group("sql") != null) {
            return ErrorKind.ofSqlState(codes.group("sql"));
        }
        if (codes.group("unread") != null) {
            return ErrorKind.UNEXPECTED_RESPONSE;
        }
        return codes.group("place").isEmpty() ? ErrorKind.OTHER : ErrorKind.NOT_SERVED;
    }
}
