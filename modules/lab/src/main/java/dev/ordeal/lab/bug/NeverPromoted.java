package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Rules;
import dev.ordeal.node.raft.Settings;
import java.util.List;

/// Compares the duration of a round in ticks with a limit in another unit. A server that is added over a slow link never becomes a
/// voter.
final class NeverPromoted implements Hooks {
    static final Bug BUG =
            new Bug(
                    "never-promoted",
                    "an added server stays a learner if its links are slower than a tick",
                    "a classic",
                    "Rules.isCaughtUp (thesis §4.2.1)",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "remove a server and add it again while links are slow",
                    NeverPromoted::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean isCaughtUp(long roundTicks, Settings settings) {
                return roundTicks < settings.electionTicksMin() / 10;
            }
        };
    }
}
