package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.Chore;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// A way to choose faults. No way wins everywhere, and one can hide the bugs of another: so most tries have a single one.
interface Way {
    List<Way> ALL =
            List.of(
                    new MixedFaults(),
                    new LinkByLink(),
                    new AtEvents(),
                    new CrashPoints(),
                    new Blackouts(),
                    new BareQuorums(),
                    new RollingAbsences(),
                    new Delays());

    /// How often it is drawn, beside the others.
    int weight(Stretch stretch);

    /// Empty if it has none of its faults.
    List<Strike> strikes(Stretch stretch);

    static List<Strike> drawSome(Stretch stretch) {
        Dice dice = stretch.dice();
        List<Way> left = new ArrayList<>();
        ALL.forEach(way -> left.addAll(Collections.nCopies(way.weight(stretch), way)));
        List<Strike> strikes = new ArrayList<>();
        while (!left.isEmpty() && (strikes.isEmpty() || dice.percent(30))) {
            Way way = dice.oneOf(left);
            left.removeIf(way::equals);
            strikes.addAll(way.strikes(strikes.isEmpty() ? stretch : stretch.part()));
        }
        if (strikes.isEmpty() || dice.percent(40)) {
            strikes.addAll(chores(stretch));
        }
        return strikes;
    }

    /// Some of the system's chores, so that faults can fall into them.
    private static List<Strike> chores(Stretch stretch) {
        Dice dice = stretch.dice();
        List<Strike> strikes = new ArrayList<>();
        for (Fault chore : stretch.faults(Chore.class::isInstance)) {
            for (long repeats = dice.percent(70) ? dice.logBetween(2, 20) : 0;
                    repeats > 0;
                    repeats--) {
                strikes.add(new Strike(0, stretch.anyTime(), Stretch.MILLI, chore, dice.seed()));
            }
        }
        return strikes;
    }
}
