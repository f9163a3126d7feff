package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import java.util.ArrayList;
import java.util.List;

/// Starves single threads, best before a write or an fsync. Only programs with several threads notice, so no benchmark measures it.
record StarvedThreads() implements FaultStrategy {
    @Override
    public int weight(Window window) {
        return Weights.STARVED_THREADS;
    }

    @Override
    public List<Strike> strikes(Window window) {
        Rng rng = window.rng();
        EventCatalog events = window.events();
        List<Strike> strikes = new ArrayList<>();
        for (long rules = rng.logBetween(1, 4); rules > 0; rules--) {
            events.ofDisk(rng)
                    .filter(kind -> rng.percent(Weights.STARVE_AT_DISK_EVENT_PERCENT))
                    .or(() -> events.any(rng))
                    .flatMap(kind -> EventRule.drawn(window, kind, List.of("starve")))
                    .ifPresent(rule -> strikes.addAll(rule.strikes(rng.logBetween(2, 16))));
        }
        return strikes;
    }
}
