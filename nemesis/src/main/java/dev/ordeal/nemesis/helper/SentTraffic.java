package dev.ordeal.nemesis.helper;

import dev.ordeal.nemesis.NodeId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Whether one node sends packets of its own to its peers. Its helper notices only the first packet to each
/// address after a request, so a count is the number of intervals between requests that had traffic. Not thread-safe.
public final class SentTraffic {
    private final Map<NodeId, Long> counts = new HashMap<>();

    /// The addresses that the helper watches, and whose they are.
    private Map<String, NodeId> watched = Map.of();

    public void helperHasEnded() {
        watched = Map.of();
    }

    /// Tells the helper the peers' addresses, if they have changed.
    public void watch(HelperProcess helper, Map<String, NodeId> peers) {
        if (!peers.equals(watched)) {
            collect(helper, peers);
        }
    }

    /// The count for each peer; none if the kernel has never let a helper watch.
    public Map<NodeId, Long> counts(@Nullable HelperProcess helper) {
        if (helper != null && !helper.isBroken() && !watched.isEmpty()) {
            collect(helper, watched);
        }
        return Map.copyOf(counts);
    }

    private void collect(HelperProcess helper, Map<String, NodeId> peers) {
        try {
            String used = helper.ask("traffic " + String.join(" ", peers.keySet()));
            Stream.of(used.split(" "))
                    .map(watched::get)
                    .filter(Objects::nonNull)
                    .distinct()
                    .forEach(peer -> counts.merge(peer, 1L, Long::sum));
            peers.values().forEach(peer -> counts.putIfAbsent(peer, 0L));
            watched = peers;
        } catch (IOException e) {
            // The node has ended and sends nothing, or the kernel has no packet sockets.
        }
    }
}
