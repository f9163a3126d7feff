package dev.ordeal.checker.diagnosis;

import java.util.List;

/// All that the reads of one key have missed.
///
/// @param impossibleReads the reads that returned what no write explains
record KeyMisses(Unit unit, List<Miss> misses, List<Integer> impossibleReads) {
    /// What the changes of a key are called.
    enum Unit {
        WRITE,
        ELEMENT,
        /// A count shows how much is missing, but not which increments.
        INCREMENT
    }
}
