package dev.ordeal.lab.bug;

import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.machine.Value;
import dev.ordeal.node.member.Hooks;
import java.util.List;

/// Writes the length of a value into a snapshot with 16 bits. A value of 70,000 characters has 4,464 afterwards.
final class SnapshotLength16 implements Hooks {
    private static final int LENGTHS = 1 << 16;

    static final Bug BUG =
            new Bug(
                    "snapshot-length-16",
                    "a snapshot has 16 bits for the length of a value, and cuts longer ones",
                    "a classic",
                    "MachineState.values (§7)",
                    List.of(Check.COMMIT_CONSISTENCY, Check.LINEARIZABILITY),
                    "long values, a small snapshot threshold, kill and restart",
                    SnapshotLength16::new);

    @Override
    public MachineState captured(MachineState state) {
        return Snapshots.with(
                state,
                (key, value) ->
                        value instanceof Value.Text(String text) && text.length() >= LENGTHS
                                ? new Value.Text(text.substring(0, text.length() % LENGTHS))
                                : value);
    }
}
