package dev.ordeal.lab.bug;

import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Lets a leader serve reads under its lease after it has started a leadership transfer. Its successor can be elected before that
/// lease ends.
final class TransferKeepsLease implements NeedsLeases {
    static final Bug BUG =
            new Bug(
                    "transfer-keeps-lease",
                    "a leader serves reads under its lease after it has asked another node to take over",
                    "a classic",
                    "Rules.keepsLease (thesis §6.4.1)",
                    List.of(Check.LINEARIZABILITY),
                    "transfer the leadership, read at the old leader",
                    TransferKeepsLease::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean keepsLease(boolean sentTimeoutNow) {
                return true;
            }
        };
    }
}
