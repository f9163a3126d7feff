package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Partition;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.workloads.plan.Arrival;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/// Moves operations to the moments at which faults begin and end. A light load is cheap, but seldom has a message on its way just then.
public final class Bursts {
    private final List<Arrival> arrivals;
    private final Rng rng;

    private Bursts(List<Arrival> arrivals, Rng rng) {
        this.arrivals = new ArrayList<>(arrivals);
        this.rng = rng;
    }

    /// The same operations, of which a few are under way when a strike begins. Often the reads of its time wait for its end: by then
    /// there are changes that a returning node has missed.
    public static List<Arrival> around(
            List<Strike> strikes, List<Arrival> arrivals, Window window) {
        Rng rng = window.rng();
        Bursts bursts = new Bursts(arrivals, rng);
        long size = rng.between(3, 8);
        boolean readsLate = rng.percent(Weights.BURST_LATE_READS_PERCENT);
        for (Strike strike : strikes) {
            if (strike.trigger() != null
                    || strike.fault().isBackground()
                    || strike.fault().needs().contains(Control.CHORE)) {
                continue;
            }
            long at = strike.atNanos();
            long end = strike.endNanos();

            int nodes = rng.percent(Weights.BURST_AT_ONE_NODE_PERCENT) ? window.spec().nodes() : 1;
            long chosen = rng.between(0, nodes - 1);
            // Mostly one node alone is asked, because requests at the others can hide what becomes
            // of its own.
            long roundTrip = window.roundTripNanos();
            bursts.move(
                    it -> it.atNanos() > at - 2 * roundTrip && it.atNanos() <= at,
                    Long.MAX_VALUE,
                    at + 1,
                    end);
            bursts.move(
                    it -> it.atNanos() > at && it.slot() % nodes == chosen,
                    size,
                    at - roundTrip,
                    at);
            if (readsLate) {
                long late = end - strike.durationNanos() / 4;
                bursts.move(
                        it -> it.atNanos() > at && it.atNanos() < late && it.operation().reads(),
                        Long.MAX_VALUE,
                        late,
                        end);
            }
        }
        return bursts.arrivals;
    }

    /// Returns the same operations, with most of them moved into the half election that follows the beginning of a cut. Only then can
    /// both of its sides have a leader. None comes shortly before a cut, because a write in flight blocks a transfer of leadership.
    public static List<Arrival> afterCuts(
            List<Strike> strikes, List<Arrival> arrivals, Window window) {
        Rng rng = window.rng();
        long burstNanos = window.electionNanos() / 2;
        long restNanos = burstNanos / 10;
        List<Long> cuts =
                strikes.stream()
                        .filter(strike -> strike.fault() instanceof Partition)
                        .map(Strike::atNanos)
                        .filter(at -> at + burstNanos < window.toNanos())
                        .toList();
        List<Arrival> moved = new ArrayList<>();
        for (Arrival arrival : arrivals) {
            boolean moves =
                    cuts.stream().anyMatch(at -> Math.abs(arrival.atNanos() - at) < restNanos)
                            || (!cuts.isEmpty() && rng.percent(Weights.BURST_AFTER_CUT_PERCENT));
            moved.add(
                    moves
                            ? arrival.at(rng.oneOf(cuts) + rng.between(restNanos, burstNanos))
                            : arrival);
        }
        moved.sort(Comparator.comparingLong(Arrival::atNanos));
        return moved;
    }

    private void move(Predicate<Arrival> wanted, long most, long fromNanos, long toNanos) {
        for (int i = 0, moved = 0; i < arrivals.size() && moved < most; i++) {
            Arrival arrival = arrivals.get(i);
            if (wanted.test(arrival)) {
                arrivals.set(
                        i,
                        new Arrival(
                                rng.between(Math.max(0, fromNanos), toNanos),
                                arrival.slot(),
                                arrival.operation()));
                moved++;
            }
        }
        arrivals.sort(Comparator.comparingLong(Arrival::atNanos));
    }
}
