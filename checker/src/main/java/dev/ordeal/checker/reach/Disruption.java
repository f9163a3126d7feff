package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// An injection that can make an opportunity for a [Mistake]: it isolates a minority of the nodes, or crashes all of them. The runner
/// and the judge classify injections with the same function.
///
/// @param victims the isolated or crashed nodes
public record Disruption(Kind kind, List<String> victims) {
    public enum Kind {
        /// A minority is cut off from all other nodes, in both directions.
        CUT,

        /// A minority is paused.
        PAUSE,

        KILL_ALL,
        POWER_ALL;

        public boolean isolates() {
            return this == CUT || this == PAUSE;
        }
    }

    public Disruption {
        victims = List.copyOf(victims);
    }

    /// Whether its victims are a minority of so many nodes or, for a crash, all of them.
    public boolean fits(int nodes) {
        return kind.isolates()
                ? !victims.isEmpty() && 2 * victims.size() < nodes
                : victims.size() == nodes;
    }

    /// Classifies the only injection of a strike; empty if it is of another sort.
    ///
    /// @param hit the nodes that it hits by name
    /// @param cut the links that it cuts
    /// @param nodes all nodes of the cluster
    public static Optional<Disruption> of(
            StrikeEffects effects,
            List<String> hit,
            Collection<Direction> cut,
            List<String> nodes) {
        if (!cut.isEmpty()) {
            return nodes.stream()
                    .map(node -> findSide(node, cut, nodes))
                    .filter(side -> isMinority(side, nodes) && isOnlyCut(side, cut, nodes))
                    .findFirst()
                    .map(side -> new Disruption(Kind.CUT, side));
        }
        boolean hitsAll = !nodes.isEmpty() && hit.containsAll(nodes);
        if (effects.hasOnly(StrikeEffect.PAUSES) && isMinority(hit, nodes)) {
            return Optional.of(new Disruption(Kind.PAUSE, hit));
        }
        if (effects.crashes() && hitsAll) {
            return Optional.of(
                    new Disruption(effects.cutsPower() ? Kind.POWER_ALL : Kind.KILL_ALL, hit));
        }
        return Optional.empty();
    }

    /// Returns the nodes on this node's side of a cut; empty unless the cut divides the cluster in two, in both directions.
    public static Optional<List<String>> findSideOf(
            String node, Collection<Direction> cut, List<String> nodes) {
        return Optional.of(findSide(node, cut, nodes))
                .filter(side -> !cut.isEmpty() && isOnlyCut(side, cut, nodes));
    }

    /// The node itself, and those to which it can still send.
    private static List<String> findSide(
            String node, Collection<Direction> cut, List<String> nodes) {
        return nodes.stream().filter(peer -> !cut.contains(new Direction(node, peer))).toList();
    }

    private static boolean isMinority(List<String> side, List<String> nodes) {
        return !side.isEmpty() && 2 * side.size() < nodes.size();
    }

    /// Whether exactly the links between this side and the other nodes are cut.
    private static boolean isOnlyCut(
            List<String> side, Collection<Direction> cut, List<String> nodes) {
        return cut.size() == 2 * side.size() * (nodes.size() - side.size())
                && cut.stream()
                        .allMatch(link -> side.contains(link.from()) != side.contains(link.to()));
    }
}
