package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Treats half of the members as a majority. With an even number of nodes, both halves of a partitioned cluster continue.
final class QuorumHalf implements Hooks {
    static final Bug BUG =
            new Bug(
                    "quorum-half",
                    "half of the members count as a majority",
                    "a classic",
                    "Rules.isQuorum (§5.2, §5.3)",
                    List.of(Check.LINEARIZABILITY, Check.COMMIT_CONSISTENCY),
                    "four nodes, partition them two and two",
                    QuorumHalf::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public boolean isQuorum(int nodes, Membership members) {
            return 2 * nodes >= members.size();
        }
    }
}
