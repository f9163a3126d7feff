package dev.ordeal.lab.bug;

import dev.ordeal.node.raft.Rules;
import dev.ordeal.node.raft.Settings;
import java.util.List;

/// Lets a lease last as long as the longest election time-out. The other nodes wait only for the shortest one before they elect a
/// successor, whose writes the old leader does not see.
final class LeaseTooLong implements NeedsLeases {
    static final Bug BUG =
            new Bug(
                    "lease-too-long",
                    "a lease lasts the longest election time-out instead of the shortest",
                    "a classic",
                    "Rules.isUnderLease (thesis §6.4.1)",
                    List.of(Check.LINEARIZABILITY),
                    "isolate the leader, read there while its successor writes",
                    LeaseTooLong::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean isUnderLease(long sentNanos, long nowNanos, Settings settings) {
                return nowNanos - sentNanos < settings.electionTicksMax() * settings.tickNanos();
            }
        };
    }
}
