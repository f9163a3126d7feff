package dev.ordeal.lab.bug;

import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.machine.Value;
import dev.ordeal.node.member.Hooks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/// Adds a leader's snapshot to the old state instead of replacing it (jgroups-raft#301). Deleted keys come back, and lists begin
/// with their old elements.
final class InstallMerges implements Hooks {
    static final Bug BUG =
            new Bug(
                    "install-merges",
                    "installing a snapshot adds to the state without clearing it",
                    "jgroups-raft#301",
                    "Effect.Install (Figure 13, InstallSnapshot 8)",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "isolate a follower until the entries it lacks are compacted, heal",
                    InstallMerges::new);

    @Override
    public MachineState installed(MachineState before, MachineState snapshot) {
        var values = new HashMap<>(before.values());
        snapshot.values().forEach((key, value) -> values.merge(key, value, InstallMerges::added));
        return new MachineState(
                values, snapshot.sessions(), snapshot.forgotAnySession(), snapshot.time());
    }

    private static Value added(Value held, Value loaded) {
        if (!(held instanceof Value.Elements(var first))
                || !(loaded instanceof Value.Elements(var second))) return loaded;
        var both = new ArrayList<>(first);
        both.addAll(second);
        return new Value.Elements(both);
    }
}
