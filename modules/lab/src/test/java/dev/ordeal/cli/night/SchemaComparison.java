package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Compares a schema with a reader. It puts a mistake at each place of a valid sample, and the reader's error message lists the keys,
/// choices or range that it accepts there.
final class SchemaComparison {
    private static final String MISTAKE = "zzzzzzzz";
    private static final Pattern KEYS = Pattern.compile("the valid keys are (.*)");
    private static final Pattern CHOICES =
            Pattern.compile("must be (?:one of )?(\\S+(?:(?:,| or) \\S+)*), not");
    private static final Pattern RANGE = Pattern.compile("whole number from (\\d+ to \\d+)");

    private final JsonNode schema;
    private final Function<JsonNode, String> errors;

    /// By the `properties` of the schema. What a reader accepts depends on the other keys, so this is the union over all samples.
    private final Map<JsonNode, Set<String>> acceptedKeys = new HashMap<>();

    /// @param errors the reader's messages for a document; empty if it is valid
    SchemaComparison(JsonNode schema, Function<JsonNode, String> errors) {
        this.schema = schema;
        this.errors = errors;
    }

    void probe(JsonNode sample) {
        assertThat(errors.apply(sample)).isEmpty();
        probe(sample, sample, schema);
    }

    /// Requires that each map with fixed keys in this part of the schema has exactly those that the reader accepts.
    void assertSameKeys(JsonNode part) {
        if (part.path("additionalProperties").isBoolean()) {
            JsonNode properties = part.get("properties");
            List<String> keys = properties.propertyStream().map(Map.Entry::getKey).toList();
            assertThat(acceptedKeys.getOrDefault(properties, Set.of()))
                    .as("the keys that the reader accepts in the samples")
                    .containsExactlyInAnyOrderElementsOf(keys);
        }
        part.forEach(this::assertSameKeys);
    }

    private void probe(JsonNode sample, JsonNode value, JsonNode declared) {
        JsonNode type =
                alternatives(declared)
                        .filter(alternative -> fits(value, alternative))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(value + " does not fit " + declared));
        if (!(value instanceof ObjectNode map)) {
            value.forEach(element -> probe(sample, element, type.path("items")));
            return;
        }
        JsonNode properties = type.path("properties");
        acceptedKeys
                .computeIfAbsent(properties, _ -> new TreeSet<>())
                .addAll(listed(KEYS, errorsWithMistake(sample, map, MISTAKE)));
        for (String key : map.propertyStream().map(Map.Entry::getKey).toList()) {
            JsonNode property =
                    properties.has(key) ? properties.get(key) : type.path("additionalProperties");
            probe(sample, map.get(key), property);
            if (map.get(key).isTextual() || map.get(key).isNumber()) {
                assertSameValues(key, property, errorsWithMistake(sample, map, key));
            }
        }
    }

    private void assertSameValues(String key, JsonNode property, String message) {
        assertThat(
                        alternatives(property)
                                .flatMap(type -> type.path("enum").valueStream())
                                .map(JsonNode::asText))
                .as("the choices of %s: %s", key, message)
                .containsExactlyInAnyOrderElementsOf(listed(CHOICES, message));
        assertThat(
                        alternatives(property)
                                .filter(type -> type.has("minimum"))
                                .map(type -> type.get("minimum") + " to " + type.get("maximum")))
                .as("the range of %s: %s", key, message)
                .containsExactlyElementsOf(listed(RANGE, message));
    }

    private String errorsWithMistake(JsonNode sample, ObjectNode map, String key) {
        JsonNode original = map.replace(key, map.textNode(MISTAKE));
        String message = errors.apply(sample);
        if (original == null) {
            map.remove(key);
        } else {
            map.set(key, original);
        }
        return message;
    }

    private static List<String> listed(Pattern pattern, String message) {
        return pattern.matcher(message)
                .results()
                .limit(1)
                .flatMap(match -> Stream.of(match.group(1).split(", | or ")))
                .toList();
    }

    private Stream<JsonNode> alternatives(JsonNode type) {
        if (type.has("$ref")) {
            return alternatives(schema.requiredAt(type.get("$ref").asText().substring(1)));
        }
        return type.has("anyOf")
                ? type.get("anyOf").valueStream().flatMap(this::alternatives)
                : Stream.of(type);
    }

    private static boolean fits(JsonNode value, JsonNode type) {
        if (type.has("enum")) {
            return type.get("enum").valueStream().anyMatch(value::equals);
        }
        String names = type.path("type").toString().replace("integer", "number");
        return names.contains(value.getNodeType().name().toLowerCase(Locale.ROOT))
                && type.path("required").valueStream().allMatch(key -> value.has(key.asText()));
    }
}
