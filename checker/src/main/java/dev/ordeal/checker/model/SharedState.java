package dev.ordeal.checker.model;

/// A state that has most of its memory in common with the one before it.
public interface SharedState {
    /// About how much memory one more such state takes.
    long ownBytes();
}
