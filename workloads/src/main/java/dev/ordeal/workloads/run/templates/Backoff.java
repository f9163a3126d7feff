package dev.ordeal.workloads.run.templates;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import java.util.HashMap;
import java.util.Map;

/// Exponential backoff for test commands, by node. A command that meets an outage tests nothing, but costs as much as any other.
public final class Backoff {
    private static final long MIN_NANOS = 250_000_000L;

    /// A longer pause would miss the moments just after a recovery.
    private static final long MAX_NANOS = 2_000_000_000L;

    private record Pause(long fromNanos, long lengthNanos) {}

    private final Map<NodeId, Pause> pauses = new HashMap<>();

    public boolean allows(NodeId node, long nowNanos) {
        Pause pause = pauses.get(node);
        return pause == null || nowNanos >= pause.fromNanos + pause.lengthNanos;
    }

    /// Commands that ran in parallel and end within one pause count as one.
    public void note(NodeId node, Completion completion, long nowNanos) {
        if (!(completion instanceof Completion.Unknown)) {
            pauses.remove(node);
        } else if (allows(node, nowNanos)) {
            Pause last = pauses.get(node);
            pauses.put(
                    node,
                    new Pause(
                            nowNanos,
                            last == null ? MIN_NANOS : Math.min(MAX_NANOS, 2 * last.lengthNanos)));
        }
    }
}
