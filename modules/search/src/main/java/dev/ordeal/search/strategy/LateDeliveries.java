package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Makes a share of the messages between replicas late for most of a window, by up to several failovers. A reply or a vote then arrives
/// after the term or the log has moved on. Often only one kind of message is late, and more of those: a rare vote would hardly be hit
/// otherwise, and the other messages keep the cluster going.
record LateDeliveries() implements FaultStrategy {
    @Override
    public int weight(Window window) {
        return window.replicas() == null ? 0 : Weights.LATE_DELIVERIES;
    }

    @Override
    public List<Strike> strikes(Window window) {
        List<Fault> faults = window.faults(fault -> fault.needs().contains(Control.DELAY_MESSAGES));
        if (faults.isEmpty()) {
            return List.of();
        }
        Rng rng = window.rng();
        Fault fault = rng.oneOf(faults);
        List<NodeId> nodes =
                window.replicas() == null
                        ? window.spec().services().nodes()
                        : window.replicas().nodes();
        Window part = rng.percent(Weights.LATE_WHOLE_WINDOW_PERCENT) ? window : window.part();
        Strike strike = window.strike(part.fromNanos(), Math.max(1, part.lengthNanos()), fault);
        return fault.aim(nodes, Optional.empty(), rng.random()).stream()
                .map(course -> course.steps().getFirst().injection().impairedLinks())
                .map(links ->
                        strike.resolved(strike.atNanos(), Course.of(injection(window, links))))
                .toList();
    }

    private static Injection injection(Window window, Set<Link> possible) {
        Rng rng = window.rng();
        String kind =
                rng.percent(Weights.LATE_ONE_KIND_PERCENT)
                        ? window.events().kindBetweenNodes(rng).orElse("")
                        : "";
        long percent =
                kind.isEmpty()
                        ? rng.logBetween(Weights.LATE_MIN_PERCENT, Weights.LATE_MAX_PERCENT)
                        : rng.logBetween(Weights.LATE_MIN_PERCENT_OF_ONE_KIND, 100);
        long election = window.electionNanos();
        return new Injection.Late(
                new TreeSet<>(links(List.copyOf(possible), rng)),
                kind,
                (int) percent,
                election / 10,
                rng.logBetween(election, 3 * election),
                rng.seed());
    }

    /// All of them, or those from one node.
    private static List<Link> links(List<Link> possible, Rng rng) {
        NodeId sender = rng.oneOf(possible).from();
        return rng.percent(Weights.LATE_ON_ALL_LINKS_PERCENT)
                ? possible
                : possible.stream().filter(link -> link.from().equals(sender)).toList();
    }
}
