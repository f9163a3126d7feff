package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.Chore;
import dev.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.List;

/// A way to choose faults. No way wins everywhere, and one can hide the bugs of another, so each try switches some of them on.
interface Way {
    List<Way> ALL =
            List.of(
                    new MixedFaults(),
                    new LinkByLink(),
                    new AtEvents(),
                    new CrashPoints(),
                    new Failovers(),
                    new Delays(),
                    new RegularChores());

    /// In how many of a hundred tries it is on.
    int percent();

    /// Empty if it has none of its faults.
    List<Strike> strikes(Stretch stretch);

    static List<Strike> drawSome(Stretch stretch) {
        List<Strike> strikes = new ArrayList<>();
        for (int round = 0;
                round < 20 && strikes.stream().allMatch(strike -> strike.fault() instanceof Chore);
                round++) {
            strikes.clear();
            for (Way way : ALL) {
                if (stretch.dice()
                        .percent(
                                Integer.getInteger(
                                        way.getClass().getSimpleName(), way.percent()))) {
                    strikes.addAll(
                            way.strikes(
                                    stretch.fromNanos() == 0 && stretch.dice().percent(50)
                                            ? stretch.part()
                                            : stretch));
                }
            }
        }
        return strikes;
    }
}
