package dev.ordeal.descriptions.operations;

import java.util.random.RandomGenerator;

/// When a request is sent a second time.
public enum Twice {
    NEVER,
    /// If the first copy gets no answer from the application.
    TIMEOUT,
    /// As [#TIMEOUT], and for one request in four.
    SOMETIMES,
    ALWAYS;

    /// What happens to one request.
    enum Copy {
        NONE,
        IF_UNANSWERED,
        /// On a second connection, before the first response is read: a double click.
        AT_ONCE,
        /// After the first response, as if that had been lost.
        AFTERWARDS
    }

    Copy draw(RandomGenerator random) {
        Copy certain = random.nextBoolean() ? Copy.AT_ONCE : Copy.AFTERWARDS;
        return switch (this) {
            case NEVER -> Copy.NONE;
            case TIMEOUT -> Copy.IF_UNANSWERED;
            case SOMETIMES -> random.nextInt(4) == 0 ? certain : Copy.IF_UNANSWERED;
            case ALWAYS -> certain;
        };
    }
}
