package dev.ordeal.results.trace;

import dev.ordeal.results.record.RecordedExchange;

/// An exchange with its place in a trace.
///
/// @param parent the id of the request that caused it, or -1
/// @param operation the index of the operation for which it was made, or -1
/// @param depth 0 without a parent
/// @param isGuess whether the link to its parent, or else to its operation, rests only on values and times
public record Span(
        RecordedExchange exchange, int parent, int operation, int depth, boolean isGuess) {}
