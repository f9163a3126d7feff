package dev.ordeal.checker.history;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import dev.ordeal.checker.history.HistoryLines.Line;
import dev.ordeal.checker.io.TextFiles;
import java.io.BufferedInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;

/// Reads our own format token by token, without an object for each value: values go directly from the parser's buffer into [Values].
/// It leaves out a truncated last line, as killed runs leave it, and adds a note.
final class JsonlReader {
    /// Fields that may be `null`, as if they were not there.
    private static final Set<String> OPTIONAL =
            Set.of("key", "error", "node", "command", "version", "observed", "status");

    private final JsonParser json;
    private final HistoryLines lines;
    private final FileClock clock;
    private final HistoryBuilder.Columns columns;

    /// Of the lists and maps that are being read, one inside the other.
    private int[] elements = new int[16];

    private int elementCount;

    private JsonlReader(JsonParser json, HistoryLines lines, FileClock clock) {
        this.json = json;
        this.lines = lines;
        this.clock = clock;
        this.columns = lines.builder.columns;
    }

    static History read(Path file, Import how) throws IOException {
        FileClock clock = FileClock.of(file, how);
        HistoryLines lines = new HistoryLines(how, clock, true);
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16);
                JsonParser json = JsonObjects.FACTORY.createParser(in)) {
            JsonlReader reader = new JsonlReader(json, lines, clock);
            long inside = 0;
            try {
                while (json.nextToken() != null) {
                    inside = json.currentTokenLocation().getLineNr();
                    reader.event(inside);
                    inside = 0;
                }
            } catch (HistoryFormatException e) {
                throw e.in(inside);
            } catch (StreamConstraintsException e) {
                throw new HistoryFormatException(inside, JsonObjects.TOO_LONG);
            } catch (JsonProcessingException | CharConversionException e) {
                // An object that does not end is wrong on its own line, not where that was noticed.
                long line = inside > 0 ? inside : json.currentLocation().getLineNr();
                if (Histories.endsWithNewline(file)
                        || line != TextFiles.findLine(file, Files.size(file))) {
                    String reason =
                            e instanceof JsonProcessingException syntax
                                    ? syntax.getOriginalMessage()
                                    : e.getMessage();
                    throw new HistoryFormatException(
                            line, "not JSON: " + JsonObjects.firstSentence(reason));
                }
                lines.builder.noteOmission(
                        "the last line (%s) is cut off and was left out: the run was probably killed"
                                .formatted(line));
            }
        }
        // Our own writer's times have a known unit.
        return lines.history(how.times().unit() == null);
    }

    private void event(long number) throws IOException {
        if (!json.hasToken(JsonToken.START_OBJECT)) {
            throw new HistoryFormatException(
                    "expected one JSON object a line, as {\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}");
        }
        Line line = new Line();
        line.number = number;
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            if (json.nextToken() != JsonToken.VALUE_NULL || !OPTIONAL.contains(field)) {
                field(field, line);
            }
        }
        String type = line.type;
        if ("info".equals(type) && line.process == Line.UNSEEN && line.f == Line.UNSEEN) {
            lines.remark(number);
            return;
        }
        if (type == null || line.process == Line.UNSEEN || line.f == Line.UNSEEN) {
            String missing = line.process == Line.UNSEEN ? "process" : "f";
            throw new HistoryFormatException(
                    "has no \"%s\": every line needs process, type and f, or for a whole operation its times, as \"start\" and \"end\"; map your own names with --fields"
                            .formatted(type == null ? "type" : missing));
        }
        if (line.nemesis && line.value != Values.NONE) {
            // "value" came before "process", when its process was still unknown.
            line.details = columns.values.get(line.value);
        }
        lines.add(line, type);
    }

    private void field(String field, Line line) throws IOException {
        boolean time = field.equals("time") || field.equals(clock.field());
        boolean again =
                switch (field) {
                    case "process" -> line.process != Line.UNSEEN;
                    case "type" -> line.type != null;
                    case "f" -> line.f != Line.UNSEEN;
                    case "key" -> line.key != Values.NONE;
                    case "value" -> line.value != Values.NONE || line.details != null;
                    default -> time && line.time != Line.NO_TIME;
                };
        if (again) {
            throw new HistoryFormatException("has two fields \"" + field + "\"");
        }
        switch (field) {
            case "process" -> process(line);
            case "type" -> line.type = JepsenEvents.type(text(field));
            case "f" -> line.f = name(field);
            case "key" -> line.key = value();
            case "value" -> {
                if (line.nemesis) {
                    line.details = JsonObjects.value(json);
                } else {
                    line.value = value();
                }
            }
            case "result" -> line.result = value();

            case "error" ->
                    line.error = columns.names.ofText(String.valueOf(JsonObjects.value(json)));
            case "node" ->
                    line.node =
                            json.currentToken().isNumeric()
                                    ? columns.names.ofText(json.getText())
                                    : name(field);
            case "command" -> line.command = text(field);
            case "version" -> {
                line.version = JsonObjects.isLong(json) ? json.getLongValue() : -1;
                if (line.version < 0 || line.version == Long.MAX_VALUE) {
                    throw wrongType(field, "a whole number from 0 on");
                }
            }
            case "observed" -> {
                if (json.currentToken().isBoolean()) {
                    line.observed = json.getBooleanValue();
                } else {
                    line.other(field, JsonObjects.value(json));
                }
            }
            case "index" -> {
                line.index = JsonObjects.isLong(json) ? json.getLongValue() : line.index;
                json.skipChildren();
            }
            default -> {
                if (time) {
                    line.time = time();
                } else if (!isNumberOfOperation(field)) {
                    line.other(field, JsonObjects.value(json));
                }
            }
        }
    }

    /// Whether this is the number that [HistoryWriter] adds for people. Operations are numbered by their order.
    private boolean isNumberOfOperation(String field) throws IOException {
        return field.equals(HistoryWriter.NUMBER_FIELD)
                && json.hasToken(JsonToken.VALUE_STRING)
                && json.getText().startsWith("#");
    }

    private void process(Line line) throws IOException {
        switch (json.currentToken()) {
            case VALUE_STRING -> {
                String name = json.getText();
                line.nemesis = Histories.isNemesis(name);
                line.process = line.nemesis ? 0 : columns.processes.ofText(name);
            }
            // Spreadsheet programs write 1 as 1.0.
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
                    line.process = columns.processes.of(JsonObjects.value(json));
            default -> throw wrongType("process", "a number or a text");
        }
    }

    private long time() throws IOException {
        Object time = JsonObjects.value(json);
        if (time == null) {
            throw wrongType("time", "a number or an ISO 8601 time");
        }
        return clock.at(time);
    }

    private HistoryFormatException wrongType(String field, String wanted) throws IOException {
        String found = JsonObjects.firstSentence(json.getText());
        return new HistoryFormatException(
                "\"%s\" must be %s, not %s".formatted(field, wanted, found));
    }

    private String text(String field) throws IOException {
        if (!json.hasToken(JsonToken.VALUE_STRING)) {
            throw wrongType(field, "a text");
        }
        return json.getText();
    }

    private int name(String field) throws IOException {
        return columns.names.ofText(text(field));
    }

    private int text(Values into) throws IOException {
        return into.ofText(json.getTextCharacters(), json.getTextOffset(), json.getTextLength());
    }

    private int value() throws IOException {
        return switch (json.currentToken()) {
            case VALUE_STRING -> text(columns.values);
            case START_ARRAY -> list();
            case START_OBJECT -> map();
            default -> columns.values.of(JsonObjects.value(json));
        };
    }

    private int list() throws IOException {
        int first = elementCount;
        while (json.nextToken() != JsonToken.END_ARRAY) {
            add(value());
        }
        int[] list = takeFrom(first);
        return columns.values.ofList(list, list.length);
    }

    private int map() throws IOException {
        int first = elementCount;
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            add(columns.values.ofText(json.currentName()));
            json.nextToken();
            add(value());
        }
        return columns.values.ofMap(takeFrom(first));
    }

    private void add(int element) {
        if (elementCount == elements.length) {
            elements = Arrays.copyOf(elements, 2 * elementCount);
        }
        elements[elementCount++] = element;
    }

    private int[] takeFrom(int first) {
        int[] taken = Arrays.copyOfRange(elements, first, elementCount);
        elementCount = first;
        return taken;
    }
}
