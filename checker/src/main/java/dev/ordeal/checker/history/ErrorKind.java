package dev.ordeal.checker.history;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What the error of a described operation says about the application. The client knows it, and the history has it as `errorKind`.
public enum ErrorKind {
    /// A flow was refused after an earlier step had changed something.
    REFUSED_HALFWAY,

    /// HTTP 4xx or a violated constraint, which the description does not list under `refused`.
    REJECTED,

    /// Another response that is no sign of trouble: an HTTP status below 400, or an SQL error about the data.
    UNEXPECTED_RESPONSE,

    /// A response with `errors` of GraphQL that the description does not list.
    GRAPHQL_ERROR,

    /// HTTP 5xx, any other SQL error, or a step of a flow without a response.
    NOT_SERVED,

    /// An error without a status, such as a timeout or the text of a client program.
    OTHER;

    private static final Pattern CODE =
            Pattern.compile("HTTP (?<http>\\d)|SQLSTATE (?<sql>\\w\\w)");

    /// The kind of an error whose client states none, by the status with which its text begins.
    static ErrorKind ofError(@Nullable String error) {
        Matcher code = CODE.matcher(error == null ? "" : error);
        if (!code.lookingAt()) {
            return OTHER;
        }
        return code.group("http") == null
                ? ofSqlState(code.group("sql"))
                : ofStatus(100 * Integer.parseInt(code.group("http")));
    }

    /// The kind of an error with this HTTP status, which is 0 if there was no response.
    public static ErrorKind ofStatus(int status) {
        return switch (status / 100) {
            case 0 -> OTHER;
            case 4 -> REJECTED;
            case 5 -> NOT_SERVED;
            default -> UNEXPECTED_RESPONSE;
        };
    }

    public static ErrorKind ofSqlState(String state) {
        return switch (state.substring(0, Math.min(2, state.length()))) {
            case "23" -> REJECTED;
            // A data exception, and what a procedure raises in PostgreSQL and in MySQL.
            case "22", "P0", "45" -> UNEXPECTED_RESPONSE;
            default -> NOT_SERVED;
        };
    }

    /// As the history spells it.
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
