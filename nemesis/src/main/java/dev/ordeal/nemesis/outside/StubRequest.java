package dev.ordeal.nemesis.outside;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// A complete request to a stub.
///
/// @param target the path and the query
/// @param headers by their names in lower case
/// @param isLast whether the client wants the connection closed after the answer
record StubRequest(
        String method, String target, Map<String, String> headers, String body, boolean isLast) {
    private static final ObjectMapper JSON =
            JsonMapper.builder()
                    .enable(
                            DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                            DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .build();

    String path() {
        return target.split("\\?", 2)[0];
    }

    /// Empty if it is missing.
    String header(String name) {
        return headers.getOrDefault(name.toLowerCase(Locale.ROOT), "");
    }

    /// The parameters of the query, and the fields of a JSON object or a form. Any other body is the field `body`.
    ObjectNode fields() {
        ObjectNode fields = form(target.substring(Math.min(target.length(), path().length() + 1)));
        if (body.isBlank()) {
            return fields;
        }
        JsonNode content = content();
        return content instanceof ObjectNode object
                ? fields.setAll(object)
                : fields.set("body", content);
    }

    /// JSON comes first, because curl and urllib label every body as a form unless told otherwise.
    private JsonNode content() {
        try {
            return JSON.readTree(body);
        } catch (IOException notJson) {
            String type = header("Content-Type");
            return type.toLowerCase(Locale.ROOT).contains("x-www-form-urlencoded")
                    ? form(body)
                    : MultipartForm.read(type, body)
                            .<JsonNode>map(StubRequest::object)
                            .orElse(TextNode.valueOf(body));
        }
    }

    private static ObjectNode form(String encoded) {
        return object(
                Stream.of(encoded.split("&", -1))
                        .filter(pair -> !pair.isEmpty())
                        .map(pair -> pair.split("=", 2))
                        .map(parts ->
                                Map.<String, JsonNode>entry(
                                        urlDecode(parts[0]),
                                        TextNode.valueOf(
                                                parts.length == 2 ? urlDecode(parts[1]) : "")))
                        .toList());
    }

    /// The values of a repeated name become a list.
    private static ObjectNode object(List<Map.Entry<String, JsonNode>> pairs) {
        ObjectNode fields = JSON.createObjectNode();
        for (var pair : pairs) {
            switch (fields.get(pair.getKey())) {
                case null -> fields.set(pair.getKey(), pair.getValue());
                case ArrayNode values -> values.add(pair.getValue());
                case JsonNode first ->
                        fields.putArray(pair.getKey()).add(first).add(pair.getValue());
            }
        }
        return fields;
    }

    /// Leaves a text with a broken escape as it is.
    static String urlDecode(String text) {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }
}
