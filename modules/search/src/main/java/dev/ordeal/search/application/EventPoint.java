package dev.ordeal.search.application;

import dev.ordeal.search.trace.Role;
import dev.ordeal.virtual.protocol.Access;
import java.io.Serializable;
import java.util.List;

/// An event that one kind of operation causes, and how to provoke it.
///
/// @param operation the kind; for an event that no operation causes, the one that an episode sends meanwhile
/// @param nth which occurrence of the event it is, counted from the request, from 1
/// @param peer the service to which the message goes; empty for a file, a client or an outside service
/// @param preparation the kinds that a fresh key must have had first
/// @param needsNewClient whether it belongs to a log-in
/// @param isLate whether it may come after the answer
/// @param followsPoll whether the call before it changes something, and looks like a poll, so that no trigger can name it
public record EventPoint(
        Site site,
        String operation,
        int nth,
        Role role,
        boolean isReply,
        String peer,
        List<String> preparation,
        boolean needsNewClient,
        boolean isLate,
        boolean followsPoll,
        Access access)
        implements Serializable {

    static EventPoint of(Site site, String operation, Role role) {
        return new EventPoint(
                site,
                operation,
                1,
                role,
                site.kind() == Site.Kind.REPLY,
                "",
                List.of(),
                false,
                true,
                false,
                Access.NONE);
    }

    public String service() {
        return site.service();
    }

    /// `call COMMIT (2) in buy`.
    String text() {
        if (role == Role.NO_EVENT || role == Role.INCIDENTAL) {
            return site.event();
        }
        return site.event()
                + (nth > 1 ? " (" + nth + ")" : "")
                + " in "
                + (needsNewClient ? "a log-in" : operation);
    }

    /// Whether it may change what the call or the file of another point uses.
    boolean affects(EventPoint other) {
        if (site.kind() == Site.Kind.DISK) {
            return role.changesData()
                    && other.site.kind() == Site.Kind.DISK
                    && service().equals(other.service());
        }
        return !isReply
                && !other.isReply
                && role != Role.READ
                && peer.equals(other.peer)
                && access.affects(other.access);
    }
}
