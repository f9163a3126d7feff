package dev.ordeal.checker;

import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.LegacyErrors;
import org.jspecify.annotations.Nullable;

/// The words with which the `error` of an operation of several requests tells its reader where it stopped. They decide nothing: the
/// history has the kind of an error in a field.
public final class FlowErrors {
    /// The outcome is unknown, because a part was done. But the application has answered regularly, as a shop does that is sold out at checkout.
    public static final String REFUSED_HALFWAY = "refused after a change: ";

    public static final String NOT_LOGGED_IN = "not logged in: ";
    public static final String SESSION_REJECTED = "the session is not accepted: ";

    private FlowErrors() {}

    /// For the errors of histories before format 3.
    public static boolean isRefusal(@Nullable String error) {
        return LegacyErrors.kindOf(error) == ErrorKind.REFUSED_HALFWAY;
    }
}
