package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.store.RecoveryRules;
import java.util.List;
import java.util.Optional;

/// Treats every unreadable frame as a torn append and removes it with everything after it, including acknowledged entries. The
/// node continues as if it had never stored them (the family of NATS#7549).
final class TruncateCommitted implements Hooks {
    static final Bug BUG =
            new Bug(
                    "truncate-committed",
                    "damage in the middle of the log silently removes committed entries",
                    "the family of NATS#7549",
                    "RecoveryRules.mayCutOff",
                    List.of(Check.COMMIT_CONSISTENCY, Check.ACKNOWLEDGED_ELEMENTS),
                    "flip bits in the log of a node that is down, then kill the leader",
                    TruncateCommitted::new);

    @Override
    public RecoveryRules recoveryRules() {
        return new Wrong();
    }

    private static final class Wrong extends RecoveryRules {
        @Override
        public boolean mayCutOff(Optional<String> damage) {
            return true;
        }
    }
}
