package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.List;

/// Crashes all nodes at once, when one has answered a client: what was acknowledged must be on a disk.
record Blackouts() implements Way {
    @Override
    public int weight(Stretch stretch) {
        return stretch.spec().nodes() == 1 ? 14 : 2;
    }

    @Override
    public List<Strike> strikes(Stretch stretch) {
        Dice dice = stretch.dice();
        List<Fault> crashes =
                stretch.faults(EventRule.CRASHES, fault -> fault.variant().startsWith("all"));
        long election = stretch.electionNanos();
        List<Strike> strikes = new ArrayList<>();
        for (long at = stretch.fromNanos() + dice.between(0, election);
                at < stretch.toNanos() && !crashes.isEmpty();
                at += dice.between(election, 5 * election / 2)) {
            strikes.add(
                    stretch.strike(at, Stretch.MILLI, dice.oneOf(crashes))
                            .triggeredBy(
                                    new Trigger(
                                            Event.ANSWER + " *", (int) dice.between(1, 6), true)));
        }
        return strikes;
    }
}
