package dev.ordeal.checker.formats;

import dev.ordeal.checker.history.Beginning;
import dev.ordeal.checker.history.FileClock;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryFormat;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.JepsenEvents;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Lines with process, type, function, value and error: Jepsen's `history.txt`, and its log, which has prefixes and other lines.
///
/// @param log whether it is the log, where a failed compare-and-set always found another value
record LogFormat(String name, boolean log) implements HistoryFormat {
    private static final Pattern LINE =
            Pattern.compile(
                    "(?:.*?\\s)??(\\d+|:nemesis[\\w-]*)\\s+:(invoke|ok|fail|info)\\s+:([\\w-]+)(?:\\s+(.*))?");

    private static final Pattern TXT =
            Pattern.compile("(?:\\d+|:nemesis[\\w-]*)\\s+:(?:invoke|ok|fail|info)\\s.*");
    private static final Pattern KEYWORD = Pattern.compile(":[\\w-]+");

    @Override
    public boolean recognizes(Beginning file) {
        boolean bare = TXT.matcher(file.firstLine()).matches();
        // A log begins with events before the first operation.
        return log
                ? !bare
                        && (file.text().contains("jepsen")
                                || file.text().lines().anyMatch(l -> LINE.matcher(l).matches()))
                : bare;
    }

    @Override
    public Import usual() {
        return Import.USUAL.withRefusals(log);
    }

    @Override
    public History read(Path file, Import how) throws IOException {
        // These lines have no times.
        JepsenEvents events = new JepsenEvents(how, FileClock.of(List.of(), null));
        try (BufferedReader in = Histories.reader(file)) {
            boolean whole = Histories.endsWithNewline(file);
            String next = in.readLine();
            for (long number = 1; next != null; number++) {
                String line = next;
                next = in.readLine();
                if (next == null && !whole) {
                    // Even a valid line may lack the last digits of its value.
                    events.noteOmission(
                            "the last line (%s) has no end, and was left out: it was probably cut off"
                                    .formatted(number));
                    break;
                }
                Matcher matcher = LINE.matcher(line);
                if (matcher.matches()) {
                    events.add(number, operation(number, matcher));
                } else if (!log && !line.isBlank()) {
                    throw new HistoryFormatException(
                            number,
                            "is not an operation: expected process, type, function and value");
                }
            }
        }
        return events.history();
    }

    private static Map<String, @Nullable Object> operation(long number, Matcher line)
            throws IOException {
        Map<String, @Nullable Object> operation = new LinkedHashMap<>();
        String process = line.group(1);
        operation.put(
                "process",
                process.startsWith(":") ? process.substring(1) : (Object) Long.valueOf(process));
        operation.put("type", line.group(2));
        operation.put("f", line.group(3));
        valueAndError(number, line.group(4), operation);
        return operation;
    }

    /// Reads the text after the function: a value, and as plain text or a name why the outcome is unknown or why it failed.
    private static void valueAndError(
            long line, @Nullable String rest, Map<String, @Nullable Object> operation)
            throws IOException {
        operation.put("value", null);
        if (rest == null || rest.isBlank()) {
            return;
        }
        boolean explained = Set.of("info", "fail").contains(operation.get("type"));
        int tab = rest.indexOf('\t');
        EdnParser parser = new EdnParser(new StringReader(tab < 0 ? rest : rest.substring(0, tab)));
        Object value;
        try {
            value = parser.value();
        } catch (HistoryFormatException | EOFException e) {
            if (!explained) {
                throw new HistoryFormatException(line, "has no value after the function: " + rest);
            }
            value = rest;
        }
        if (explained && value instanceof String && !rest.startsWith("\"")) {
            operation.remove("value");
            operation.put("error", reason(rest));
            return;
        }
        operation.put("value", value);
        String error = tab < 0 ? parser.rest() : rest.substring(tab);
        if (!error.isBlank()) {
            operation.put("error", reason(error));
        }
    }

    /// The name of an error without its colon, or the text.
    private static String reason(String error) {
        String text = error.strip();
        return KEYWORD.matcher(text).matches() ? text.substring(1) : text;
    }
}
