package dev.ordeal.descriptions.operations;

import static dev.ordeal.checker.io.Json.EXACT_JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.applicationchecks.declared.RequestTemplates;
import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.TestedSystem;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The values of an operation, and the placeholders that stand for them: `{key}`, `{value:number}`, `{value:base64}`. Other braces are text, so that JSON
/// needs no escapes; `{{name}}` is the text `{name}`.
public final class Variables {
    public static final String CLIENT = "client";
    public static final String REQUEST_NUMBER = "request_number";
    public static final String EXPECTED = "expected";
    public static final String VERSION = "version";
    public static final String UUID = "uuid";

    private static final Pattern PLACEHOLDER = RequestTemplates.PLACEHOLDER;

    private final Map<String, @Nullable Object> values = new HashMap<>();

    private final Set<String> ofOperation;
    private final boolean areOfSetup;

    /// Whether their request is sent again, and so keeps its number.
    boolean isOfCopy;

    Variables(Operation operation) {
        values.put("key", operation.key());
        values.put(OwnLoad.VALUE, operation.argument());
        if (operation.argument() instanceof Map<?, ?> fields) {
            fields.forEach((name, value) -> values.put(name.toString(), value));
        } else if (operation.f().equals(Operation.CAS) && operation.argument() instanceof List) {
            values.put(EXPECTED, operation.expected());
            values.put(OwnLoad.VALUE, operation.replacement());
        }
        ofOperation = Set.copyOf(values.keySet());
        areOfSetup = operation.f().equals(TestedSystem.SETUP);
    }

    void addUuid(Operation operation) {
        values.put(
                UUID,
                SerialKeys.uuid(
                        operation.f(), String.valueOf(operation.key()), values.get(OwnLoad.VALUE)));
    }

    boolean areOfSetup() {
        return areOfSetup;
    }

    /// The names of the placeholders in a text.
    public static List<String> namesIn(String text) {
        return PLACEHOLDER
                .matcher(text)
                .results()
                .map(found -> found.group("name"))
                .filter(Objects::nonNull)
                .toList();
    }

    /// Encodes the text around the placeholders, and leaves these as they are.
    static String encodeLiterals(String text, UnaryOperator<String> encoding) {
        StringBuilder encoded = new StringBuilder();
        int end = 0;
        for (MatchResult found : PLACEHOLDER.matcher(text).results().toList()) {
            encoded.append(encoding.apply(text.substring(end, found.start())));
            encoded.append(
                    found.group("name") == null
                            ? encoding.apply(found.group("plain"))
                            : found.group());
            end = found.end();
        }
        return encoded + encoding.apply(text.substring(end));
    }

    /// Adds something from an answer. It does not replace a value of the operation: tables often have the columns `key` and `value`.
    void put(String name, @Nullable Object value) {
        if (!ofOperation.contains(name)) {
            values.put(name, value);
        }
    }

    /// Whether there is such a variable, even if its value is absent.
    boolean knows(String name) {
        return values.containsKey(name);
    }

    @Nullable Object get(String name) {
        return values.get(name);
    }

    boolean has(String name) {
        return values.get(name) != null;
    }

    /// Replaces each placeholder by what `written` makes of its value.
    String fill(String text, Function<@Nullable Object, String> written) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(
                                found.group("name") == null
                                        ? found.group("plain")
                                        : written.apply(value(found))));
    }

    /// Fills a JSON pointer, with the escapes of RFC 6901.
    String fillPointer(String pointer) {
        return fill(pointer, value -> text(value).replace("~", "~0").replace("/", "~1"));
    }

    /// Fills all texts of a JSON value. One that is only a placeholder gets the type of its value.
    JsonNode fill(JsonNode template) {
        if (template.isObject()) {
            ObjectNode object = EXACT_JSON.createObjectNode();
            template.properties()
                    .forEach(field ->
                            object.set(
                                    fill(field.getKey(), Variables::text), fill(field.getValue())));
            return object;
        }
        if (template.isArray()) {
            return EXACT_JSON
                    .createArrayNode()
                    .addAll(template.valueStream().map(this::fill).toList());
        }
        if (!template.isTextual()) {
            return template;
        }
        Matcher whole = PLACEHOLDER.matcher(template.asText());
        boolean isOneValue = whole.matches() && whole.group("name") != null;
        return EXACT_JSON.valueToTree(
                isOneValue ? value(whole) : fill(template.asText(), Variables::text));
    }

    private @Nullable Object value(MatchResult placeholder) {
        String name = placeholder.group("name");
        if (!values.containsKey(name)) {
            throw new ClusterException(
                    "an operation has no value for {%s}, only for %s"
                            .formatted(name, new TreeSet<>(values.keySet())));
        }
        Object value = values.get(name);
        if (value == null || placeholder.group("form") == null) {
            return value;
        }
        return placeholder.group("form").equals("base64")
                ? encodeBase64(text(value))
                : number(text(value));
    }

    /// The number at the end of a text, so that the key `k7` can be the id 7.
    private static Long number(String text) {
        Matcher digits = Pattern.compile("(^-)?\\d{1,18}$").matcher(text);
        if (!digits.find()) {
            throw new ClusterException("a placeholder asks for \"" + text + "\" as a number");
        }
        return Long.valueOf(digits.group());
    }

    /// Absent is empty, whole numbers have no exponent, and lists and maps are JSON.
    static String text(@Nullable Object value) {
        return switch (value) {
            case null -> "";
            case String text -> text;
            default -> {
                JsonNode json = EXACT_JSON.valueToTree(value);
                yield json.canConvertToLong() && json.canConvertToExactIntegral()
                        ? Long.toString(json.longValue())
                        : json.toString();
            }
        };
    }

    /// Encodes the UTF-8 of a text.
    public static String encodeBase64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
