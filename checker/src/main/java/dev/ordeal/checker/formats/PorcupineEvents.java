package dev.ordeal.checker.formats;

import dev.ordeal.checker.history.Beginning;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.JsonObjects;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Joins Porcupine's events, `{"ClientId": 0, "Kind": false, "Value": {…}, "Id": 7}`, into operations. `Kind` is false for a call and
/// true for its return, and both have the same `Id`. Events have no times, so their positions in the file stand in.
final class PorcupineEvents {
    private static final String KIND = "(false|true|[01]|\"(?i:call|return)(Event)?\")";

    private static final List<String> REQUIRED = List.of("Kind", "Value", "Id");
    private static final List<String> FIELDS =
            List.of("Kind", "Value", "Id", "ClientId", "Metadata");

    private record Call(long line, Map<String, @Nullable Object> operation) {}

    private final Map<Object, Call> open = new HashMap<>();
    private final List<Call> calls = new ArrayList<>();
    private long position;

    static boolean recognizes(Beginning file) {
        return file.fits("[\\[{].*")
                && Stream.of("\"Kind\"\\s*:\\s*" + KIND, "\"Value\"\\s*:", "\"Id\"\\s*:")
                        .allMatch(field -> file.fits(".*" + field + ".*"))
                && !file.text().contains("\"process\"")
                && !Envelope.recognized(file);
    }

    /// Whether an object is such an event, and not a whole operation.
    static boolean isEvent(Map<String, @Nullable Object> object) {
        return object.keySet().containsAll(REQUIRED) && FIELDS.containsAll(object.keySet());
    }

    boolean isEmpty() {
        return calls.isEmpty();
    }

    void add(long line, Map<String, @Nullable Object> event) {
        Object id = event.get("Id");
        if (id == null || !isEvent(event)) {
            throw new HistoryFormatException(
                    "is not one of Porcupine's events, which have only the fields Kind, Value, Id, ClientId and Metadata");
        }
        position++;
        if (isReturn(event.get("Kind"))) {
            Call call = open.remove(id);
            if (call == null) {
                throw new HistoryFormatException(
                        "returns with the Id " + id + ", which no open call has");
            }
            call.operation.put("Return", position);
            call.operation.put("Output", event.get("Value"));
            return;
        }
        Map<String, @Nullable Object> operation = new LinkedHashMap<>();
        operation.put("ClientId", Objects.requireNonNullElse(event.get("ClientId"), 0L));
        operation.put("Call", position);
        operation.put("Input", event.get("Value"));
        Call call = new Call(line, operation);
        if (open.put(id, call) != null) {
            throw new HistoryFormatException(
                    "calls with the Id " + id + ", which an open call already has");
        }
        calls.add(call);
    }

    private static boolean isReturn(@Nullable Object kind) {
        return switch (String.valueOf(kind).toLowerCase(Locale.ROOT)) {
            case "false", "0", "call", "callevent" -> false;
            case "true", "1", "return", "returnevent" -> true;
            default ->
                    throw new HistoryFormatException(
                            "has the Kind "
                                    + kind
                                    + ", which is neither false (a call) nor true (a return)");
        };
    }

    /// Passes on each operation with the line of its call. One without a return has an unknown outcome.
    void forEachOperation(JsonObjects.Sink sink) {
        calls.forEach(call -> sink.take(call.line, call.operation));
    }
}
