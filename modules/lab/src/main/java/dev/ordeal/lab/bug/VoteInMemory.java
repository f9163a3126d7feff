package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Persisted;
import java.util.List;

/// Does not persist the vote (raft-java#57). A node that restarts within a term votes again in that term, which can then have two
/// leaders.
final class VoteInMemory implements Hooks {
    static final Bug BUG =
            new Bug(
                    "vote-in-memory",
                    "the vote is not persisted",
                    "devMYC/raft; raft-java#57",
                    "Figure 2, \"Persistent state\" (§5.2)",
                    List.of(Check.ELECTION_SAFETY, Check.COMMIT_CONSISTENCY),
                    "kill nodes during elections and restart them fast; partition the cluster",
                    VoteInMemory::new);

    @Override
    public Persisted recovered(Persisted persisted) {
        return new Persisted(
                persisted.term(),
                null,
                persisted.needed(),
                persisted.snapshot(),
                persisted.entries());
    }
}
