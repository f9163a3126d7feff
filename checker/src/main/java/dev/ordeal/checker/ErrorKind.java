package dev.ordeal.checker;

import dev.ordeal.checker.api.Internal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What the `error` of a described operation says about the application. The history has no other field for it, so this is the one place
/// that decodes the [codes][FlowErrors] at its start. The response body follows them, and is never read.
@Internal
public enum ErrorKind {
    /// A flow was refused after an earlier step had changed something.
    REFUSED_HALFWAY,

    /// HTTP 4xx or a violated constraint, which the description does not list under `refused`.
    REJECTED,

    /// Another response that is no sign of trouble: an HTTP status below 400, or an SQL error about the data.
    UNEXPECTED_RESPONSE,

    /// HTTP 5xx, any other SQL error, or a step of a flow without a response.
    NOT_SERVED,

    /// An error without a status, such as a timeout or the text of a client program.
    OTHER;

    private static final Pattern CODES =
            Pattern.compile(
                    "(?<place>(step \\d+, \\w+ \\S+: )?(%s\\S+: \\w+ \\S+: |%s)?)(HTTP (?<http>\\d)|SQLSTATE (?<sql>\\w\\w)|(?<unread>cannot keep |no /))?"
                            .formatted(FlowErrors.NOT_LOGGED_IN, FlowErrors.SESSION_REJECTED));

    public static ErrorKind of(@Nullable String error) {
        if (error == null) {
            return OTHER;
        }
        if (error.startsWith(FlowErrors.REFUSED_HALFWAY)) {
            return REFUSED_HALFWAY;
        }
        Matcher codes = CODES.matcher(error);
        boolean unused = codes.lookingAt(); // Every part is optional.
        if (codes.group("http") != null) {
            return switch (codes.group("http")) {
                case "4" -> REJECTED;
                case "5" -> NOT_SERVED;
                default -> UNEXPECTED_RESPONSE;
            };
        }
        if (codes.group("sql") != null) {
            return switch (codes.group("sql")) {
                case "23" -> REJECTED;
                // A data exception, and what a procedure raises in PostgreSQL and in MySQL.
                case "22", "P0", "45" -> UNEXPECTED_RESPONSE;
                default -> NOT_SERVED;
            };
        }
        if (codes.group("unread") != null) {
            return UNEXPECTED_RESPONSE;
        }
        return codes.group("place").isEmpty() ? OTHER : NOT_SERVED;
    }
}
