package dev.ordeal.descriptions.operations;

import java.util.Set;

/// How an operation is carried out.
public sealed interface Call permits Flow, HttpCall, SqlCall {
    /// The names of the [Variables] that it needs from its operation.
    Set<String> variables();
}
