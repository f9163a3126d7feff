package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Raft;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Remembers what the last messages of a process do not show, and often is the cause of a broken rule: what it found on its disk, where
/// its log begins, and the last answer to an earlier term that arrived.
final class Explanation {
    private final long startNanos;
    private final Persisted found;
    private @Nullable Raft core;
    private @Nullable Late late;

    /// An answer to an earlier term.
    private record Late(long nanos, NodeId from, long term, Message message) {
        @Override
        public String toString() {
            return "%s from %s in term %s, though late: %s of term %s"
                    .formatted(
                            seconds(nanos),
                            from,
                            term,
                            message.getClass().getSimpleName(),
                            message.term());
        }
    }

    Explanation(long startNanos, Persisted found) {
        this.startNanos = startNanos;
        this.found = found;
    }

    void stepped(Raft stepped, Event event, LongSupplier clock) {
        core = stepped;
        if (event instanceof Event.Receive(var from, var message)
                && grants(message)
                && message.term() < stepped.term()) {
            late = new Late(clock.getAsLong(), from, stepped.term(), message);
        }
    }

    private static boolean grants(Message message) {
        return message instanceof Message.AppendAccepted
                || (message instanceof Message.Vote vote && vote.granted())
                || (message instanceof Message.PreVote reply && reply.granted());
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (late != null) {
            lines.add(late.toString());
        }
        var snapshot = found.snapshot();
        String disk =
                snapshot.last().index() == 0
                        ? "no snapshot"
                        : "a snapshot up to %s with the members %s"
                                .formatted(snapshot.last(), snapshot.members());
        lines.add(
                "%s started in term %s with %s and a log up to %s; its log now begins behind %s"
                        .formatted(
                                seconds(startNanos),
                                found.term(),
                                disk,
                                found.last(),
                                core == null ? snapshot.last() : core.log().base()));
        return lines;
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }
}
