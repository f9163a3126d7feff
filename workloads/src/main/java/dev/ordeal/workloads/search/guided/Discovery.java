package dev.ordeal.workloads.search.guided;

/// A violation that a search has found, and a new process has repeated.
///
/// @param index of the try
/// @param run the directory of its record, with the shrunk `plan.json`
/// @param cpuSeconds what the command had used on this machine when the try was judged
/// @param hasPowerFailure whether the shrunk plan has one
public record Discovery(
        int index,
        String cause,
        String sentence,
        String run,
        long cpuSeconds,
        boolean hasPowerFailure) {
    /// A missing fsync can look like any other bug, so it stands for no try in which the power stayed on.
    boolean explains(Observation seen) {
        return cause.equals(seen.cause()) && (!hasPowerFailure || seen.hasPowerFailure());
    }
}
