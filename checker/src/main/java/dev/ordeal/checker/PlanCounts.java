package dev.ordeal.checker;

/// How much of its plan a run has tried. A count is 0 if the record does not have it.
///
/// @param missedOperations the planned operations that were not sent, because every client was busy
public record PlanCounts(
        int plannedOperations, int missedOperations, int plannedStrikes, int triedStrikes) {
    public int triedOperations() {
        return plannedOperations - missedOperations;
    }
}
