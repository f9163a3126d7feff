package dev.ordeal.lab.bug;

import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.member.Hooks;
import java.util.List;

/// Leaves the client sessions out of snapshots (dragonboat#60). A node that starts from such a snapshot does not recognize a
/// retry and applies it again.
final class SessionsNotInSnapshot implements Hooks {
    static final Bug BUG =
            new Bug(
                    "sessions-not-in-snapshot",
                    "snapshots lack the client sessions, by which retries are recognized",
                    "dragonboat#60",
                    "MachineState.sessions (§8; thesis §6.3)",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "a small snapshot threshold, kill and restart, lost replies",
                    SessionsNotInSnapshot::new);

    @Override
    public MachineState captured(MachineState state) {
        return new MachineState(state.values(), List.of(), state.forgotAnySession(), state.time());
    }
}
