package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.machine.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Names the first key or session in which two states differ. Their digests only show that they do.
final class StateDifference {
    private static final int MAX_LENGTH = 60;

    private StateDifference() {}

    /// @param expected the state that the log results in
    static Optional<String> of(MachineState expected, MachineState found) {
        TreeSet<String> keys = new TreeSet<>(expected.values().keySet());
        keys.addAll(found.values().keySet());
        for (String key : keys) {
            Value wanted = expected.values().get(key);
            Value there = found.values().get(key);
            if (!Objects.equals(wanted, there)) {
                return Optional.of(
                        "key %s is %s instead of %s".formatted(key, text(there), text(wanted)));
            }
        }
        Map<String, MachineState.Session> sessions = byName(expected);
        Map<String, MachineState.Session> others = byName(found);
        TreeSet<String> names = new TreeSet<>(sessions.keySet());
        names.addAll(others.keySet());
        for (String name : names) {
            MachineState.Session wanted = sessions.get(name);
            MachineState.Session there = others.get(name);
            if (!Objects.equals(wanted, there)) {
                return Optional.of(
                        "session %s is %s instead of %s"
                                .formatted(name, text(there), text(wanted)));
            }
        }
        return expected.equals(found)
                ? Optional.empty()
                : Optional.of("the order of the sessions, or the time, differs");
    }

    private static Map<String, MachineState.Session> byName(MachineState state) {
        Map<String, MachineState.Session> sessions = new LinkedHashMap<>();
        state.sessions().forEach(session -> sessions.put(session.name(), session));
        return sessions;
    }

    private static String text(@Nullable Object value) {
        String text = value == null ? "absent" : value.toString();
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "…";
    }
}
