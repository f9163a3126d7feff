package dev.ordeal.workloads.search.application;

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
        boolean followsPoll)
        implements Serializable {
    /// What the event does. A reply has the role of its call.
    public enum Role {
        COMMIT,
        /// A write outside a transaction, a published message, or a message that was not decoded.
        WRITE,
        /// A crash after any write of a transaction leaves the same state, so this one stands for the others.
        FIRST_IN_TRANSACTION,
        LATER_IN_TRANSACTION,
        READ,
        /// To a client.
        ANSWER,
        /// An fsync or a rename.
        SYNC,
        /// Any other change of a file that lasts.
        FILE,
        /// A poll, a handshake, a temporary file, or what only a start or a fault causes.
        INCIDENTAL,
        /// The fault comes at a time.
        NO_EVENT;

        boolean isEffect() {
            return this == COMMIT || this == WRITE || this == FIRST_IN_TRANSACTION;
        }

        boolean changesData() {
            return isEffect() || this == SYNC || this == FILE;
        }
    }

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
                false);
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

    /// The table, key or queue of a call, as far as its name tells; otherwise only its server.
    String subject() {
        String[] words = site.event().split(" ", -1);
        return site.isAmbiguous() || words.length != 3 || words[2].startsWith("/")
                ? peer
                : peer + " " + words[2];
    }
}
