package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.Rng;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.List;

/// Crashes all nodes at once, when one has answered a client: what was acknowledged must be on a disk.
record Blackouts() implements FaultStrategy {
    @Override
    public int weight(Window window) {
        return window.spec().nodes() == 1 ? Weights.BLACKOUTS_OF_SINGLE_NODE : Weights.BLACKOUTS;
    }

    @Override
    public List<Strike> strikes(Window window) {
        Rng rng = window.rng();
        List<Fault> crashes =
                window.faults(Weights.CRASHES, fault -> fault.variant().startsWith("all"));
        long election = window.electionNanos();
        List<Strike> strikes = new ArrayList<>();
        for (long at = window.fromNanos() + rng.between(0, election);
                at < window.toNanos() && !crashes.isEmpty();
                at += rng.between(election, 5 * election / 2)) {
            strikes.add(
                    window.strike(at, Window.MILLI, rng.oneOf(crashes))
                            .triggeredBy(
                                    new Trigger(
                                            Event.ANSWER + " *", (int) rng.between(1, 6), true)));
        }
        return strikes;
    }
}
