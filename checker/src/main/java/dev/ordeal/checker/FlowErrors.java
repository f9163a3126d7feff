package dev.ordeal.checker;

/// The words with which the `error` of an operation of several requests tells its reader where it stopped. They decide nothing: the
/// history has the kind of an error in a field.
public final class FlowErrors {
    /// The outcome is unknown, because a part was done. But the application has answered regularly, as a shop does that is sold out at checkout.
    public static final String REFUSED_HALFWAY = "refused after a change: ";

    public static final String NOT_LOGGED_IN = "not logged in: ";
    public static final String SESSION_REJECTED = "the session is not accepted: ";

    private FlowErrors() {}
}
