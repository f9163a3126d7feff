package dev.ordeal.checker.progress;

import dev.ordeal.checker.history.NemesisEvent.Direction;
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
