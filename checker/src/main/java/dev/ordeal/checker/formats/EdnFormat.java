package dev.ordeal.checker.formats;

import dev.ordeal.checker.history.Beginning;
import dev.ordeal.checker.history.FileClock;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryFormat;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.JepsenEvents;
import java.io.EOFException;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Operations as EDN maps, in a vector or one after the other: Jepsen's, or Porcupine's with a `:key`.
record EdnFormat(String name, boolean keyed) implements HistoryFormat {
    private static final Pattern FIRST_MAP = Pattern.compile("[\\[(]?\\s*(#[\\w.]+\\s*)?\\{\\s*:");

    @Override
    public boolean recognizes(Beginning file) {
        return FIRST_MAP.matcher(file.text()).lookingAt()
                && file.firstLine().contains(":key ") == keyed;
    }

    @Override
    public History read(Path file, Import how) throws IOException {
        JepsenEvents events = new JepsenEvents(how, FileClock.of(file, how));
        try (Reader in = Histories.reader(file)) {
            EdnParser parser = new EdnParser(in);
            boolean vector = parser.enterVector();
            long line = 1;
            try {
                while (parser.more()) {
                    line = parser.line();
                    Object value = parser.value();
                    // A Jepsen test map, or another map that contains a history.
                    if (value instanceof Map<?, ?> map
                            && !map.containsKey("type")
                            && map.get("history") instanceof List<?> wrapped) {
                        String otherwise =
                                "the list :history has something that is not an operation";
                        for (Object one : wrapped) {
                            add(line, one, events, otherwise);
                        }
                    } else {
                        String expected = "expected an operation, {:process 0, :type :invoke, …}";
                        add(line, value, events, expected);
                    }
                }
                if (vector && !parser.closed()) {
                    events.noteOmission(
                            "the vector is not closed: the history was probably cut off");
                }
            } catch (HistoryFormatException e) {
                throw e.in(line);
            } catch (EOFException e) {
                events.noteOmission(
                        "the last operation, from line %s on, is cut off and was left out"
                                .formatted(line));
            }
        }
        return events.history();
    }

    private static void add(
            long line, @Nullable Object value, JepsenEvents events, String otherwise) {
        if (!(value instanceof Map<?, ?> operation)) {
            throw new HistoryFormatException(otherwise);
        }
        events.add(line, operation);
    }

    @Override
    public void write(History history, Path file) {
        if (keyed) {
            HistoryFormat.super.write(history, file);
        }
        EdnWriter.write(history, file);
    }
}
