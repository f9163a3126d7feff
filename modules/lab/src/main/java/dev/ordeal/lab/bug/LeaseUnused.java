package dev.ordeal.lab.bug;

import dev.ordeal.node.raft.Rules;
import dev.ordeal.node.raft.Settings;
import java.util.List;

/// Turns leases on, whose price all pay, and never uses them.
final class LeaseUnused implements NeedsLeases {
    static final Bug BUG =
            new Bug(
                    "lease-unused",
                    "a leader with a lease asks a majority for each read all the same",
                    "a classic",
                    "Rules.isUnderLease (thesis §6.4.1)",
                    List.of(Check.INVARIANTS),
                    "leases, reads",
                    LeaseUnused::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean isUnderLease(long sentNanos, long nowNanos, Settings settings) {
                return false;
            }
        };
    }
}
