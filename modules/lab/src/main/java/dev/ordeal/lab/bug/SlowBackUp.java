package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Message.AppendRefused;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Lets the leader go back one entry for each rejection, as in Figure 2, instead of a whole term. Slow but correct.
final class SlowBackUp implements Hooks {
    static final Bug VARIANT =
            new Bug(
                    "slow-back-up",
                    "a leader searches for the point where a follower's log diverges one entry at a time",
                    "devMYC/raft",
                    "nothing: the paper allows it (§5.3)",
                    List.of(),
                    "nothing: it is correct",
                    SlowBackUp::new);

    @Override
    public Rules rules() {
        return new Slow();
    }

    private static final class Slow extends Rules {
        @Override
        public long nextToTry(AppendRefused refusal, Log log) {
            return refusal.previous();
        }
    }
}
