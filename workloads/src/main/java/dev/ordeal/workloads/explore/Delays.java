package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Holds single messages, or starves single threads, best before a write or an fsync.
record Delays() implements Way {
    @Override
    public int weight(Stretch stretch) {
        return 2;
    }

    @Override
    public List<Strike> strikes(Stretch stretch) {
        Dice dice = stretch.dice();
        EventCatalog events = stretch.events();
        List<Strike> strikes = new ArrayList<>();
        for (long rules = dice.logBetween(1, 4); rules > 0; rules--) {
            boolean holds = dice.percent(50);
            Optional<String> event =
                    holds
                            ? events.message(dice)
                            : events.ofDisk(dice)
                                    .filter(kind -> dice.percent(70))
                                    .or(() -> events.any(dice));
            event.flatMap(kind ->
                            EventRule.drawn(stretch, kind, List.of(holds ? "hold" : "starve")))
                    .ifPresent(rule -> strikes.addAll(rule.strikes(dice.logBetween(2, 16))));
        }
        return strikes;
    }
}
