package dev.ordeal.search.triage;

import static dev.ordeal.search.strategy.Window.SECOND;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.application.BurstPlan;
import dev.ordeal.workloads.plan.Scenario;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Successive strikes of an application's plan with their operations, moved to its beginning. Its fault episodes are mostly independent, and
/// the damage of any one may show only in the final reads.
final class Excerpts {
    /// A strike without a trigger comes after the operations that prepare it.
    private static final long LEAD_NANOS = BurstPlan.BEFORE_IDLE_STRIKE_NANOS + SECOND;

    private static final int MAX_SUSPECTS = 2;

    private final Scenario plan;
    private final List<Strike> strikes;

    Excerpts(Scenario plan) {
        this.plan = plan;
        strikes =
                plan.plan().strikes().stream()
                        .sorted(Comparator.comparingLong(Strike::atNanos))
                        .toList();
    }

    /// For the first few of these times of the load, the last strike before it.
    List<Scenario> before(LongStream timesNanos) {
        return timesNanos
                .filter(nanos -> nanos < plan.spec().time().toNanos())
                .mapToInt(nanos ->
                        (int) strikes.stream().filter(strike -> strike.atNanos() <= nanos).count())
                .filter(begun -> begun > 0)
                .distinct()
                .limit(MAX_SUSPECTS)
                .mapToObj(begun -> of(begun - 1, begun))
                .toList();
    }

    /// Both halves, and then both with another seed; empty if there are fewer than two strikes.
    List<Scenario> halves() {
        if (strikes.size() < 2) {
            return List.of();
        }
        List<Scenario> halves =
                List.of(of(0, strikes.size() / 2), of(strikes.size() / 2, strikes.size()));
        return Stream.concat(
                        halves.stream(),
                        halves.stream().map(half -> half.withSeed(half.spec().seed() + 1)))
                .toList();
    }

    private Scenario of(int fromIndex, int toIndex) {
        List<Strike> kept = strikes.subList(fromIndex, toIndex);
        Strike first = kept.getFirst();
        long beginNanos = first.atNanos() - (first.trigger() == null ? LEAD_NANOS : 0);
        long endNanos =
                toIndex == strikes.size()
                        ? plan.spec().time().toNanos()
                        : Math.max(strikes.get(toIndex).atNanos(), kept.getLast().endNanos());
        Scenario part =
                plan.withArrivals(
                                plan.plan().arrivals().stream()
                                        .filter(arrival -> arrival.atNanos() >= beginNanos))
                        .until(endNanos);
        return Endings.from(Math.max(0, beginNanos - BurstPlan.WARM_UP_NANOS), part, kept);
    }
}
