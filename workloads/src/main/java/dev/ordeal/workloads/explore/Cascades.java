package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Crashes nodes on the path of an ordinary operation, and takes the leader away just after. What a follower has lost or torn shows only if
/// nobody mends it. Or all nodes crash at once, when one has answered a client.
record Cascades() implements Way {
    @Override
    public int weight() {
        return 5;
    }

    @Override
    public List<Strike> strikes(Stretch stretch) {
        Dice dice = stretch.dice();
        List<Fault> blackouts =
                EventRule.CRASHES.stream()
                        .flatMap(kind ->
                                stretch
                                        .faults(fault ->
                                                fault.kind().equals(kind)
                                                        && fault.variant().startsWith("all"))
                                        .stream())
                        .toList();
        List<Fault> ofOne = CrashPoints.crashesOfOne(stretch);
        long election = stretch.electionNanos();
        List<Strike> strikes = new ArrayList<>();
        for (long at = stretch.fromNanos() + dice.between(0, election);
                at < stretch.toNanos();
                at += dice.between(3 * election / 2, 3 * election)) {
            Optional<String> event = stretch.events().ofOperations(dice);
            if (!blackouts.isEmpty() && dice.percent(stretch.spec().nodes() == 1 ? 60 : 20)) {
                strikes.add(
                        stretch.strike(at, Stretch.MILLI, dice.oneOf(blackouts))
                                .triggeredBy(
                                        new Trigger(
                                                Event.ANSWER + " *",
                                                (int) dice.between(1, 6),
                                                true)));
            } else if (!ofOne.isEmpty() && event.isPresent()) {
                strikes.addAll(cascade(stretch, at, event.get(), dice.oneOf(ofOne)));
            }
        }
        return strikes;
    }

    private static List<Strike> cascade(Stretch stretch, long atNanos, String event, Fault crash) {
        Dice dice = stretch.dice();
        boolean after = dice.percent(EventCatalog.isOfDisk(event) ? 40 : 80);
        int first = (int) dice.between(1, 3);
        long delay =
                dice.logBetween(stretch.roundTripNanos() / 2 + 1, 3 * stretch.roundTripNanos());
        List<Strike> strikes = new ArrayList<>();
        long victims = dice.percent(60) ? Math.max(1, stretch.spec().nodes() - 1) : 1;
        for (int i = 0; i < victims; i++) {
            strikes.add(
                    stretch.strike(atNanos, delay + Stretch.MILLI, crash)
                            .triggeredBy(new Trigger(event, first + i, after)));
        }
        List<Fault> removals = Failovers.removals(stretch);
        if (!removals.isEmpty() && stretch.spec().nodes() > 1) {
            strikes.add(
                    stretch.strike(
                                    atNanos,
                                    dice.between(
                                            stretch.electionNanos(), 2 * stretch.electionNanos()),
                                    dice.oneOf(removals))
                            .triggeredBy(new Trigger(event, first, after).delayed(delay)));
        }
        return strikes;
    }
}
