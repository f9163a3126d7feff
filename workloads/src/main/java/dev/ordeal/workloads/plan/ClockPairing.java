package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Gives each partition a clock strike with the same time, duration and seed, if possible at the node that it isolates. A wrong clock does
/// harm mostly while its node is cut off, and the few strikes of a run in real time would seldom meet by chance.
///
/// @param nodes in the order in which the cluster lists them
record ClockPairing(List<NodeId> nodes) {
    /// Bounds the search for a seed, because some partitions isolate no single node.
    private static final int SEEDS_PER_NODE = 20;

    /// All strikes, except for the clock strikes that would overlap with a pair.
    List<Strike> paired(List<Strike> foreground, List<Strike> background) {
        List<Strike> strikes = new ArrayList<>();
        List<Strike> moved = new ArrayList<>();
        List<Strike> unmoved = new ArrayList<>(background);
        for (Strike strike : foreground) {
            Optional<Strike> partner = partnerOf(strike, unmoved);
            if (partner.isEmpty()) {
                strikes.add(strike);
                continue;
            }
            Strike clock = partner.get();
            long choice = commonChoice(strike, clock.fault());
            strikes.add(strike.withChoice(choice));
            unmoved.remove(clock);
            moved.add(
                    clock.beginningAt(strike.atNanos())
                            .lasting(strike.durationNanos())
                            .withChoice(choice));
        }
        unmoved.removeIf(strike ->
                isOfClock(strike) && moved.stream().anyMatch(clock -> overlap(clock, strike)));
        strikes.addAll(moved);
        strikes.addAll(unmoved);
        return strikes;
    }

    /// The nearest clock strike, preferably one that aims at the leader exactly if the partition does.
    private static Optional<Strike> partnerOf(Strike strike, List<Strike> background) {
        if (!strike.fault().needs().contains(Control.CUT)) {
            return Optional.empty();
        }
        boolean atLeader = strike.fault().aimsAtTheLeader();
        Comparator<Strike> byAim =
                Comparator.comparing(clock -> clock.fault().aimsAtTheLeader() != atLeader);
        return background.stream()
                .filter(ClockPairing::isOfClock)
                .min(
                        byAim.thenComparingLong(
                                clock -> Math.abs(clock.atNanos() - strike.atNanos())));
    }

    /// A seed with which both faults choose the same node. No seed decides who leads, so faults of the leader get that of the partition.
    private long commonChoice(Strike partition, Fault clock) {
        return LongStream.iterate(partition.choice(), choice -> choice + 1)
                .limit((long) SEEDS_PER_NODE * nodes.size())
                .filter(choice -> hitSameNode(partition.fault(), clock, choice))
                .findFirst()
                .orElse(partition.choice());
    }

    private boolean hitSameNode(Fault partition, Fault clock, long choice) {
        return injections(clock, choice)
                .flatMap(skew -> skew.nodes().stream())
                .anyMatch(
                        node -> injections(partition, choice).anyMatch(cut -> cut.centresOn(node)));
    }

    private Stream<Injection> injections(Fault fault, long choice) {
        return fault.drawCourse(nodes, Optional.empty(), choice).stream()
                .flatMap(course -> course.steps().stream())
                .map(Course.Step::injection);
    }

    private static boolean isOfClock(Strike strike) {
        return strike.fault().needs().contains(Control.CLOCK);
    }

    private static boolean overlap(Strike first, Strike second) {
        return first.atNanos() < second.endNanos() && second.atNanos() < first.endNanos();
    }
}
