package dev.ordeal.search.coverage;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.KillForGood;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// The plan of a try.
///
/// @param whole with operations beyond the end, for a variant that runs longer
/// @param endNanos the length of its load
public record Candidate(Scenario whole, long endNanos) {
    private static final int MIN_OPERATIONS_OF_TAIL = 20;

    /// Returns the try that runs the whole of a plan.
    public static Candidate of(Scenario plan) {
        return new Candidate(plan, plan.spec().time().toNanos());
    }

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

    /// Returns the try with all faults lifted `nanos` after the beginning of its load, and their triggers disarmed. The load then goes on
    /// until the cluster has served again, for at most `maxRecoveryNanos`.
    public Candidate endingFaultsAt(long nanos, long maxRecoveryNanos) {
        Timing timing = Objects.requireNonNull(whole.timing());
        Timing.Round recovery = new Timing.Round(nanos, timing.latencyNanos(), timing.syncNanos());
        List<Timing.Round> rounds =
                Stream.concat(
                                timing.laterRounds().stream().filter(it -> it.atNanos() < nanos),
                                Stream.of(recovery))
                        .toList();
        List<Strike> earlier =
                whole.strikes().stream().filter(strike -> strike.atNanos() < nanos).toList();
        return new Candidate(
                whole.withStrikes(earlier)
                        .withTiming(timing.withLaterRounds(rounds).endingAtRecovery()),
                Math.min(longestNanos(), nanos + maxRecoveryNanos));
    }

    /// Removes the rounds that begin after the cut, because they would lift the faults of a new tail.
    public Candidate withoutRoundsAfter(long cutNanos) {
        Timing timing = whole.timing();
        if (timing == null) {
            return this;
        }
        List<Timing.Round> kept =
                timing.laterRounds().stream().filter(it -> it.atNanos() <= cutNanos).toList();
        return new Candidate(whole.withTiming(timing.withLaterRounds(kept)), endNanos);
    }

    /// Finds the last time of the load after which enough operations are left for a new tail; negative if there is none.
    public long findLastCut() {
        List<Arrival> arrivals = whole.plan().arrivals();
        int index = arrivals.size() - MIN_OPERATIONS_OF_TAIL;
        return index < 0 ? -1 : arrivals.get(index).atNanos();
    }

    public long longestNanos() {
        return whole.spec().time().toNanos();
    }
}
