package dev.ordeal.workloads.search.strategy;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.search.Rng;
import java.util.ArrayList;
import java.util.List;

/// Fills a window with short strikes, each soon after the one before, so that most hit a cluster that is still recovering. It is for
/// systems whose every second is expensive: the other strategies wait for events, and leave most of their window calm.
public final class QuickSuccession {
    private QuickSuccession() {}

    /// Empty if the window has none of its faults, or the user has set the pace.
    public static List<Strike> drawStrikes(Window window) {
        List<List<Fault>> crashes = listVariants(window, Weights.QUICK_CRASHES);
        List<List<Fault>> isolations = listVariants(window, Weights.QUICK_ISOLATIONS);
        List<Strike> strikes = new ArrayList<>();
        if ((crashes.isEmpty() && isolations.isEmpty()) || window.pace() != null) {
            return strikes;
        }
        Rng rng = window.rng();
        long electionNanos = window.electionNanos();
        // A restart costs about the same in all such systems, but the time of a strike costs more
        // the slower their elections are.
        int crashPercent =
                Math.clamp(
                        3 * electionNanos / Window.SECOND,
                        Weights.QUICK_MIN_CRASH_PERCENT,
                        Weights.QUICK_MAX_CRASH_PERCENT);
        long atNanos = window.fromNanos() + drawGap(window);
        while (atNanos < window.toNanos()) {
            long minNanos =
                    rng.percent(Weights.NOTICEABLE_DURATION_PERCENT)
                            ? electionNanos / 2
                            : 10 * Window.MILLI;
            boolean isCrash =
                    isolations.isEmpty() || (!crashes.isEmpty() && rng.percent(crashPercent));
            Fault fault = rng.oneOf(rng.oneOf(isCrash ? crashes : isolations));
            Strike strike =
                    window.strike(atNanos, rng.logBetween(minNanos, 2 * electionNanos), fault);
            strikes.add(strike);
            atNanos = strike.endNanos() + drawGap(window);
        }
        return strikes;
    }

    /// Lists the variants of each of these kinds that the window has.
    private static List<List<Fault>> listVariants(Window window, List<String> kinds) {
        return kinds.stream()
                .map(kind -> window.faults(List.of(kind), QuickSuccession::restartsOneAtMost))
                .filter(variants -> !variants.isEmpty())
                .toList();
    }

    private static boolean restartsOneAtMost(Fault fault) {
        return !RestartBudget.restarts(fault)
                || EventRule.hitsOne(fault)
                || fault.aimsAtTheLeader();
    }

    private static long drawGap(Window window) {
        return window.rng().logBetween(window.electionNanos() / 10, window.electionNanos());
    }
}
