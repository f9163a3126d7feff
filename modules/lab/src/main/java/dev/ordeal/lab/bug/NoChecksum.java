package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.store.RecoveryRules;
import java.util.List;

/// Accepts a flipped bit in the log (NATS#7549). The nodes' logs then differ, and no message between them shows it.
final class NoChecksum implements Hooks {
    static final Bug BUG =
            new Bug(
                    "no-checksum",
                    "a flipped bit in the log is accepted",
                    "NATS#7549",
                    "RecoveryRules.intact",
                    List.of(Check.COMMIT_CONSISTENCY, Check.LINEARIZABILITY),
                    "flip bits in the logs of a minority that is down",
                    NoChecksum::new);

    @Override
    public RecoveryRules recoveryRules() {
        return new Wrong();
    }

    private static final class Wrong extends RecoveryRules {
        @Override
        public boolean intact(int written, int found) {
            return true;
        }
    }
}
