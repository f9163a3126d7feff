package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Arrival;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Moves operations to the moments at which faults begin. A light load is cheap, but seldom has a message on its way just then.
final class Bursts {
    private Bursts() {}

    /// The same operations, of which a few come within a round trip before each strike.
    static List<Arrival> around(List<Strike> strikes, List<Arrival> arrivals, Stretch stretch) {
        Dice dice = stretch.dice();
        List<Arrival> moved = new ArrayList<>(arrivals);
        long size = dice.between(2, 6);
        for (Strike strike : strikes) {
            if (strike.trigger() == null && !strike.fault().isBackground()) {
                move(
                        moved,
                        size,
                        strike.atNanos() - stretch.roundTripNanos(),
                        strike.atNanos(),
                        dice);
            }
        }
        return moved;
    }

    /// Takes those that follow, which would mostly wait for the fault.
    private static void move(
            List<Arrival> arrivals, long count, long fromNanos, long toNanos, Dice dice) {
        int first =
                (int) arrivals.stream().takeWhile(arrival -> arrival.atNanos() <= toNanos).count();
        for (int i = first; i < Math.min(arrivals.size(), first + count); i++) {
            Arrival later = arrivals.get(i);
            arrivals.set(
                    i,
                    new Arrival(
                            dice.between(Math.max(0, fromNanos), toNanos),
                            later.slot(),
                            later.operation()));
        }
        arrivals.sort(Comparator.comparingLong(Arrival::atNanos));
    }
}
