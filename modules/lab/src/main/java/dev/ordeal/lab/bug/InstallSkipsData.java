package dev.ordeal.lab.bug;

import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.member.Hooks;
import java.util.List;

/// Advances the index when a snapshot is installed, but ignores its data: the node continues from its old state.
final class InstallSkipsData implements Hooks {
    static final Bug BUG =
            new Bug(
                    "install-skips-data",
                    "installing a snapshot advances the index, but the data is ignored",
                    "a classic",
                    "Effect.Install (Figure 13, InstallSnapshot 8)",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "isolate a follower until the entries it lacks are compacted, heal",
                    InstallSkipsData::new);

    @Override
    public MachineState installed(MachineState before, MachineState snapshot) {
        return before;
    }
}
