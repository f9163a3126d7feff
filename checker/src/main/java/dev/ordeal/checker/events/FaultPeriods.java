package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultLifted;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// When the faults of a run were in force, and when they left even a correct system unable to answer.
public final class FaultPeriods {
    /// The kinds of fault that leave their nodes running and connected.
    private static final Set<String> MILD =
            Set.of(
                    "clock",
                    "network",
                    "tcp",
                    "election-storm",
                    "membership",
                    "replacement",
                    "chore");

    /// @param toNanos the end of the history if it was never lifted
    public record Period(FaultInjected fault, long toNanos) {
        public long fromNanos() {
            return fault.timeNanos();
        }

        /// Whether it takes nodes or links away, so that the system may need a failover.
        public boolean disrupts() {
            return !MILD.contains(fault.fault().kind());
        }
    }

    private final List<Period> periods = new ArrayList<>();
    private final Set<String> nodes = new HashSet<>();
    private final Set<String> nodesOfClients = new HashSet<>();
    private final boolean areReplicas;

    public FaultPeriods(History history) {
        List<FaultInjected> inForce = new ArrayList<>();
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof FaultInjected injected) {
                inForce.add(injected);
                nodes.addAll(injected.nodes());
                injected.cut().forEach(link -> nodes.addAll(List.of(link.from(), link.to())));
            } else if (event instanceof FaultLifted lifted) {
                inForce.stream()
                        .filter(injected ->
                                injected.fault().strike().equals(lifted.fault().strike()))
                        .findFirst()
                        .ifPresent(injected -> {
                            inForce.remove(injected);
                            periods.add(new Period(injected, lifted.timeNanos()));
                        });
            }
        }
        inForce.forEach(injected -> periods.add(new Period(injected, history.endNanos())));
        for (int i = 0; i < history.size(); i++) {
            String node = history.node(i);
            if (node != null) {
                nodesOfClients.add(node);
            }
        }
        nodes.addAll(nodesOfClients);
        areReplicas = nodes.size() > 1 && nodes.stream().allMatch(node -> node.matches("n\\d+"));
    }

    /// The faults that were in force at some moment of this time.
    public List<Period> during(long fromNanos, long toNanos) {
        return periods.stream()
                .filter(period -> period.fromNanos() <= toNanos && fromNanos < period.toNanos)
                .toList();
    }

    /// The part of this time in which the system could have answered.
    public long availableNanos(long fromNanos, long toNanos) {
        TreeSet<Long> changes = new TreeSet<>(Set.of(toNanos));
        during(fromNanos, toNanos)
                .forEach(period -> changes.addAll(List.of(period.fromNanos(), period.toNanos)));
        long available = 0;
        long since = fromNanos;
        for (long change : changes.subSet(fromNanos, false, toNanos, true)) {
            available += canAnswer(during(since, since)) ? change - since : 0;
            since = change;
        }
        return available;
    }

    /// Replicas can answer while the node of some client reaches a majority. A single server or an application may need each of its parts.
    private boolean canAnswer(List<Period> inForce) {
        List<FaultInjected> disruptions =
                inForce.stream().filter(Period::disrupts).map(Period::fault).toList();
        if (disruptions.isEmpty() || !areReplicas) {
            return disruptions.isEmpty();
        }
        Set<String> running = new HashSet<>(nodes);
        Set<Direction> cut = new HashSet<>();
        for (FaultInjected fault : disruptions) {
            fault.nodes().forEach(running::remove);
            fault.cut()
                    .forEach(link ->
                            cut.addAll(List.of(link, new Direction(link.to(), link.from()))));
        }
        return nodesOfClients.stream()
                .filter(running::contains)
                .mapToLong(node ->
                        running.stream()
                                .filter(peer -> !cut.contains(new Direction(node, peer)))
                                .count())
                .anyMatch(reached -> 2 * reached > nodes.size());
    }
}
