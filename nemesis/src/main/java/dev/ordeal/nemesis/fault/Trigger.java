package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import org.jspecify.annotations.Nullable;

/// The event for which a strike waits in virtual time. The node is held in that very system call until the strike has come.
///
/// @param event its kind, such as `fsync wal`, `rename snapshot` or `log leads in term`; `answer *` is every answer
/// @param node whose events count; null: those of all
/// @param nth counted from 1, from the time of the strike on
/// @param after whether the call is carried out first
/// @param delayNanos the strike comes this much later, and the node is not held
/// @param inStart whether the count begins with the first start of the nodes instead
public record Trigger(
        String event,
        @Nullable NodeId node,
        int nth,
        boolean after,
        long delayNanos,
        boolean inStart) {
    public Trigger {
        if (event.isBlank() || nth < 1) {
            throw new IllegalArgumentException(
                    "a trigger needs an event, and counts from 1; not \"%s\" and %s"
                            .formatted(event, nth));
        }
    }

    /// A trigger for the events of any node under load, which holds that node.
    public Trigger(String event, int nth, boolean after) {
        this(event, null, nth, after, 0, false);
    }

    public Trigger delayed(long nanos) {
        return new Trigger(event, node, nth, after, nanos, inStart);
    }

    /// The event alone. Strikes that wait for the same one from the same time come together.
    public Trigger undelayed() {
        return new Trigger(event, node, nth, after, 0, inStart);
    }

    /// `after "fsync wal"`
    public String text() {
        return (delayNanos > 0 ? "soon " : "")
                + "%s \"%s\"".formatted(after || delayNanos > 0 ? "after" : "before", event);
    }
}
