package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Settings;
import java.util.function.Predicate;

/// Measures votes, quorums, positions and sizes for the rules. The rules must not use the service's own methods for that: with a bug
/// in one of those, a rule would agree with it.
final class Ruler {
    /// What index, term and framing of an entry count for in a message.
    private static final int ENTRY_BYTES = 24;

    private Ruler() {}

    static boolean isVoter(Membership members, NodeId node) {
        for (NodeId voter : members.voters()) {
            if (voter.equals(node)) {
                return true;
            }
        }
        return false;
    }

    /// Whether more than half of all voters agree (§5.2, §5.3).
    static boolean isQuorum(Membership members, Predicate<NodeId> agrees) {
        int voters = members.voters().size();
        int agreeing = 0;
        for (NodeId voter : members.voters()) {
            agreeing += agrees.test(voter) ? 1 : 0;
            if (2 * agreeing > voters) {
                return true;
            }
        }
        return false;
    }

    /// Whether a log that ends at one position is at least as up-to-date as one that ends at the other (§5.4.1).
    static boolean isUpToDate(Position last, Position other) {
        return last.term() > other.term()
                || (last.term() == other.term() && last.index() >= other.index());
    }

    /// Whether the log has this entry, or a snapshot in its place.
    static boolean holds(Log log, Position position) {
        long index = position.index();
        return index <= log.base().index()
                || (index <= log.lastIndex() && log.entry(index).term() == position.term());
    }

    /// The term of the entry at an index that the log has, or at its base.
    static long term(Log log, long index) {
        return index == log.base().index() ? log.base().term() : log.entry(index).term();
    }

    static long bytes(Entry entry) {
        return (long) ENTRY_BYTES + entry.payload().length();
    }

    /// How long a lease lasts on the leader's clock: the shortest election time-out without two ticks, with room for faster clocks (thesis
    /// §6.4.1).
    static double leaseNanos(Settings settings) {
        double nanos = (settings.electionTicksMin() - 2) * (double) settings.tickNanos();
        return nanos / (1 + settings.clockDrift());
    }

    /// The membership as its entry must contain it.
    static String text(Membership members) {
        StringBuilder lines = new StringBuilder();
        members.addresses()
                .forEach((node, at) -> {
                    lines.append(isVoter(members, node) ? "voter " : "learner ")
                            .append(node.name());
                    for (String address : new String[] {at.peer(), at.client()}) {
                        lines.append(' ').append(address.isEmpty() ? "-" : address);
                    }
                    lines.append('\n');
                });
        return lines.toString();
    }
}
