package dev.ordeal.lab.bug;

import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.machine.Value;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Changes the values in a snapshot.
final class Snapshots {
    private Snapshots() {}

    /// What a snapshot has instead of a value.
    interface Change {
        /// Null leaves the key out.
        @Nullable Value of(String key, Value value);
    }

    static MachineState with(MachineState state, Change change) {
        Map<String, Value> values = new HashMap<>();
        state.values()
                .forEach((key, value) -> {
                    Value changed = change.of(key, value);
                    if (changed != null) {
                        values.put(key, changed);
                    }
                });
        return new MachineState(values, state.sessions(), state.forgotAnySession(), state.time());
    }
}
