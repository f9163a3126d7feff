package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Service;
import org.jspecify.annotations.Nullable;

/// The event for which a strike waits in virtual time. The node is held in that very system call until the strike has come.
///
/// @param event its kind, such as `fsync wal`, `rename snapshot` or `log leads in term`; `answer *` is every answer
/// @param node the node or the service whose events count; null: those of all
/// @param nth counted from 1, from the time of the strike on
/// @param diskCalls the node is held so many of its calls on the disk later; 0: at the event
/// @param after whether the call is carried out first
/// @param delayNanos the strike comes this much later, and the node is not held
/// @param inStart whether the count begins with the first start of the nodes instead
/// @param inRelay whether the strike is part of the plan's relay. Those with one time are a leg. A leg counts its time from the moment at
///     which the leg before came, and lifts that one. If that one ends first, it comes without its event. Its first strike hits the node
///     at the event, and the others hit nodes that are not under a fault of the relay
public record Trigger(
        String event,
        @Nullable NodeId node,
        int nth,
        int diskCalls,
        boolean after,
        long delayNanos,
        boolean inStart,
        boolean inRelay) {
    public Trigger {
        if (event.isBlank() || nth < 1) {
            throw new IllegalArgumentException(
                    "a trigger needs an event, and counts from 1; not \"%s\" and %s"
                            .formatted(event, nth));
        }
        if (inStart && inRelay) {
            throw new IllegalArgumentException("a relay cannot begin in the first start");
        }
    }

    /// A trigger for the events of any node under load, which holds that node.
    public Trigger(String event, int nth, boolean after) {
        this(event, null, nth, 0, after, 0, false, false);
    }

    public Trigger delayed(long nanos) {
        return new Trigger(event, node, nth, diskCalls, after, nanos, inStart, inRelay);
    }

    public Trigger atDiskCall(int later) {
        return new Trigger(event, node, nth, later, after, delayNanos, inStart, inRelay);
    }

    /// Counts only the events of this service.
    public Trigger at(Service service) {
        return new Trigger(
                event,
                service.name().isEmpty() ? null : service.commonName(),
                nth,
                diskCalls,
                after,
                delayNanos,
                inStart,
                inRelay);
    }

    public Trigger ofStart() {
        return new Trigger(event, node, nth, diskCalls, after, delayNanos, true, false);
    }

    public Trigger ofRelay() {
        return new Trigger(event, node, nth, diskCalls, after, delayNanos, false, true);
    }

    /// The event alone. Strikes that wait for the same one from the same time come together.
    public Trigger undelayed() {
        return delayed(0);
    }

    /// `after "fsync wal"`
    public String text() {
        String side = delayNanos > 0 ? "soon after" : after ? "after" : "before";
        String later = diskCalls > 0 ? " disk call " + diskCalls + " since" : "";
        return "%s%s \"%s\"".formatted(side, later, event);
    }
}
