package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Settings;
import java.util.List;

/// Sends each entry in a separate message. Slow but correct.
final class SlowNoBatching implements Hooks {
    static final Bug VARIANT =
            new Bug(
                    "slow-no-batching",
                    "each entry is sent in a separate message",
                    "most course projects",
                    "nothing: batching and pipelining are optimizations (thesis §10.2)",
                    List.of(),
                    "nothing: it is correct",
                    SlowNoBatching::new);

    @Override
    public Settings settings(Settings settings) {
        // A snapshot would be sent byte by byte.
        return settings.withMessageBytes(1).withSnapshotEntries(10_000);
    }
}
