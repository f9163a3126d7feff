package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Settings;
import java.util.List;

/// Allows only one unanswered message with entries for each follower. Slow but correct.
final class SlowNoPipelining implements Hooks {
    static final Bug VARIANT =
            new Bug(
                    "slow-no-pipelining",
                    "a leader waits for the response to each message with entries before it sends the next",
                    "most course projects",
                    "nothing: batching and pipelining are optimizations (thesis §10.2)",
                    List.of(),
                    "nothing: it is correct",
                    SlowNoPipelining::new);

    @Override
    public Settings settings(Settings settings) {
        return settings.withMessagesInFlight(1);
    }
}
