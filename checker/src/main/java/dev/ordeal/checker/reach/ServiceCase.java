package dev.ordeal.checker.reach;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.ordeal.checker.history.Connectivity;
import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.history.StrikeEffects;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A situation in which a [ServicePromise] says that the other nodes serve. Each is hardest if it hits the leader. The planner, the
/// runner, the search and the judge classify injections with the same function.
public enum ServiceCase {
    /// A minority is down, paused, or cut off in both directions.
    AWAY(Mistake.STALLS_WITHOUT_NODE),

    /// A node can send, but receives nothing. As the leader, it keeps the others from electing unless it steps down.
    DEAF(Mistake.STALLS_UNDER_ONE_WAY_CUT),

    /// A node receives, but cannot send.
    MUTE(Mistake.STALLS_UNDER_ONE_WAY_CUT),

    /// Some nodes reach each other only through another one.
    BRIDGED(Mistake.STALLS_UNDER_BRIDGE);

    /// An injection that makes a case.
    ///
    /// @param victims the nodes that it takes away, or that lose the most links
    /// @param reachable the nodes that may be the leader meanwhile, so that a client must ask each of them
    public record Hit(ServiceCase kind, List<String> victims, List<String> reachable) {}

    private final Mistake mistake;

    ServiceCase(Mistake mistake) {
        this.mistake = mistake;
    }

    /// Lists the cases that together test a mistake.
    public static List<ServiceCase> listFor(Mistake mistake) {
        return Stream.of(values()).filter(kind -> kind.mistake == mistake).toList();
    }

    /// Classifies the only injection of a strike; empty if the promise does not cover it, or it is of another sort.
    ///
    /// @param hit the nodes that it hits by name
    /// @param cut the links that it cuts
    public static Optional<Hit> classify(
            ServicePromise promise, StrikeEffects effects, List<String> hit, List<Direction> cut) {
        Disturbance disturbance = Disturbance.of(effects, hit, cut, promise.nodes());
        return HealthyQuorum.find(promise, new Voters(promise, List.of()), List.of(disturbance))
                .flatMap(quorum -> classify(quorum, disturbance.links(), promise.nodes()));
    }

    private static Optional<Hit> classify(
            HealthyQuorum quorum, List<Direction> cut, List<String> nodes) {
        List<String> others = List.copyOf(quorum.others().keySet());
        if (others.isEmpty()) {
            return Optional.empty();
        }
        if (others.stream().noneMatch(quorum.reachable()::contains)) {
            return Optional.of(new Hit(AWAY, others, quorum.reachable()));
        }
        List<String> senders = cut.stream().map(Direction::from).distinct().toList();
        List<String> receivers = cut.stream().map(Direction::to).distinct().toList();
        if (receivers.size() == 1 && senders.size() == nodes.size() - 1) {
            return Optional.of(new Hit(DEAF, receivers, quorum.reachable()));
        }
        if (senders.size() == 1 && receivers.size() == nodes.size() - 1) {
            return Optional.of(new Hit(MUTE, senders, quorum.reachable()));
        }
        return cut.stream().allMatch(link -> cut.contains(new Direction(link.to(), link.from())))
                ? Optional.of(
                        new Hit(
                                BRIDGED,
                                listWorstConnected(new Connectivity(nodes, cut)),
                                quorum.reachable()))
                : Optional.empty();
    }

    /// Lists the nodes with the fewest neighbours, apart from those that have none. A leader on the larger side of a bridge keeps its
    /// majority. Only one on the smaller side must be replaced, with the vote of a node that still hears it.
    private static List<String> listWorstConnected(Connectivity links) {
        return links.nodes().stream()
                .filter(node -> links.countNeighbours(node) > 1)
                .sorted()
                .collect(groupingBy(links::countNeighbours, TreeMap::new, toList()))
                .firstEntry()
                .getValue();
    }

    /// How long the case must last before service counts. A node that is only partly cut off needs time to notice that.
    public long settlingNanos() {
        return this == AWAY ? 0 : Reach.MIN_ISOLATION_NANOS;
    }
}
