package dev.ordeal.descriptions.operations;

import java.util.Set;

/// How an operation is carried out.
public sealed interface Call permits Flow, HttpCall, SqlCall {
    /// The names of the [Variables] that it needs from its operation.
    Set<String> variables();

    /// Whether the server can recognize a repetition of all that it changes, by `{client}` and `{request_number}`.
    default boolean isNumbered() {
        return variables().containsAll(Set.of(Variables.CLIENT, Variables.REQUEST_NUMBER));
    }
}
