package dev.ordeal.search.application;

import static java.util.stream.Collectors.toSet;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Finds each [Primary] in the traffic of a survey: a node that gets the writes of the clients' requests, while the nodes that run the
/// same program and talk to it get none.
final class Primaries {
    /// Two nodes of different services run the same program if they have so many kinds of log lines and disk calls in common.
    private static final int MIN_COMMON_EVENTS = 2;

    private final Services services;
    private final List<Event> events;

    /// For each kind of operation, the writes between the nodes during each acknowledged request.
    private final SortedMap<String, List<List<Link>>> writesByKind = new TreeMap<>();

    private Primaries(Services services, List<Event> events, Collection<Operation> load) {
        this.services = services;
        this.events = events;
        Set<String> names = services.nodes().stream().map(NodeId::name).collect(toSet());
        List<Event> writes =
                events.stream()
                        .filter(Event::mayWriteToPeer)
                        .filter(call ->
                                names.contains(call.machine()) && names.contains(call.peer()))
                        .filter(call -> !call.machine().equals(call.peer()))
                        .toList();
        for (Operation request : load) {
            if (request.outcome() == Outcome.OK) {
                writesByKind
                        .computeIfAbsent(request.f(), first -> new ArrayList<>())
                        .add(during(request, writes));
            }
        }
    }

    static List<Primary> in(Services services, List<Event> events, Collection<Operation> load) {
        return new Primaries(services, events, load).find();
    }

    private static List<Link> during(Operation request, List<Event> writes) {
        return writes.stream()
                .filter(call ->
                        call.nanos() >= request.invokedNanos()
                                && call.nanos() <= request.returnedNanos())
                .map(call -> new Link(new NodeId(call.machine()), new NodeId(call.peer())))
                .toList();
    }

    private List<Primary> find() {
        SortedMap<NodeId, SortedSet<String>> callers = new TreeMap<>();
        Map<NodeId, List<String>> kinds = new LinkedHashMap<>();
        writesByKind.forEach((kind, requests) -> {
            for (Link link : pathOf(requests)) {
                services.of(link.from())
                        .nodes()
                        .forEach(caller ->
                                callers.computeIfAbsent(link.to(), first -> new TreeSet<>())
                                        .add(caller.name()));
                kinds.computeIfAbsent(link.to(), first -> new ArrayList<>()).add(kind);
            }
        });
        List<Primary> primaries = new ArrayList<>();
        callers.forEach((node, itsCallers) -> {
            List<String> replicas =
                    services.nodes().stream()
                            .filter(other ->
                                    other.equals(node)
                                            || (!itsCallers.contains(other.name())
                                                    && isStandby(other, node)))
                            .map(NodeId::name)
                            .toList();
            Primary primary =
                    new Primary(
                            node.name(),
                            replicas,
                            List.copyOf(itsCallers),
                            kinds.getOrDefault(node, List.of()).stream().distinct().toList());
            if (replicas.size() > 1
                    && !itsCallers.contains(node.name())
                    && takesAllWrites(primary)) {
                primaries.add(primary);
            }
        });
        return primaries;
    }

    /// Follows the writes that most of these requests have caused, from the nodes of the clients on. Heartbeats meet only a few requests,
    /// and a standby's reports to its primary begin at no such node.
    private List<Link> pathOf(List<List<Link>> requests) {
        List<Link> path = new ArrayList<>();
        Set<NodeId> reached = new TreeSet<>(services.clientNodes());
        Deque<NodeId> open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            NodeId caller = open.remove();
            // The replicas of a caller share its requests.
            List<NodeId> replicas = services.of(caller).nodes();
            for (NodeId target : services.nodes()) {
                long writing =
                        requests.stream()
                                .filter(writes ->
                                        writes.stream()
                                                .anyMatch(link ->
                                                        replicas.contains(link.from())
                                                                && link.to().equals(target)))
                                .count();
                if (writing > 1 && 2 * writing >= requests.size() && !replicas.contains(target)) {
                    path.add(new Link(caller, target));
                    if (reached.add(target)) {
                        open.add(target);
                    }
                }
            }
        }
        return path;
    }

    private boolean takesAllWrites(Primary primary) {
        return primary.operations().stream()
                .flatMap(kind -> writesByKind.getOrDefault(kind, List.of()).stream())
                .flatMap(writes -> primary.holderIn(writes).stream())
                .allMatch(primary.node()::equals);
    }

    private boolean isStandby(NodeId candidate, NodeId primary) {
        List<String> pair = List.of(candidate.name(), primary.name());
        boolean areConnected =
                events.stream()
                        .anyMatch(event ->
                                !event.machine().equals(event.peer())
                                        && pair.contains(event.machine())
                                        && pair.contains(event.peer()));
        return areConnected
                && (services.of(candidate).equals(services.of(primary))
                        || localEvents(candidate).stream()
                                        .filter(localEvents(primary)::contains)
                                        .count()
                                >= MIN_COMMON_EVENTS);
    }

    private Set<String> localEvents(NodeId node) {
        return events.stream()
                .filter(event ->
                        event.machine().equals(node.name()) && !Event.isMessage(event.kind()))
                .map(Event::recurringKind)
                .collect(toSet());
    }
}
