package dev.ordeal.descriptions.operations;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// GraphQL reports errors in the body, usually with status 200.
public final class GraphQl {
    private static final Pattern DOCUMENT =
            Pattern.compile(
                    "(?s)\\s*(#[^\\n]*\\n\\s*)*((query|mutation|subscription|fragment)\\b[^{]*)?\\{(?!\\w+(:\\w+)?}$)\\s*[A-Za-z_.#].*}\\s*");

    private GraphQl() {}

    /// Whether a request that is described with `body` is one of GraphQL.
    public static boolean isRequest(String path, JsonNode body) {
        JsonNode json = body.isTextual() ? HttpCall.parsed(body.asText()) : body;
        JsonNode first = json.isArray() ? json.path(0) : json;
        String query = Urls.parameter(path, "query").orElse(first.path("query").asText(""));
        return path.split("\\?", 2)[0].toLowerCase(Locale.ROOT).contains("graphql")
                || DOCUMENT.matcher(query).matches();
    }

    /// The errors of a response, or of all responses of a batch.
    static List<JsonNode> errors(String body) {
        JsonNode json = HttpCall.parsed(body);
        return (json.isArray() ? json.valueStream() : Stream.of(json))
                .map(response -> response.path("errors"))
                .filter(JsonNode::isArray)
                .flatMap(JsonNode::valueStream)
                .toList();
    }
}
