package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.List;

/// A few [rules][EventRule] that strike again and again. Kinds of events are drawn, and not events, so a rare one is hit as often as an
/// append.
record AtEvents() implements Way {
    @Override
    public int weight(Stretch stretch) {
        return 3;
    }

    @Override
    public List<Strike> strikes(Stretch stretch) {
        Dice dice = stretch.dice();
        List<Strike> strikes = new ArrayList<>();
        for (long rules = dice.logBetween(1, 4); rules > 0; rules--) {
            stretch.events()
                    .any(dice)
                    .flatMap(event -> EventRule.drawn(stretch, event, EventRule.ANY_KIND))
                    .ifPresent(rule -> strikes.addAll(rule.strikes(dice.logBetween(2, 12))));
        }
        return strikes;
    }
}
