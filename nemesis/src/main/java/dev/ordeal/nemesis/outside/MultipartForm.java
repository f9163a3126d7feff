package dev.ordeal.nemesis.outside;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the fields of a body of the type `multipart/form-data`. Its boundary is new in each request, so it must not count as content.
final class MultipartForm {
    private static final Pattern BOUNDARY =
            Pattern.compile(
                    "(?i)multipart/form-data\\s*;.*?\\bboundary=(?:\"([^\"]+)\"|([^;\\s]+))");

    private MultipartForm() {}

    /// The fields in their order. A file is an object with `filename` and `data`. Empty if the body is no complete form of this type.
    static Optional<List<Map.Entry<String, JsonNode>>> read(String contentType, String body) {
        Matcher boundary = BOUNDARY.matcher(contentType);
        if (!boundary.lookingAt()) {
            return Optional.empty();
        }
        String delimiter =
                "\r\n--" + Objects.requireNonNullElse(boundary.group(1), boundary.group(2));
        List<String> parts = List.of(("\r\n" + body).split(Pattern.quote(delimiter), -1));
        if (parts.size() < 2 || !parts.getLast().startsWith("--")) {
            return Optional.empty();
        }
        List<Map.Entry<String, JsonNode>> fields = new ArrayList<>();
        for (String part : parts.subList(1, parts.size() - 1)) {
            String[] headAndData = part.split("\r\n\r\n", 2);
            Optional<String> name = parameter("name", headAndData[0]);
            if (name.isEmpty() || headAndData.length < 2) {
                return Optional.empty();
            }
            fields.add(Map.entry(name.get(), value(headAndData[0], headAndData[1])));
        }
        return Optional.of(fields);
    }

    private static JsonNode value(String head, String data) {
        return parameter("filename", head)
                .<JsonNode>map(filename ->
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("filename", filename)
                                .put("data", data))
                .orElse(TextNode.valueOf(data));
    }

    private static Optional<String> parameter(String name, String head) {
        return Pattern.compile(
                        "(?im)^content-disposition:.*?;\\s*"
                                + name
                                + "=(?:\"([^\"]*)\"|([^;\\s]+))")
                .matcher(head)
                .results()
                .findFirst()
                .map(found -> Objects.requireNonNullElse(found.group(1), found.group(2)));
    }
}
