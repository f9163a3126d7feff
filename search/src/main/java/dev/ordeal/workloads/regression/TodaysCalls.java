package dev.ordeal.workloads.regression;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.search.Try;
import dev.ordeal.workloads.search.application.Site;
import dev.ordeal.workloads.search.strategy.EventCatalog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The events of today's program in a part of a run. A fix may remove the call at which a finding has its fault, or add others.
final class TodaysCalls {
    /// Of events with the same name, only the first few are told apart. More are mostly polls.
    private static final int MAX_OCCURRENCES = 3;

    private final List<NodeId> nodes;
    private final boolean isApplication;
    private final boolean wasObserved;
    private final List<Event> events;

    /// The `nth` event with this name.
    private record Point(String name, int nth) {}

    TodaysCalls(Try run, long fromNanos, long toNanos) {
        nodes = run.plan().spec().services().nodes();
        isApplication = run.plan().isApplicationTry();
        List<Event> all = run.outcome().trace().events();
        wasObserved = !all.isEmpty();
        events =
                all.stream()
                        .filter(event -> event.nanos() >= fromNanos && event.nanos() <= toNanos)
                        .toList();
    }

    /// Whether any node has the event of this trigger. It is assumed if the run was not observed.
    boolean include(Trigger trigger) {
        return !wasObserved || events.stream().anyMatch(event -> event.isNamed(trigger.event()));
    }

    /// The triggers at which the same service can get the fault of this strike today, those most like its own first.
    List<Trigger> alternativesFor(Strike strike) {
        Trigger own = strike.trigger();
        if (own == null) {
            return List.of();
        }
        List<Point> points =
                pointsOf(service(strike, own)).stream()
                        .filter(point -> canStrikeAt(strike.fault(), point.name))
                        .sorted(
                                Comparator.comparing((Point point) ->
                                                !kindOf(point.name).equals(kindOf(own.event())))
                                        .thenComparing(point -> Site.onlyReads(point.name))
                                        .thenComparingInt(Point::nth))
                        .toList();
        // A call is held or failed before it is made, and a delayed strike always follows its
        // event.
        boolean hasTwoSides = !(strike.fault() instanceof CallFault) && own.delayNanos() == 0;
        return points.stream()
                .flatMap(point ->
                        (hasTwoSides && !Site.onlyReads(point.name)
                                        ? Stream.of(own.after(), !own.after())
                                        : Stream.of(own.after()))
                                .map(after ->
                                        new Trigger(
                                                point.name,
                                                own.node(),
                                                point.nth,
                                                0,
                                                after,
                                                own.delayNanos(),
                                                false,
                                                false)))
                .toList();
    }

    private List<NodeId> service(Strike strike, Trigger trigger) {
        if (trigger.node() != null) {
            return Service.nodesNamed(trigger.node().name(), nodes);
        }
        return strike.fault() instanceof AtService aimed
                ? Service.nodesNamed(aimed.service(), nodes)
                : nodes;
    }

    private List<Point> pointsOf(List<NodeId> service) {
        Set<String> machines = service.stream().map(NodeId::name).collect(Collectors.toSet());
        List<Event> own =
                events.stream()
                        .filter(event ->
                                machines.contains(event.machine())
                                        && !event.kind().startsWith(Event.LOG + " "))
                        .toList();
        // What has no name in a decoded protocol is a handshake, or a part of a message.
        Set<String> decodedPeers =
                own.stream()
                        .filter(event -> isApplication && Event.isMessage(event.decoded()))
                        .map(Event::peer)
                        .collect(Collectors.toSet());
        Map<String, Integer> counts = new HashMap<>();
        List<Point> points = new ArrayList<>();
        for (Event event : own) {
            boolean isNoise =
                    event.decoded().isEmpty()
                            && Event.isMessage(event.kind())
                            && decodedPeers.contains(event.peer());
            String name = isApplication ? event.kindInApplication() : event.recurringKind();
            if (!isNoise && counts.merge(name, 1, Integer::sum) <= MAX_OCCURRENCES) {
                points.add(new Point(name, counts.getOrDefault(name, 1)));
            }
        }
        return points;
    }

    private static boolean canStrikeAt(Fault fault, String name) {
        return fault == CallFault.HOLD
                ? Event.isMessage(name)
                : fault != CallFault.FAIL || EventCatalog.writesOrSyncs(name);
    }

    private static String kindOf(String name) {
        return switch (EventCatalog.verb(name)) {
            case Event.SEND, Event.CALL -> Event.CALL;
            case Event.REPLY, Event.ANSWER -> Event.REPLY;
            default -> "disk";
        };
    }
}
