package dev.ordeal.checker.reach;

import java.util.HashMap;
import java.util.Map;

/// Tells from a record whether the client picks its own node, as the driver of MongoDB or Kafka does. The record then does not say which
/// node got a call, so silence at an isolated node is no evidence about that node.
///
/// A client that merely follows redirects is served at first, while the isolated node still knows a leader, and fails later.
/// A driver does the opposite: it fails until it has found the new leader. It is also served while "its" node is paused.
final class DriverEvidence {
    /// When the first call that was not served ended, and when the last one began that another node has served.
    private final Map<Place, Long> firstFailedNanos = new HashMap<>();

    private final Map<Place, Long> lastBypassedNanos = new HashMap<>();
    private boolean picksItsNode;

    /// One kind of call at one isolated node, during one outage.
    private record Place(long inForceNanos, String node, String kind) {
        Place(Call call, Outage outage) {
            this(outage.inForceNanos(), call.node(), call.kind());
        }
    }

    /// Notes a call that was meant for an isolated node, and began while the outage was in force.
    void noteCall(Call call, Outage outage) {
        if (!call.isServed()) {
            firstFailedNanos.merge(new Place(call, outage), call.toNanos(), Math::min);
            compareTimes(new Place(call, outage));
        } else if (outage.isPause()) {
            // The record has the end of a pause late, so only its first half counts.
            long middleNanos =
                    outage.inForceNanos() + (outage.endedNanos() - outage.inForceNanos()) / 2;
            picksItsNode |= call.toNanos() + Reach.MIN_ISOLATION_NANOS < middleNanos;
        }
    }

    /// Notes a call that was served although its node was cut off.
    void noteBypass(Call call, Outage outage) {
        lastBypassedNanos.merge(new Place(call, outage), call.fromNanos(), Math::max);
        compareTimes(new Place(call, outage));
    }

    private void compareTimes(Place place) {
        picksItsNode |=
                firstFailedNanos.getOrDefault(place, Long.MAX_VALUE)
                        < lastBypassedNanos.getOrDefault(place, Long.MIN_VALUE);
    }

    boolean picksItsNode() {
        return picksItsNode;
    }
}
