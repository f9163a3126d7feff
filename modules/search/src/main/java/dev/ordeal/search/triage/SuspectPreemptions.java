package dev.ordeal.search.triage;

import dev.ordeal.checker.history.History;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.results.report.timeline.Timeline;
import java.util.Comparator;
import java.util.List;

/// Guesses which of the many preemptions of a run has caused a violation. Most races need only one or two, which have held the
/// thread of an operation in the evidence, or were close to one.
final class SuspectPreemptions {
    /// Each guess has this many of the closest preemptions.
    private static final List<Integer> SIZES = List.of(2, 3, SuspectStrikes.FEW);

    private SuspectPreemptions() {}

    /// Returns sets of strikes that may be enough, the likeliest first. Each has all strikes of other faults, in the order of time.
    ///
    /// @param struck the effective strikes before the evidence was complete, in the order of time
    /// @param operations those of the evidence. Without any, the latest preemptions are suspected
    static List<List<Timeline.Strike>> listGuesses(
            List<Timeline.Strike> struck, List<Integer> operations, History history) {
        List<Timeline.Strike> ranked =
                struck.reversed().stream()
                        .filter(SuspectPreemptions::isPreemption)
                        .sorted(
                                Comparator.comparingLong(strike ->
                                        operations.stream()
                                                .mapToLong(i -> measureDistance(strike, i, history))
                                                .min()
                                                .orElse(0)))
                        .toList();
        return SIZES.stream()
                .map(size -> ranked.stream().limit(size).toList())
                .filter(kept -> !kept.isEmpty())
                .map(kept ->
                        struck.stream()
                                .filter(strike -> !isPreemption(strike) || kept.contains(strike))
                                .toList())
                .toList();
    }

    private static boolean isPreemption(Timeline.Strike strike) {
        return strike.kind().equals(CallFault.PREEMPT.kind());
    }

    /// Returns the gap in nanoseconds between a preemption and an operation, or 0 if they partly overlap. A preemption inside the operation
    /// may have held its thread, so it gets a negative value: the less time it leaves uncovered, the lower.
    private static long measureDistance(Timeline.Strike strike, int operation, History history) {
        long leadNanos = strike.fromNanos() - history.invokedNanos(operation);
        long tailNanos =
                Math.min(history.returnedNanos(operation), history.endNanos()) - strike.toNanos();
        if (leadNanos >= 0 && tailNanos >= 0) {
            return Long.MIN_VALUE + leadNanos + tailNanos;
        }
        return Math.max(
                0,
                Math.max(
                        history.invokedNanos(operation) - strike.toNanos(),
                        strike.fromNanos() - history.returnedNanos(operation)));
    }
}
