package dev.ordeal.search.coverage;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.ordeal.virtual.world.Event;
import java.io.Serializable;
import java.util.Optional;
import java.util.stream.Stream;

/// Something that a run has shown. It names no node, number or time, so another run can show the same feature.
///
/// @param subject a kind of event, a fault, or an assertion
/// @param previous for a [pair][Kind#PAIR], the kind of event before the subject; otherwise empty
public record Feature(Kind kind, String subject, String previous) implements Serializable {
    public static final Feature NEW_LEADER = Kind.REACHED.of("another node became leader");

    private static final String SEPARATOR = " > ";

    public enum Kind {
        /// An event after the nodes have started.
        EVENT("event "),
        /// An event during the first start of the nodes.
        START_EVENT("start "),
        /// Two successive log lines, or two successive disk events, of one node.
        PAIR("pair "),
        /// One node logged a line twice with the same final number.
        REPEATED_ON_ONE_NODE("twice on one node "),
        /// Two nodes logged a line with the same final number.
        REPEATED_ON_TWO_NODES("twice on two nodes "),
        /// The event of a place in the code, for which a trigger waited.
        PLACE("code "),
        /// A reason why a process has no places.
        NO_PLACES("no code "),
        /// A fault that took effect.
        FAULT("fault "),
        /// A "sometimes" assertion that the system has.
        EXPECTED("expected "),
        /// A "sometimes" assertion that held.
        REACHED("reached ");

        private final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }

        public Feature of(String subject) {
            return new Feature(this, subject, "");
        }
    }

    /// The feature of a fault's kind. Each chore has its own.
    public static Feature ofFault(String kind, String variant) {
        return Kind.FAULT.of(kind.equals("chore") ? kind + " " + variant : kind);
    }

    /// The kind of the event during the load that completes this feature.
    public Optional<String> lastEvent() {
        return kind == Kind.EVENT || kind == Kind.PAIR ? Optional.of(subject) : Optional.empty();
    }

    public boolean isMessage() {
        return (kind == Kind.EVENT || kind == Kind.START_EVENT) && Event.isMessage(subject);
    }

    public boolean isAssertion() {
        return kind == Kind.EXPECTED || kind == Kind.REACHED;
    }

    /// Its form in journals. No event contains a line break, so one can stand for a `>` that would look like the separator.
    @JsonValue
    public String stored() {
        return kind.prefix
                + (kind == Kind.PAIR ? previous + SEPARATOR + subject.replace('>', '\n') : subject);
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Feature fromStored(String stored) {
        Kind kind =
                Stream.of(Kind.values())
                        .filter(each -> stored.startsWith(each.prefix))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "unknown coverage feature: " + stored));
        String text = stored.substring(kind.prefix.length());
        if (kind != Kind.PAIR) {
            return kind.of(text);
        }
        int separator = text.lastIndexOf(SEPARATOR);
        return new Feature(
                kind,
                text.substring(separator + SEPARATOR.length()).replace('\n', '>'),
                text.substring(0, separator));
    }
}
