package dev.ordeal.workloads.explore;

/// A violation that a search has found, and a new process has repeated.
///
/// @param index of the try
/// @param run the directory of its record, with the shrunk `plan.json`
public record Discovery(int index, String cause, String sentence, String run) {}
