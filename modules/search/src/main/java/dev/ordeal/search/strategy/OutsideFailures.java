package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.OutsideFault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.outside.OutsideFailure;
import dev.ordeal.search.Rng;
import java.util.ArrayList;
import java.util.List;

/// Lets outside services fail in several ways, each for long enough to meet some requests.
record OutsideFailures() implements FaultStrategy {
    @Override
    public int weight(Window window) {
        return window.faults(OutsideFault.class::isInstance).isEmpty()
                ? 0
                : Weights.OUTSIDE_FAILURES;
    }

    @Override
    public List<Strike> strikes(Window window) {
        Rng rng = window.rng();
        List<Fault> faults = new ArrayList<>(window.faults(OutsideFault.class::isInstance));
        List<Strike> strikes = new ArrayList<>();
        long length = Math.max(Window.MILLI, window.lengthNanos());
        for (long count = rng.between(2, 4); count > 0 && !faults.isEmpty(); count--) {
            OutsideFault fault = (OutsideFault) rng.oneOf(faults);
            faults.remove(fault);
            long duration =
                    fault.failure() == OutsideFailure.LATE
                            ? rng.between(length / 2, length)
                            : rng.logBetween(length / 8, length / 2);
            strikes.add(
                    window.strike(
                            window.fromNanos() + rng.between(0, length - duration),
                            duration,
                            fault));
        }
        return strikes;
    }
}
