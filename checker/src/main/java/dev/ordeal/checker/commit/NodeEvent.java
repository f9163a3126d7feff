package dev.ordeal.checker.commit;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// An event of a node as a member of its cluster.
public sealed interface NodeEvent {
    /// The node does not record what it had confirmed.
    long UNCONFIRMED = -1;

    /// The number of the node's start, from 1.
    int incarnation();

    /// Monotonic clock of the machine.
    long nanos();

    /// The line of the node's log that states it; null if the node keeps records of its own.
    default @Nullable String line() {
        return null;
    }

    /// The term that the node was in; -1 if the event does not say it.
    default long currentTerm() {
        return switch (this) {
            case Started it -> it.term;
            case Role it -> it.term;
            case Vote it -> it.term;
            case Term it -> it.term;
            case Configuration ignored -> -1;
            case Stopped ignored -> -1;
        };
    }

    /// The node started, with this data on its disk. Always the first event after a start.
    ///
    /// @param lastIndex of its log, or of its snapshot if no entry follows it; [#UNKNOWN] if the node does not record it
    record Started(
            int incarnation,
            long nanos,
            long term,
            @Nullable String vote,
            long lastIndex,
            long lastTerm,
            @Nullable String line)
            implements NodeEvent {
        public static final long UNKNOWN = -1;

        public Started(
                int incarnation,
                long nanos,
                long term,
                @Nullable String vote,
                long lastIndex,
                long lastTerm) {
            this(incarnation, nanos, term, vote, lastIndex, lastTerm, null);
        }
    }

    /// The node changed its role: `follower`, `pre-candidate`, `candidate`, `leader`.
    record Role(
            int incarnation,
            long nanos,
            String role,
            long term,
            @Nullable String leader,
            @Nullable String line)
            implements NodeEvent {
        public static final String LEADER = "leader";
        public static final String FOLLOWER = "follower";

        public Role(int incarnation, long nanos, String role, long term, @Nullable String leader) {
            this(incarnation, nanos, role, term, leader, null);
        }

        public boolean leads() {
            return role.equals(LEADER);
        }
    }

    /// The node voted. It records that after the vote is durable, but may log it before.
    record Vote(
            int incarnation, long nanos, long term, @Nullable String vote, @Nullable String line)
            implements NodeEvent {
        public Vote(int incarnation, long nanos, long term, @Nullable String vote) {
            this(incarnation, nanos, term, vote, null);
        }
    }

    /// The node learned of a newer term.
    ///
    /// @param confirmed the index up to which it had confirmed to the leader of the term before that it stores the leader's log;
    /// [#UNCONFIRMED] if the node does not record it
    record Term(int incarnation, long nanos, long term, long confirmed, @Nullable String line)
            implements NodeEvent {
        public Term(int incarnation, long nanos, long term, long confirmed) {
            this(incarnation, nanos, term, confirmed, null);
        }
    }

    /// The node uses the configuration in this entry of its log from now on, committed or not (thesis §4.1). Also recorded after a
    /// start.
    ///
    /// @param index of the entry; 0, like its term, if the members come from a snapshot or were configured before the first start
    /// @param applied the index up to which the node had applied
    /// @param members in words: `n1 n2 n3, learning n4`
    record Configuration(
            int incarnation, long nanos, long index, long term, long applied, String members)
            implements NodeEvent {
        /// The index and the term of the entry, in words.
        String place() {
            return "index %s of term %s".formatted(index, term);
        }

        /// The members whose votes count.
        public List<String> voters() {
            String voters = members.split(", learning ", -1)[0];
            return voters.isEmpty() ? List.of() : List.of(voters.split(" ", -1));
        }
    }

    /// The node stopped regularly. Among the facts from a log, this is the last time when it was seen running before a restart.
    ///
    /// @param confirmed as in [Term], for the last term
    record Stopped(int incarnation, long nanos, long confirmed) implements NodeEvent {}
}
