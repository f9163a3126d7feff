package dev.ordeal.lab.bug;

import dev.ordeal.node.machine.Retries;
import dev.ordeal.node.member.Hooks;
import java.util.List;

/// Opens an ended session again with any command. A retry that arrives after the end of its session is then applied a second time.
final class EndedSessionGoesOn implements Hooks {
    static final Bug BUG =
            new Bug(
                    "ended-session-goes-on",
                    "a retry after the end of its session is applied again",
                    "services that drop the memory of requests after a while",
                    "Retries.opensSession (thesis §6.3)",
                    List.of(Check.COMMIT_CONSISTENCY, Check.LINEARIZABILITY),
                    "late retries, short sessions or few of them",
                    EndedSessionGoesOn::new);

    @Override
    public Retries retries() {
        return new Retries() {
            @Override
            public boolean opensSession(long sequence, boolean anyEnded) {
                return true;
            }
        };
    }
}
