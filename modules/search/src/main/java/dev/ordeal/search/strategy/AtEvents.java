package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import java.util.ArrayList;
import java.util.List;

/// A few [rules][EventRule] that strike again and again. Kinds of events are drawn, and not events, so a rare one is hit as often as an
/// append.
record AtEvents() implements FaultStrategy {
    @Override
    public int weight(Window window) {
        return Weights.AT_EVENTS;
    }

    @Override
    public List<Strike> strikes(Window window) {
        Rng rng = window.rng();
        List<Strike> strikes = new ArrayList<>();
        for (long rules = rng.logBetween(1, 4); rules > 0; rules--) {
            window.events()
                    .any(rng)
                    .flatMap(event -> EventRule.drawn(window, event, Weights.FAULTS_AT_EVENTS))
                    .ifPresent(rule -> strikes.addAll(rule.strikes(rng.logBetween(2, 12))));
        }
        return strikes;
    }
}
