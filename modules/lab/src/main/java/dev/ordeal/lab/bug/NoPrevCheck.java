package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Lets a follower append entries after any entry, without comparing terms (akka-raft#32). It still rejects entries that would
/// leave a gap, because a gap would crash the process.
final class NoPrevCheck implements Hooks {
    static final Bug BUG =
            new Bug(
                    "no-prev-check",
                    "a follower does not compare the term of the entry before the new ones",
                    "akka-raft#32",
                    "Rules.mayAppendAfter (§5.3)",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "isolate a follower or leader for a long time, heal",
                    NoPrevCheck::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public boolean mayAppendAfter(Position previous, Log log) {
            return previous.index() <= log.lastIndex();
        }
    }
}
