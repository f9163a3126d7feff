package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.OwnEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The result of repeating an operation on one key after the final reads. The history has it as an event and not as operations, because
/// checks would miss their effects in what was read before.
///
/// @param timeNanos when the last attempt ended
/// @param error of the last attempt; null if it was answered
public record KeyProbe(
        long timeNanos, String operation, String key, int attempts, @Nullable String error) {
    public NemesisEvent event() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("operation", operation);
        fields.put("key", key);
        fields.put("attempts", attempts);
        fields.put("error", error);
        return OwnEvent.KEY_PROBE.at(timeNanos, fields);
    }

    public static List<KeyProbe> allIn(History history) {
        return OwnEvent.KEY_PROBE
                .streamIn(history)
                .map(event ->
                        new KeyProbe(
                                event.timeNanos(),
                                String.valueOf(event.value().get("operation")),
                                String.valueOf(event.value().get("key")),
                                event.value().get("attempts") instanceof Number attempts
                                        ? attempts.intValue()
                                        : 0,
                                event.value().get("error") instanceof String error ? error : null))
                .toList();
    }
}
