package dev.ordeal.search.trace;

import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.world.Event;
import java.io.Serializable;
import java.util.regex.Pattern;

/// One thing that a service does for a request.
///
/// @param event and `nth`: how a trigger names it, if that is armed at its service when the trace begins
/// @param peer the service to which a message goes; empty for a file, a client or an outside service
/// @param access of a call, and the same for its reply; otherwise [Access#NONE]
public record Step(
        Event source,
        String service,
        String event,
        int nth,
        Kind kind,
        String peer,
        Access access,
        Role role) {
    private static final Pattern HTTP_CALL = Pattern.compile(Event.CALL + " [A-Z]+ /");

    public enum Kind {
        /// A message of the side that opened the connection.
        CALL,
        /// A message back to another service.
        REPLY,
        /// A message back to a client.
        ANSWER,
        DISK,
        /// A line of a log, or a handshake, a blocking poll or a part of a message in a decoded protocol. No search strikes there.
        NOISE
    }

    /// What equal requests have in common.
    public record Id(String service, String event, int nth) {}

    /// What all occurrences of an event in one service have in common. A journal stores these components.
    public record Name(String service, String event) implements Serializable {}

    public Name name() {
        return new Name(service, event);
    }

    public Id id() {
        return new Id(service, event, nth);
    }

    public long nanos() {
        return source.nanos();
    }

    public boolean isCall() {
        return kind == Kind.CALL;
    }

    public boolean isOfDisk() {
        return kind == Kind.DISK;
    }

    /// Whether it is a call that is known to change nothing, or the reply to one.
    public boolean onlyReads() {
        return role == Role.READ && !access.mayWrite();
    }

    public boolean isDecodedCall() {
        return event.startsWith(Event.CALL + " ");
    }

    /// Whether it is a decoded call that writes. A commit only ends such calls.
    public boolean isDecodedWrite() {
        return isCall() && isDecodedCall() && role != Role.READ && role != Role.COMMIT;
    }

    public boolean isHttpCall() {
        return HTTP_CALL.matcher(event).lookingAt() && access.reads().contains(Access.ANY);
    }

    /// Whether it is an fsync, a rename or an unlink, with which embedded databases end their transactions.
    public boolean endsChangeOfFiles() {
        return isOfDisk() && (role == Role.SYNC || event.startsWith("unlink "));
    }

    /// The trigger of a strike, moved to this step.
    public Trigger triggerLike(Trigger original, boolean isAfter) {
        return new Trigger(
                event, original.node(), nth, 0, isAfter, original.delayNanos(), false, false);
    }
}
