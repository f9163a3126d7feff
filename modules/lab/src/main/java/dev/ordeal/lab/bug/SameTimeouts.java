package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Settings;
import java.util.List;

/// Gives all nodes the same election time-out. They stand for election at the same time, and split the votes again and again.
final class SameTimeouts implements Hooks {
    static final Bug BUG =
            new Bug(
                    "same-timeouts",
                    "all nodes have the same election time-out",
                    "many first implementations of Raft",
                    "nothing that is about safety: randomized time-outs keep split votes rare (§5.2)",
                    List.of(Check.RESTLESSNESS),
                    "the loss of a leader",
                    SameTimeouts::new);

    @Override
    public Settings settings(Settings settings) {
        return settings.withElectionTicks(settings.electionTicksMin(), settings.electionTicksMin());
    }
}
