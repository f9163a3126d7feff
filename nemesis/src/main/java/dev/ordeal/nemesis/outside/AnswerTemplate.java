package dev.ordeal.nemesis.outside;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a route answers. Its texts may have `{uuid}`, `{number}`, the placeholders of the path, and JSON pointers into the request, such
/// as `{/amount}`. `{{name}}` is the text `{name}`.
///
/// @param body a text is sent as it is, anything else as JSON
public record AnswerTemplate(int status, Map<String, String> headers, JsonNode body) {
    /// The placeholders that every answer may have.
    public static final List<String> GENERATED = List.of("uuid", "number");

    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{(?<plain>\\{[\\w/]+})}|\\{(?<name>[A-Za-z]\\w*|/[^{}\"\\s]+)}");

    public AnswerTemplate {
        headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
    }

    /// The names of its placeholders, without the pointers.
    public List<String> placeholders() {
        return PLACEHOLDER
                .matcher(headers.values() + " " + body)
                .results()
                .map(found -> found.group("name"))
                .filter(name -> name != null && !name.startsWith("/"))
                .distinct()
                .toList();
    }

    /// @param number of the effect, from 1
    StubResponse fill(JsonNode fields, int number, UUID uuid) {
        Function<String, JsonNode> values =
                name ->
                        switch (name) {
                            case "uuid" -> TextNode.valueOf(uuid.toString());
                            case "number" -> IntNode.valueOf(number);
                            default -> name.startsWith("/") ? fields.at(name) : fields.path(name);
                        };
        Map<String, String> filled = new LinkedHashMap<>();
        headers.forEach((name, value) ->
                filled.put(name, fillText(value, values).replaceAll("\\p{Cntrl}", " ")));
        return new StubResponse(status, filled, fillJson(body, values));
    }

    /// A text that is only a placeholder gets the type of its value.
    private static JsonNode fillJson(JsonNode template, Function<String, JsonNode> values) {
        if (template.isObject()) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            template.properties()
                    .forEach(field ->
                            object.set(
                                    fillText(field.getKey(), values),
                                    fillJson(field.getValue(), values)));
            return object;
        }
        if (template.isArray()) {
            return JsonNodeFactory.instance
                    .arrayNode()
                    .addAll(
                            template.valueStream()
                                    .map(element -> fillJson(element, values))
                                    .toList());
        }
        if (!template.isTextual()) {
            return template;
        }
        Matcher whole = PLACEHOLDER.matcher(template.asText());
        if (whole.matches() && whole.group("name") != null) {
            JsonNode value = values.apply(whole.group("name"));
            return value.isMissingNode() ? NullNode.instance : value;
        }
        return TextNode.valueOf(fillText(template.asText(), values));
    }

    private static String fillText(String template, Function<String, JsonNode> values) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(found ->
                        Matcher.quoteReplacement(
                                found.group("name") == null
                                        ? found.group("plain")
                                        : text(values.apply(found.group("name")))));
    }

    static String text(JsonNode value) {
        return value.isContainerNode() ? value.toString() : value.asText("");
    }
}
