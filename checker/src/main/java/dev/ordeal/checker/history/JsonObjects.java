package dev.ordeal.checker.history;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads JSON objects, in an array or one after the other, on any number of lines.
public final class JsonObjects {
    /// The message for a value that the JSON parser refuses.
    static final String TOO_LONG =
            "a value is longer than 20,000,000 characters, or nested deeper than 500: check a history with smaller values";

    /// The beginning of the message for a number with an impossible exponent.
    public static final String NOT_COMPARABLE =
            "a number is too large or too small to be compared: ";

    /// People write remarks into their files.
    public static final JsonFactory FACTORY =
            new JsonFactory()
                    .enable(JsonParser.Feature.ALLOW_COMMENTS)
                    .enable(JsonParser.Feature.ALLOW_YAML_COMMENTS);

    private static final Set<String> WRAPPERS = Set.of("history", "operations", "ops", "events");

    private JsonObjects() {}

    /// Receives the next object, and the line on which it begins.
    public interface Sink {
        void take(long line, Map<String, @Nullable Object> object);
    }

    /// Whether a text begins with an object that wraps a list of objects, whatever stands before the list.
    public static boolean isWrapped(String beginning) {
        try (JsonParser parser = FACTORY.createParser(beginning)) {
            boolean object = parser.nextToken() == JsonToken.START_OBJECT;
            while (object && parser.nextToken() == JsonToken.FIELD_NAME) {
                boolean wraps = WRAPPERS.contains(parser.currentName());
                if (parser.nextToken() == JsonToken.START_ARRAY && wraps) {
                    return parser.nextToken() == JsonToken.START_OBJECT;
                }
                parser.skipChildren();
            }
            return false;
        } catch (IOException e) {
            // It is no JSON, or its first object is longer.
            return false;
        }
    }

    /// Passes on each object of a file.
    ///
    /// @param note called if the last object is truncated
    public static void read(Path file, Consumer<String> note, Sink sink) throws IOException {
        try (Reader in = Histories.reader(file);
                JsonParser json = FACTORY.createParser(in)) {
            boolean array = false;
            while (json.nextToken() != null) {
                // Joined files may have an array each.
                if (json.hasToken(JsonToken.START_ARRAY) && !array) {
                    array = true;
                } else if (json.hasToken(JsonToken.END_ARRAY)) {
                    array = false;
                } else {
                    object(json, sink);
                }
            }
            if (array) {
                note.accept("the array is not closed: the history was probably cut off");
            }
        } catch (StreamConstraintsException e) {
            throw new HistoryFormatException(TOO_LONG);
        } catch (JsonEOFException e) {
            note.accept("the last operation is cut off and was left out");
        } catch (JacksonException e) {
            throw new HistoryFormatException(
                    e.getLocation() == null ? 0 : e.getLocation().getLineNr(),
                    "not JSON: " + e.getOriginalMessage());
        }
    }

    /// Passes on an object, or the objects of the list that it wraps: `{"history": […]}`.
    private static void object(JsonParser json, Sink sink) throws IOException {
        long begin = begin(json, "expected an operation, {\"process\":0,\"type\":\"invoke\",…}");
        long line = begin;
        try {
            Map<String, @Nullable Object> object = new LinkedHashMap<>();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                boolean list = json.nextToken() == JsonToken.START_ARRAY;
                if (list && WRAPPERS.contains(name) && !isOperation(object)) {
                    while (json.nextToken() != JsonToken.END_ARRAY) {
                        line =
                                begin(
                                        json,
                                        "the list \""
                                                + name
                                                + "\" has something that is not an operation");
                        sink.take(line, map(json));
                    }
                    line = begin;
                    object.put(name, List.of());
                } else {
                    object.put(name, value(json));
                }
            }
            if (isOperation(object) || object.keySet().stream().noneMatch(WRAPPERS::contains)) {
                sink.take(line, object);
            }
        } catch (HistoryFormatException e) {
            throw e.in(line);
        }
    }

    /// The line of an object that must begin here.
    private static long begin(JsonParser json, String otherwise) {
        long line = json.currentTokenLocation().getLineNr();
        if (!json.hasToken(JsonToken.START_OBJECT)) {
            throw new HistoryFormatException(line, otherwise);
        }
        return line;
    }

    private static boolean isOperation(Map<String, @Nullable Object> object) {
        return object.containsKey("type") || object.containsKey("f") || object.containsKey("op");
    }

    /// The value that begins with the parser's token.
    static @Nullable Object value(JsonParser json) throws IOException {
        return switch (json.currentToken()) {
            case VALUE_NULL -> null;
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_STRING -> json.getText();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
                    isLong(json) ? (Object) json.getLongValue() : number(json.getText());
            case START_ARRAY -> {
                List<@Nullable Object> list = new ArrayList<>();
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    list.add(value(json));
                }
                yield list;
            }
            case START_OBJECT -> map(json);
            default -> throw new HistoryFormatException("unexpected " + json.currentToken());
        };
    }

    private static Number number(String text) {
        return Numbers.parse(text)
                .orElseThrow(
                        () -> new HistoryFormatException(NOT_COMPARABLE + firstSentence(text)));
    }

    static boolean isLong(JsonParser json) throws IOException {
        return json.hasToken(JsonToken.VALUE_NUMBER_INT)
                && json.getNumberType() != JsonParser.NumberType.BIG_INTEGER;
    }

    private static Map<String, @Nullable Object> map(JsonParser json) throws IOException {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            json.nextToken();
            map.put(name, value(json));
        }
        return map;
    }

    static String firstSentence(@Nullable String reason) {
        String text = String.valueOf(reason).replace('\n', ' ');
        return text.length() > 200 ? text.substring(0, 200) + " …" : text;
    }
}
