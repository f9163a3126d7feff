package dev.ordeal.search.triage;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The last few strikes of a plan, moved to its beginning. Most violations need only those, but a run without the earlier ones has another
/// leader and other times. So each ending comes with several seeds, which is cheap because it is short.
final class Endings {
    private static final int SEEDS = 6;

    /// The load that stays before the first strike.
    private static final long LEAD_NANOS = 500_000_000;

    private Endings() {}

    /// The last round of faults alone, with its speeds; empty if there is only one.
    static List<Scenario> ofLastRound(Scenario plan) {
        if (plan.laterRounds().isEmpty()) {
            return List.of();
        }
        // Evidence may show only in the recovery after the last round that had strikes.
        long lastNanos = plan.plan().strikes().stream().mapToLong(Strike::atNanos).max().orElse(0);
        long fromNanos = roundAt(plan, lastNanos).map(Timing.Round::atNanos).orElse(0L);
        List<Strike> last =
                plan.plan().strikes().stream()
                        .filter(strike -> strike.atNanos() >= fromNanos)
                        .toList();
        Scenario ending = from(fromNanos, plan, last);
        return IntStream.range(0, SEEDS)
                .mapToObj(more -> ending.withSeed(plan.spec().seed() + more))
                .toList();
    }

    static Optional<Timing.Round> roundAt(Scenario plan, long nanos) {
        return plan.laterRounds().reversed().stream()
                .filter(round -> round.atNanos() <= nanos)
                .findFirst();
    }

    /// The same plan with the speeds that it has at this time, and with its further rounds that much earlier.
    private static Scenario withRoundsFrom(long cut, Scenario plan) {
        Timing timing = plan.timing();
        if (timing == null) {
            return plan;
        }
        List<Timing.Round> later =
                plan.laterRounds().stream()
                        .filter(round -> round.atNanos() > cut)
                        .map(round ->
                                new Timing.Round(
                                        round.atNanos() - cut,
                                        round.latencyNanos(),
                                        round.syncNanos()))
                        .toList();
        return plan.withTiming(
                roundAt(plan, cut).map(timing::withSpeedsOf).orElse(timing).withLaterRounds(later));
    }

    /// The shortest first.
    static List<Scenario> of(Scenario plan) {
        List<Strike> strikes = plan.plan().strikes();
        List<Scenario> endings = new ArrayList<>();
        for (int kept = 1; kept <= Math.min(4, strikes.size() / 2); kept *= 2) {
            Scenario ending = with(plan, strikes.subList(strikes.size() - kept, strikes.size()));
            for (int more = 0; more < SEEDS; more++) {
                endings.add(ending.withSeed(plan.spec().seed() + more));
            }
        }
        return endings;
    }

    private static Scenario with(Scenario plan, List<Strike> last) {
        return from(Math.max(0, last.getFirst().atNanos() - LEAD_NANOS), plan, last);
    }

    /// The plan from this time on, with only these strikes.
    static Scenario from(long cut, Scenario plan, List<Strike> last) {
        Stream<Arrival> arrivals =
                plan.plan().arrivals().stream()
                        .filter(it -> it.atNanos() >= cut)
                        .map(it -> it.at(it.atNanos() - cut));
        List<Strike> strikes = last.stream().map(it -> it.beginningAt(it.atNanos() - cut)).toList();
        return withRoundsFrom(cut, plan)
                .withArrivals(arrivals)
                .withStrikes(strikes)
                .until(plan.spec().time().toNanos() - cut);
    }
}
