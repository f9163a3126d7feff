package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.Chore;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.List;

/// Has the system do some of its chores, so that other faults can fall into them.
record RegularChores() implements Way {
    @Override
    public int percent() {
        return 40;
    }

    @Override
    public List<Strike> strikes(Stretch stretch) {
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
