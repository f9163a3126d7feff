package dev.ordeal.checker;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// How the error of an operation of several requests says where it stopped. Clients write these texts, and the judge reads them.
public final class FlowErrors {
    /// The outcome is unknown, because a part was done. But the application has answered regularly, as a shop does that is sold out at checkout.
    public static final String REFUSED_HALFWAY = "refused after a change: ";

    public static final String NOT_LOGGED_IN = "not logged in: ";
    public static final String SESSION_REJECTED = "the session is not accepted: ";

    private static final Pattern PLACE =
            Pattern.compile(
                    "^(step \\d+, \\w+ \\S+: )?("
                            + NOT_LOGGED_IN
                            + "\\S+: \\w+ \\S+: |"
                            + SESSION_REJECTED
                            + ")?");

    private FlowErrors() {}

    public static boolean isRefusal(@Nullable String error) {
        return error != null && error.startsWith(REFUSED_HALFWAY);
    }

    /// The error of the request itself, without its step or log-in.
    static String ofRequest(String error) {
        return PLACE.matcher(error).replaceFirst("");
    }
}
