package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.List;

/// Takes the leader away again and again, and strikes at the events that the survey has seen only while it was replaced. So one failover is
/// cut short by the next.
record Failovers() implements Way {
    @Override
    public int weight() {
        return 4;
    }

    @Override
    public List<Strike> strikes(Stretch stretch) {
        Dice dice = stretch.dice();
        List<Fault> removals = removals(stretch);
        List<Strike> strikes = new ArrayList<>();
        if (removals.isEmpty()
                || stretch.spec().nodes() == 1
                || stretch.events().ofFailover(dice).isEmpty()) {
            return strikes;
        }
        List<EventRule> rules = new ArrayList<>();
        for (long count = dice.between(2, 5); count > 0; count--) {
            stretch.events()
                    .ofFailover(dice)
                    .flatMap(event -> EventRule.drawn(stretch, event, EventRule.ANY_KIND))
                    .ifPresent(rules::add);
        }
        List<Fault> chosen = List.of(dice.oneOf(removals), dice.oneOf(removals));
        long election = stretch.electionNanos();
        for (long at = stretch.fromNanos() + dice.between(0, election);
                at < stretch.toNanos();
                at += dice.logBetween(election, 4 * election)) {
            strikes.add(
                    stretch.strike(
                            at,
                            dice.logBetween(election / 3, 5 * election / 2),
                            dice.oneOf(chosen)));
            for (EventRule rule : rules) {
                if (dice.percent(50)) {
                    strikes.add(rule.strike(at, dice.percent(75) ? 1 : 2));
                }
            }
        }
        return strikes;
    }

    /// The faults that take the leader away; where none is known, any node.
    static List<Fault> removals(Stretch stretch) {
        List<Fault> ofLeader =
                stretch.faults(fault -> !fault.isBackground() && fault.aimsAtTheLeader());
        return ofLeader.isEmpty() ? stretch.faults(EventRule::hitsOne) : ofLeader;
    }
}
