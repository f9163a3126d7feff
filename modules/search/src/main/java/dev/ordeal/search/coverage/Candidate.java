package dev.ordeal.search.coverage;

import dev.ordeal.nemesis.fault.KillForGood;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The plan of a try.
///
/// @param whole with operations beyond the end, for a variant that runs longer
/// @param endNanos the length of its load
public record Candidate(Scenario whole, long endNanos) {
    public Scenario scenario() {
        return whole.until(endNanos);
    }

    /// Keeps the strikes before a time of the load, so that the run is the same until then. These follow.
    public Candidate continued(long cutNanos, List<Strike> tail, long newEndNanos) {
        List<Strike> strikes = new ArrayList<>();
        Stream.concat(
                        whole.plan().strikes().stream()
                                .filter(strike -> strike.atNanos() < cutNanos)
                                // The faults of a new tail may need every node.
                                .filter(strike -> !(strike.fault() instanceof KillForGood)),
                        tail.stream().sorted(Comparator.comparingLong(Strike::atNanos)))
                .forEach(strike -> strikes.add(strike.numbered(strikes.size() + 1)));
        return new Candidate(whole.withStrikes(strikes), newEndNanos);
    }

    public long longestNanos() {
        return whole.spec().time().toNanos();
    }
}
