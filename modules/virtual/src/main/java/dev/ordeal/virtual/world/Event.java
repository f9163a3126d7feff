package dev.ordeal.virtual.world;

import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.protocol.Shapes;
import org.jspecify.annotations.Nullable;

/// Something that a watched program does, such as an fsync.
///
/// @param kind the same for all events of one sort, on every machine and in every run: `fsync wal`, `log leads in term`
/// @param line the beginning of the line, if it is one of the log; otherwise empty
/// @param decoded a second kind for a message of a known protocol (`call UPDATE box_event`), or for a file with a random name
///     (`write state.?`); otherwise empty. The first kind stays as it is, because stored plans name it
/// @param group a coarser kind for a message whose first bytes may differ each time, by the server's port, the direction and the size:
///     `send to :5432 <64`; otherwise empty
/// @param peer the machine to which a message goes; otherwise empty
/// @param isFromClient whether it is a message of the side that opened the connection
/// @param access what a call may read and write; [Access#UNKNOWN] in both directions of a connection that is not decoded. Null for a poll,
///     a part of a request, a decoded response, and what is no message
public record Event(
        long nanos,
        String machine,
        String kind,
        String line,
        String decoded,
        String group,
        String peer,
        boolean isFromClient,
        @Nullable Access access) {
    /// The first words of the kinds: bytes to another watched program, bytes to anybody else, and a line of the log.
    public static final String SEND = "send";

    public static final String ANSWER = "answer";
    public static final String LOG = "log";

    /// The first words of decoded kinds: the write that completes a request, and the first write of its response.
    public static final String CALL = "call";

    public static final String REPLY = "reply";

    /// The decoded kind of TLS application data that a watched program sends to an outside service.
    public static final String ENCRYPTED_CALL = CALL + " outside over TLS";

    /// The first word of the event that a thread reaches a place in its code.
    public static final String PLACE = "place";

    /// The kind of the event that a process has no places. Its line is the reason.
    public static final String NO_PLACES = "no places";

    public static final String MASK = "***";

    public Event(long nanos, String machine, String kind, String line) {
        this(nanos, machine, kind, line, "", "", "", false, null);
    }

    /// Its kind, without the random part of a file name.
    public String recurringKind() {
        return !decoded.isEmpty() && isOfDisk(kind) ? decoded : kind;
    }

    /// The kind by which the search of an application tells events apart. Its protocols have request ids or encryption in the first bytes
    /// of their messages, where those of replicated systems mostly have a tag.
    public String kindInApplication() {
        if (group.isEmpty()) {
            return recurringKind();
        }
        return decoded.isEmpty() ? group : decoded;
    }

    /// Whether it is a call to another watched program that may change the data there.
    public boolean mayWriteToPeer() {
        return isFromClient && kind.startsWith(SEND + " ") && access != null && access.mayWrite();
    }

    /// Whether one of its kinds is this name. A name that ends with ` *` stands for all that begin with its other words.
    /// `***`, which masks a secret in a published plan, stands for any text, and `?` in a `send` for any byte.
    public boolean isNamed(String name) {
        return matches(name, kind) || matches(name, decoded) || matches(name, group);
    }

    public static boolean hasWildcard(String name) {
        return name.contains(MASK) || name.endsWith(" *");
    }

    /// Whether a [name][#isNamed] stands for this kind.
    public static boolean matches(String name, String kind) {
        int mask = name.indexOf(MASK);
        if (mask >= 0) {
            String end = name.substring(name.lastIndexOf(MASK) + MASK.length());
            return kind.regionMatches(0, name, 0, mask) && kind.endsWith(end);
        }
        if (name.endsWith(" *")) {
            int length = name.length() - " *".length();
            return kind.regionMatches(0, name, 0, length)
                    && (kind.length() == length || kind.charAt(length) == ' ');
        }
        return name.startsWith(SEND + " ") ? Shapes.isNamed(name, kind) : kind.equals(name);
    }

    public static boolean isOfDisk(String kind) {
        return !isMessage(kind) && !kind.startsWith(LOG + " ") && !isPlace(kind);
    }

    public static boolean isPlace(String kind) {
        return kind.startsWith(PLACE + " ");
    }

    public static boolean isMessage(String kind) {
        return kind.startsWith(SEND + " ")
                || kind.startsWith(ANSWER + " ")
                || kind.startsWith(CALL + " ")
                || kind.startsWith(REPLY + " ");
    }
}
