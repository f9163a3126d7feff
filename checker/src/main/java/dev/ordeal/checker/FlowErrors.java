package dev.ordeal.checker;

import org.jspecify.annotations.Nullable;

/// The codes with which the `error` of an operation of several requests says where it stopped. They belong to the format of the history:
/// clients write them, and [ErrorKind] reads them.
public final class FlowErrors {
    /// The outcome is unknown, because a part was done. But the application has answered regularly, as a shop does that is sold out at checkout.
    public static final String REFUSED_HALFWAY = "refused after a change: ";

    public static final String NOT_LOGGED_IN = "not logged in: ";
    public static final String SESSION_REJECTED = "the session is not accepted: ";

    private FlowErrors() {}

    public static boolean isRefusal(@Nullable String error) {
        return ErrorKind.of(error) == ErrorKind.REFUSED_HALFWAY;
    }
}
