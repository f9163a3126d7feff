package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// A way to choose faults. No way wins everywhere, and one can hide the bugs of another: so most tries have a single one.
public interface FaultStrategy {
    List<FaultStrategy> ALL =
            List.of(
                    new MixedFaults(),
                    new LinkByLink(),
                    new AtEvents(),
                    new CrashPoints(),
                    new Blackouts(),
                    new BareQuorums(),
                    new RollingAbsences(),
                    new StarvedThreads(),
                    new LateDeliveries(),
                    new OutsideFailures(),
                    new DefinedSteps(),
                    new MemberChanges(),
                    new QuickSuccession(Weights.QUICK_CRASH_PERCENT));

    /// How often it is drawn, beside the others.
    int weight(Window window);

    /// Empty if it has none of its faults.
    List<Strike> strikes(Window window);

    static List<Strike> drawSome(Window window) {
        Rng rng = window.rng();
        List<FaultStrategy> remaining = new ArrayList<>();
        ALL.forEach(strategy ->
                remaining.addAll(Collections.nCopies(strategy.weight(window), strategy)));
        List<Strike> strikes = new ArrayList<>();
        while (!remaining.isEmpty()
                && (strikes.isEmpty() || rng.percent(Weights.ANOTHER_STRATEGY_PERCENT))) {
            FaultStrategy strategy = rng.oneOf(remaining);
            remaining.removeIf(strategy::equals);
            strikes.addAll(strategy.strikes(strikes.isEmpty() ? window : window.part()));
        }
        // Old messages do most harm when other faults have changed the leader meanwhile.
        FaultStrategy late = new LateDeliveries();
        if (remaining.contains(late) && rng.percent(Weights.LATE_BESIDE_OTHERS_PERCENT)) {
            strikes.addAll(late.strikes(window));
        }
        if (strikes.isEmpty() || rng.percent(Weights.CHORES_PERCENT)) {
            strikes.addAll(chores(window));
        }
        return strikes;
    }

    /// Some of the system's chores, so that faults can fall into them.
    private static List<Strike> chores(Window window) {
        Rng rng = window.rng();
        List<Strike> strikes = new ArrayList<>();
        for (Fault chore : window.faults(fault -> fault.needs().contains(Control.CHORE))) {
            for (long repeats = rng.percent(Weights.EACH_CHORE_PERCENT) ? rng.logBetween(2, 20) : 0;
                    repeats > 0;
                    repeats--) {
                strikes.add(new Strike(0, window.anyTime(), Window.MILLI, chore, rng.seed()));
            }
        }
        return strikes;
    }
}
