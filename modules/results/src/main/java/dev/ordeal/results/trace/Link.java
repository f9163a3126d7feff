package dev.ordeal.results.trace;

/// What an exchange was made for.
///
/// @param target the id of another exchange, or the index of an operation
record Link(int target, boolean isGuess) {}
