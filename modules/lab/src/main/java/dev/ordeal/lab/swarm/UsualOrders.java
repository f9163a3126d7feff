package dev.ordeal.lab.swarm;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The part of the operators' orders that our correct service carries out in drawn runs. Most fail because of the faults. A service that
/// hardly ever transfers its leadership or removes a member is restless: nothing else shows it.
final class UsualOrders {
    /// The number of orders of a kind, as `happenings` names it. Those that failed have this ending.
    private static final String FAILED = " that failed";

    /// The usual part, measured in 1,000 runs.
    private static final List<Map.Entry<String, Double>> DONE =
            List.of(entry("transfers", 0.37), entry("removals", 0.65), entry("additions", 0.17));

    /// Fewer orders say little, because a run has many or none.
    private static final int FEW_ORDERS = 200;

    /// So much less than usual is no accident.
    private static final double LEAST = 0.4;

    private UsualOrders() {}

    /// Which orders hardly ever succeeded; empty if enough did, or if there were few.
    static List<String> neglected(Map<String, Long> coverage) {
        List<String> neglected = new ArrayList<>();
        for (Map.Entry<String, Double> each : DONE) {
            String order = each.getKey();
            double usual = each.getValue();
            long asked = coverage.getOrDefault(order, 0L);
            long done = asked - coverage.getOrDefault(order + FAILED, 0L);
            if (asked >= FEW_ORDERS && done < LEAST * usual * asked) {
                neglected.add(
                        String.format(
                                Locale.ROOT,
                                "only %,d of %,d %s succeeded, and usually %.0f %% do",
                                done,
                                asked,
                                order,
                                100 * usual));
            }
        }
        return neglected;
    }
}
