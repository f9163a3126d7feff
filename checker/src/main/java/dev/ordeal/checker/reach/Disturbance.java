package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// A time in which the cluster was not healthy, and what was wrong with it.
///
/// @param toNanos [Long#MAX_VALUE] if it never ended
/// @param nodes those that were down or paused
/// @param links those that were cut
record Disturbance(
        Kind kind, long fromNanos, long toNanos, List<String> nodes, List<Direction> links) {
    enum Kind {
        DOWN,
        PAUSED,
        CUT,

        /// Anything else, such as a bad network, a wrong clock, or a node that is starting. The system promises nothing meanwhile.
        UNCLEAR
    }

    /// Classifies one injection that is in force all the time. The planner and the judge use the same function.
    ///
    /// @param hit the nodes that it hits by name
    /// @param links those that it cuts or impairs
    /// @param all the nodes of the cluster
    static Disturbance of(
            StrikeEffects effects, List<String> hit, List<Direction> links, List<String> all) {
        if (effects.hasOnly(StrikeEffect.CUTS_LINKS)) {
            List<Direction> cut = new ArrayList<>(links);
            // The steps of a user's fault name the nodes that they cut off from the others.
            for (String node : hit) {
                all.stream()
                        .filter(peer ->
                                !peer.equals(node) && (!hit.contains(peer) || hit.containsAll(all)))
                        .forEach(peer ->
                                cut.addAll(
                                        List.of(
                                                new Direction(node, peer),
                                                new Direction(peer, node))));
            }
            return new Disturbance(Kind.CUT, Long.MIN_VALUE, Long.MAX_VALUE, List.of(), cut);
        }
        if (effects.hasOnly(StrikeEffect.PAUSES)) {
            return ofNodes(Kind.PAUSED, Long.MIN_VALUE, Long.MAX_VALUE, hit);
        }
        return effects.crashes() || effects.hasOnly(StrikeEffect.STOPS)
                ? ofNodes(Kind.DOWN, Long.MIN_VALUE, Long.MAX_VALUE, hit)
                : unclear(Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /// Returns the same disturbance at another time.
    Disturbance during(long otherFromNanos, long otherToNanos) {
        return new Disturbance(kind, otherFromNanos, otherToNanos, nodes, links);
    }

    static Disturbance ofNodes(Kind kind, long fromNanos, long toNanos, List<String> nodes) {
        return new Disturbance(kind, fromNanos, toNanos, nodes, List.of());
    }

    static Disturbance unclear(long fromNanos, long toNanos) {
        return ofNodes(Kind.UNCLEAR, fromNanos, toNanos, List.of());
    }

    /// Whether it may keep one of these nodes from running, or from reaching another one of them.
    boolean affects(Collection<String> group) {
        return kind == Kind.UNCLEAR
                || nodes.stream().anyMatch(group::contains)
                || links.stream()
                        .anyMatch(link -> group.contains(link.from()) && group.contains(link.to()));
    }

    boolean isInForceAt(long nanos) {
        return fromNanos <= nanos && nanos < toNanos;
    }
}
