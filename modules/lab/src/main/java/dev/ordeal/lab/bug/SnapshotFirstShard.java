package dev.ordeal.lab.bug;

import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.member.Hooks;
import java.util.List;
import java.util.TreeSet;

/// Leaves the keys after the first part of the state out of a snapshot. Small states have only one part.
final class SnapshotFirstShard implements Hooks {
    private static final int KEYS_A_PART = 16;

    static final Bug BUG =
            new Bug(
                    "snapshot-first-shard",
                    "a snapshot has only the first part of a state that is stored in parts",
                    "a classic",
                    "MachineState.values (§7)",
                    List.of(Check.COMMIT_CONSISTENCY, Check.LINEARIZABILITY),
                    "many keys, a small snapshot threshold, kill and restart",
                    SnapshotFirstShard::new);

    @Override
    public MachineState captured(MachineState state) {
        List<String> first =
                new TreeSet<>(state.values().keySet()).stream().limit(KEYS_A_PART).toList();
        return Snapshots.with(state, (key, value) -> first.contains(key) ? value : null);
    }
}
