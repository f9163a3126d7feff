package dev.ordeal.results.report.timeline;

import dev.ordeal.checker.history.StrikeEffect;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/// Finds the strikes that added nothing, because another strike cut the same links, or held the same nodes down, for all of their
/// time. A report leaves them out where they would look like duplicates.
public final class CoveredStrikes {
    /// Puts each strike after those that cover it. Of two strikes with equal times, the one with the lower id covers the other.
    private static final Comparator<Timeline.Strike> OUTERMOST_FIRST =
            Comparator.comparingLong(Timeline.Strike::fromNanos)
                    .thenComparing(Timeline.Strike::toNanos, Comparator.reverseOrder())
                    .thenComparingInt(Timeline.Strike::id);

    private record Effect(String fault, String where) {}

    private CoveredStrikes() {}

    /// Whether a second strike of this sort changes nothing while the first is in force.
    private static boolean canBeCovered(Timeline.Strike strike) {
        return strike.effects().hasOnly(StrikeEffect.CUTS_LINKS)
                || (strike.steps().size() <= 1
                        && strike.effects()
                                .hasOnly(
                                        StrikeEffect.PAUSES,
                                        StrikeEffect.KILLS,
                                        StrikeEffect.STAYS_DOWN));
    }

    public static SortedSet<Integer> findIds(List<Timeline.Strike> strikes) {
        Map<Effect, Long> latestEndNanos = new HashMap<>();
        SortedSet<Integer> covered = new TreeSet<>();
        for (Timeline.Strike strike : strikes.stream().sorted(OUTERMOST_FIRST).toList()) {
            if (!canBeCovered(strike) || strike.where().isEmpty()) {
                continue;
            }
            Effect effect = new Effect(strike.fault(), strike.where());
            if (strike.toNanos() <= latestEndNanos.getOrDefault(effect, Long.MIN_VALUE)) {
                covered.add(strike.id());
            } else if (Boolean.TRUE.equals(strike.effective())) {
                latestEndNanos.put(effect, strike.toNanos());
            }
        }
        return covered;
    }
}
