package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Lets a new leader change the membership before it has committed an entry of its own term (Ongaro, raft-dev, 2015: a mistake in
/// the dissertation). Another leader's change, unknown to this one, may be in force elsewhere; the two configurations may then
/// share no majority.
final class SingleChangeNoNoop implements Hooks {
    static final Bug BUG =
            new Bug(
                    "single-change-no-noop",
                    "a leader changes the membership before it has committed an entry of its own term",
                    "Ongaro 2015, found in his own dissertation",
                    "Rules.mayBeginChanges (thesis §4.1, as corrected)",
                    List.of(Check.COMMIT_CONSISTENCY, Check.ELECTION_SAFETY),
                    "four nodes, isolate each leader as soon as it has begun a change",
                    SingleChangeNoNoop::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public boolean mayBeginChanges(long termAtCommit, long term) {
            return true;
        }
    }
}
