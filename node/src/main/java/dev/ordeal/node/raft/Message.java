package dev.ordeal.node.raft;

import java.util.List;

/// A message between two nodes of the cluster. It carries the sender's current term.
public sealed interface Message {
    /// The sender's current term (§5.1).
    long term();

    /// Asks whether the receiver would vote for the sender in the next term (thesis §9.6).
    ///
    /// @param last the position of the last entry in the sender's log
    record RequestPreVote(long term, Position last) implements Message {}

    /// Responds to [RequestPreVote]. It is not a vote, and the receiver of the request keeps its term, which may be older than
    /// the sender's.
    ///
    /// @param asked the term of the [RequestPreVote] that this message answers
    record PreVote(long term, long asked, boolean granted) implements Message {}

    /// Asks the receiver to vote for the sender in this term (§5.2).
    ///
    /// @param last the position of the last entry in the candidate's log
    /// @param transfer whether the leader asked for this election with [TimeoutNow]; then voters need not protect that leader
    ///     (thesis §4.2.3)
    record RequestVote(long term, Position last, boolean transfer) implements Message {}

    /// Responds to [RequestVote]: the vote, or its refusal.
    record Vote(long term, boolean granted) implements Message {}

    /// Replicates log entries, or, without entries, serves as a heartbeat (§5.3).
    ///
    /// @param previous the position in the leader's log just before `entries`
    /// @param entries the entries after `previous`, without a gap; none in a heartbeat
    /// @param commit the leader's commit index
    /// @param round the leader's newest read round when it sent this message. The response returns it (thesis §6.4), or 0 if the
    ///     responding node is in a later term
    record AppendEntries(long term, Position previous, List<Entry> entries, long commit, long round)
            implements Message {
        public AppendEntries {
            entries = List.copyOf(entries);
            for (int i = 0; i < entries.size(); i++) {
                if (entries.get(i).index() != previous.index() + 1 + i)
                    throw new IllegalArgumentException(
                            "entry %s does not follow %s"
                                    .formatted(entries.get(i).index(), previous.index() + i));
            }
        }

        /// This message without the entries up to `base`, for a follower whose log begins after `base`. The entries up to there
        /// are committed, so they equal the leader's (§5.4.3).
        AppendEntries behind(Position base) {
            if (previous.index() >= base.index()) return this;
            int forgotten = (int) Math.min(base.index() - previous.index(), entries.size());
            var rest = entries.subList(forgotten, entries.size());
            return new AppendEntries(term, base, rest, commit, round);
        }

        /// The index of the last entry, or of `previous` if there are no entries. A log that accepted this message equals the
        /// leader's up to this index.
        public long lastIndex() {
            return previous.index() + entries.size();
        }
    }

    /// Sends one chunk of the leader's snapshot to a follower that needs entries which the leader's log no longer holds (§7;
    /// Figure 13).
    ///
    /// @param last the position of the last entry that the snapshot contains; `term` and `last` identify the snapshot
    /// @param members as in [Snapshot]
    /// @param offset the position of `data` in the snapshot's state, in bytes
    /// @param done whether this is the last chunk
    /// @param round as in [AppendEntries]
    record InstallSnapshot(
            long term,
            Position last,
            Membership members,
            long offset,
            Bytes data,
            boolean done,
            long round)
            implements Message {}

    /// Reports that the follower's log equals the leader's up to `match`, and that this part is durable. Responds to
    /// [AppendEntries], and to [InstallSnapshot] when the follower needs no more chunks.
    record AppendAccepted(long term, long match, long round) implements Message {}

    /// Rejects an [AppendEntries]: the follower's log has no entry with the index and term of its `previous` or, if `term` is
    /// later than the leader's, the leader has been deposed.
    ///
    /// @param previous the index of the `previous` that was rejected
    /// @param conflictTerm the term of the follower's entry at that index; 0 if its log is shorter
    /// @param conflictIndex the first index of `conflictTerm` in the follower's log or, if its log is shorter, the first index
    ///     after its end. With these two the leader can skip a whole term at a time (§5.3, end)
    record AppendRefused(
            long term, long previous, long conflictTerm, long conflictIndex, long round)
            implements Message {}

    /// Asks the receiver to start an election at once, because the leader transfers its leadership to it (thesis §3.10).
    record TimeoutNow(long term) implements Message {}

    /// Responds to [TimeoutNow]. If `term` is later than the leader's, another election has begun; otherwise the sender has
    /// started none.
    record Candidacy(long term) implements Message {}

    /// Reports that the follower has the first `have` bytes of the snapshot, where the leader continues, also after an
    /// interruption. If `term` is later than the leader's, the leader has been deposed.
    ///
    /// @param offset the offset of the chunk that this message answers
    record SnapshotReceived(long term, Position last, long offset, long have, long round)
            implements Message {}
}
