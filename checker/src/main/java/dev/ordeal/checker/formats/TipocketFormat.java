package dev.ordeal.checker.formats;

import dev.ordeal.checker.history.Beginning;
import dev.ordeal.checker.history.FileClock;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryFormat;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.JepsenEvents;
import dev.ordeal.checker.history.JsonObjects;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// TiPocket's `history.log`, with an object like `{"action":"call","proc":0,"data":{…}}` in each line.
record TipocketFormat(String name) implements HistoryFormat {
    @Override
    public boolean recognizes(Beginning file) {
        return file.fits("\\{\\s*\"action\"\\s*:\\s*\"(call|return|dump|inject|recover)\".*");
    }

    @Override
    public History read(Path file, Import how) throws IOException {
        Operations words = new Operations(how);
        JepsenEvents events = new JepsenEvents(how, FileClock.of(file, how));
        events.verbatim();
        Map<Object, Operations.Request> open = new HashMap<>();
        JsonObjects.read(
                file,
                events::noteOmission,
                (line, object) -> {
                    if ("dump".equals(object.get("action"))) {
                        events.note(
                                "line %s is a dump of the state, and was not used: --initial says what was there at the beginning"
                                        .formatted(line));
                        return;
                    }
                    Map<String, @Nullable Object> event = event(line, object, words, open);
                    event.put("time", object.get("time"));
                    events.add(line, event);
                });
        return events.history();
    }

    /// A line as one of Jepsen's events.
    private static Map<String, @Nullable Object> event(
            long line,
            Map<String, @Nullable Object> object,
            Operations words,
            Map<Object, Operations.Request> open) {
        Object process = object.get("proc");
        if (process == null) {
            throw new HistoryFormatException("has no \"proc\"");
        }
        Map<String, @Nullable Object> fields = new HashMap<>();
        String action = String.valueOf(object.get("action"));
        fields.put(action.equals("return") ? "output" : "data", object.get("data"));
        return switch (action) {
            case "call" -> {
                Operations.Request request = words.request(fields);
                open.put(process, request);
                yield Operations.event(process, request, null);
            }
            case "return" -> {
                Operations.Request request = open.remove(process);
                if (request == null) {
                    throw new HistoryFormatException(
                            "process " + process + " returns from a call that it did not make");
                }
                yield Operations.event(process, request, words.response(line, fields, request));
            }
            case "inject", "recover" -> {
                fields.put("value", fields.remove("data"));
                fields.putAll(Map.of("process", "nemesis", "type", "info", "f", action));
                yield fields;
            }
            default ->
                    throw new HistoryFormatException(
                            "the action " + action + " is neither call nor return");
        };
    }
}
