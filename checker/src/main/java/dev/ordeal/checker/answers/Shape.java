package dev.ordeal.checker.answers;

import java.util.Set;

/// What answers look like. The shapes of an operation's answers say which [SecondReading]s are tried, and nothing else.
enum Shape {
    MISSING,
    NULL,

    TRUE,
    FALSE,
    ZERO,
    ONE,
    NEGATIVE,
    HTTP_CODE,
    OTHER_NUMBER,
    /// The argument again, or not.
    ECHO,
    NO_ECHO,
    /// A value of the key, or not.
    VALUE,
    NO_VALUE,
    /// Words or fields that say so.
    DONE,
    ABSENT,
    REFUSED,
    SQLSTATE,
    /// `"ok": false` and no reason, in the answer or in a line without one.
    NOT_OK,
    LINE_NOT_OK,
    /// `"ok": true` in the line.
    LINE_OK;

    private static final Set<Long> HTTP =
            Set.of(
                    200L, 201L, 202L, 204L, 400L, 401L, 403L, 404L, 408L, 409L, 410L, 412L, 423L,
                    429L, 500L, 502L, 503L, 504L);

    static Shape of(long number) {
        if (number < 0) {
            return NEGATIVE;
        }
        if (number <= 1) {
            return number == 0 ? ZERO : ONE;
        }
        return HTTP.contains(number) ? HTTP_CODE : OTHER_NUMBER;
    }
}
