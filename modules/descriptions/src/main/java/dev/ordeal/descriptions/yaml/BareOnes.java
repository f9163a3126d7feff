package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds out whether the bare answer `1` to the leader query means yes, as from `grep -c`, or names `n1`. In a healthy
/// cluster, only one node answers yes, whereas all of them name the leader. Thread-safe.
final class BareOnes {
    /// Followers learn of a new leader within this time.
    private static final long SPREADING_NANOS = 500_000_000L;

    private final Map<NodeId, Boolean> saysOne = new TreeMap<>();
    private @Nullable Long aloneSinceNanos;
    private boolean wasAlone;
    private boolean areNumbers;

    /// @param text empty if the node has answered no, or not at all
    synchronized void note(NodeId node, String text, long nowNanos) {
        saysOne.put(node, text.equals("1"));
        int ones = Collections.frequency(saysOne.values(), true);
        areNumbers |= text.matches("[2-9]") || ones > (wasAlone ? 2 : 1);
        if (ones != 1 || saysOne.size() == 1) {
            aloneSinceNanos = null;
        } else if (aloneSinceNanos == null) {
            aloneSinceNanos = nowNanos;
        } else {
            wasAlone |= nowNanos - aloneSinceNanos >= SPREADING_NANOS;
        }
    }

    synchronized boolean meanYes() {
        return wasAlone && !areNumbers;
    }
}
