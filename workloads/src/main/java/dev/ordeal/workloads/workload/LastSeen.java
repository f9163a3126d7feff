package dev.ordeal.workloads.workload;

import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Stores the last value of each key that any client of a run read or wrote.
public final class LastSeen {
    private final Map<String, String> values = new HashMap<>();

    /// The last value of a key; null if no client saw one, or if the key was absent.
    public @Nullable String of(String key) {
        return values.get(key);
    }

    public void note(Operation operation, Completion.Ok ok) {
        switch (operation.f()) {
            case Operation.READ -> {
                if (ok.seen() instanceof Result.Value(String text)) {
                    values.put(operation.requiredKey(), text);
                }
            }
            case Operation.WRITE -> {
                if (operation.argument() instanceof String text) {
                    values.put(operation.requiredKey(), text);
                }
            }
            case Operation.CAS -> {
                // A test's own cas may have another form.
                if (operation.argument() instanceof List<?> pair
                        && pair.size() == 2
                        && pair.getLast() != null) {
                    values.put(operation.requiredKey(), operation.replacement());
                }
            }
            case Operation.DELETE -> values.remove(operation.requiredKey());
            default -> {}
        }
    }
}
