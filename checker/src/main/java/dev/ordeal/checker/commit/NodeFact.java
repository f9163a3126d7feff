package dev.ordeal.checker.commit;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import org.jspecify.annotations.Nullable;

/// A record of a node, as evidence.
///
/// @param incarnation the number of the node's start, from 1; negative for a line of its log
/// @param index of the log entry that it concerns, or 0
/// @param term that it concerns, or 0
/// @param what a description
/// @param nanos when the node recorded it, on the machine's monotonic clock; null if that is unknown
/// @param line the line of the node's log from which it was taken; null if there is none
public record NodeFact(
        String node,
        int incarnation,
        long index,
        long term,
        String what,
        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET)
                @Nullable Long nanos,
        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET)
                @Nullable String line) {
    private static final String CONFIGURATION = "used the members ";

    /// A record that was not taken from a log.
    public NodeFact(
            String node,
            int incarnation,
            long index,
            long term,
            String what,
            @Nullable Long nanos) {
        this(node, incarnation, index, term, what, nanos, null);
    }

    /// A record without a time.
    public NodeFact(String node, int incarnation, long index, long term, String what) {
        this(node, incarnation, index, term, what, null);
    }

    /// The record that the node used the configuration in this entry.
    static NodeFact configuration(String node, NodeEvent.Configuration configuration) {
        String what = CONFIGURATION + configuration.members();
        int life = configuration.incarnation();
        return new NodeFact(
                node,
                life,
                configuration.index(),
                configuration.term(),
                what,
                configuration.nanos());
    }

    /// A record about an entry that a node applied.
    public static NodeFact of(Applied entry, String what) {
        return new NodeFact(
                entry.node(),
                entry.incarnation(),
                entry.index(),
                entry.term(),
                what,
                entry.nanos(),
                entry.line());
    }

    /// A line of the node's log.
    public static NodeFact logLine(String node, String line) {
        return new NodeFact(node, -1, 0, 0, line);
    }

    /// Whether it is a line of the node's log, and not one of its records.
    public boolean isLogLine() {
        return incarnation < 0;
    }
}
