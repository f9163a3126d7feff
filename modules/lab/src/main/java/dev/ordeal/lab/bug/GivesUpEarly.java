package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Rules;
import dev.ordeal.node.raft.Settings;
import java.util.List;

/// Measures the silence of a majority with the time between two heartbeats. A slow link is enough, and the cluster elects again and again.
final class GivesUpEarly implements Hooks {
    static final Bug BUG =
            new Bug(
                    "gives-up-early",
                    "a leader steps down after a moment without answers, although a majority is there",
                    "a classic",
                    "Rules.hearsQuorum (thesis §6.2)",
                    List.of(Check.INVARIANTS),
                    "slow links",
                    GivesUpEarly::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean hearsQuorum(long ticksSinceQuorum, Settings settings) {
                return ticksSinceQuorum <= settings.heartbeatTicks();
            }
        };
    }
}
