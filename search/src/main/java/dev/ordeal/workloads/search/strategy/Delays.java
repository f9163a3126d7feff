package dev.ordeal.workloads.search.strategy;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.search.Rng;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Holds single messages, or starves single threads, best before a write or an fsync.
record Delays() implements FaultStrategy {
    @Override
    public int weight(Window window) {
        return Weights.DELAYS;
    }

    @Override
    public List<Strike> strikes(Window window) {
        Rng rng = window.rng();
        EventCatalog events = window.events();
        List<Strike> strikes = new ArrayList<>();
        for (long rules = rng.logBetween(1, 4); rules > 0; rules--) {
            boolean holds = rng.percent(Weights.DELAY_MESSAGE_PERCENT);
            Optional<String> event =
                    holds
                            ? events.message(rng)
                            : events.ofDisk(rng)
                                    .filter(kind ->
                                            rng.percent(Weights.STARVE_AT_DISK_EVENT_PERCENT))
                                    .or(() -> events.any(rng));
            event.flatMap(kind -> EventRule.drawn(window, kind, List.of(holds ? "hold" : "starve")))
                    .ifPresent(rule -> strikes.addAll(rule.strikes(rng.logBetween(2, 16))));
        }
        return strikes;
    }
}
