package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Replacement;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import java.util.ArrayList;
import java.util.List;

/// Strikes with the faults that consist of steps, one after the other: those that the system defines, `replacement` and `wipe`. Other
/// strategies of the same try strike before, between and after their steps.
record DefinedSteps() implements FaultStrategy {

    private static boolean hasSteps(Fault fault) {
        return fault.needs().contains(Control.STEPS) || fault instanceof Replacement;
    }

    @Override
    public int weight(Window window) {
        return window.faults(DefinedSteps::hasSteps).isEmpty() ? 0 : Weights.DEFINED_STEPS;
    }

    @Override
    public List<Strike> strikes(Window window) {
        Rng rng = window.rng();
        List<Fault> faults = window.faults(DefinedSteps::hasSteps);
        List<Strike> strikes = new ArrayList<>();
        long at = window.fromNanos() + rng.between(0, window.lengthNanos() / 3);
        while (at < window.toNanos()) {
            Strike strike = window.strike(at, window.anyDuration(), rng.oneOf(faults));
            strikes.add(strike);
            at =
                    strike.endNanos()
                            + rng.logBetween(window.electionNanos(), 8 * window.electionNanos());
        }
        return strikes;
    }
}
