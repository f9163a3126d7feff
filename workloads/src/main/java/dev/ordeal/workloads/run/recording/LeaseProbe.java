package dev.ordeal.workloads.run.recording;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Directs the clients while a node is cut off and its clock is wrong. Its lease shows as too long only if another node acknowledges a
/// change, and the same key is then read at the isolated node before that notices the partition.
///
/// A random load seldom does that: within a moment, all clients wait for requests that were forwarded to the isolated node, and they time
/// out long after the failover. So the other nodes get few operations until they acknowledge a change, and their changes are read back at
/// the isolated node.
///
/// A plan asks for this by giving the partition and the clock strike the same [seed][Strike#choice].
public final class LeaseProbe {
    /// The time between two changes during the failover. The default clients then outlast an election of 300 ms.
    static final long INTERVAL_NANOS = 50_000_000L;

    /// The injections in force, by the seed of their strike.
    private final Map<Long, Injection.Cut> cuts = new HashMap<>();

    private final Map<Long, Injection.ClockSkew> skews = new HashMap<>();

    private @Nullable Isolation isolation;
    private boolean hasFailedOver;
    private long nextChangeNanos;
    private @Nullable Operation unreadChange;

    private record Isolation(long choice, NodeId node, long sinceNanos) {}

    /// A change whose key is to be read at this node.
    public record ReadBack(NodeId node, Operation change) {}

    void noteStruck(Strike strike, Injection injection, long nowNanos) {
        long choice = strike.choice();
        if (injection instanceof Injection.Cut cut) {
            cuts.put(choice, cut);
        } else if (injection instanceof Injection.ClockSkew skew) {
            skews.put(choice, skew);
        }
        Injection.Cut cut = cuts.get(choice);
        Injection.ClockSkew skew = skews.get(choice);
        if (cut != null && skew != null) {
            skew.nodes().stream()
                    .filter(cut::centresOn)
                    .findFirst()
                    .ifPresent(node -> begin(new Isolation(choice, node, nowNanos)));
        }
    }

    private void begin(Isolation next) {
        isolation = next;
        hasFailedOver = false;
        nextChangeNanos = next.sinceNanos + INTERVAL_NANOS;
        unreadChange = null;
    }

    void noteLifted(Strike strike) {
        cuts.remove(strike.choice());
        skews.remove(strike.choice());
        if (isolation != null && isolation.choice == strike.choice()) {
            isolation = null;
        }
    }

    /// Whether a client that can make changes may be occupied with this operation.
    public boolean admits(NodeId node, Operation operation, long nowNanos) {
        return isolation == null
                || hasFailedOver
                || isolation.node.equals(node)
                || (!operation.reads() && nowNanos >= nextChangeNanos);
    }

    public void noteBegun(NodeId node, Operation operation, long nowNanos) {
        if (isChangeElsewhere(node, operation, nowNanos)) {
            nextChangeNanos = nowNanos + INTERVAL_NANOS;
        }
    }

    public void noteAcknowledged(NodeId node, Operation operation, long beganNanos) {
        if (isChangeElsewhere(node, operation, beganNanos)) {
            hasFailedOver = true;
            unreadChange = operation;
        }
    }

    private boolean isChangeElsewhere(NodeId node, Operation operation, long beganNanos) {
        return isolation != null
                && !isolation.node.equals(node)
                && !operation.reads()
                && beganNanos >= isolation.sinceNanos;
    }

    /// Returns the read of the latest change, which stays due until [#noteReadBack].
    public Optional<ReadBack> dueReadBack() {
        return isolation == null || unreadChange == null
                ? Optional.empty()
                : Optional.of(new ReadBack(isolation.node, unreadChange));
    }

    public void noteReadBack() {
        unreadChange = null;
    }
}
