package dev.ordeal.descriptions.operations;

import static dev.ordeal.checker.io.Json.EXACT_JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.descriptions.http.BodyText;
import dev.ordeal.descriptions.http.Multipart;
import dev.ordeal.descriptions.http.Payload;
import java.net.ConnectException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The body of a described request, with its placeholders.
///
/// @param template a text, or JSON; an empty text for a multipart form
/// @param parts those of a multipart form
/// @param isCompressed whether it is sent in gzip
public record RequestBody(JsonNode template, List<Part> parts, boolean isCompressed) {
    public static final RequestBody NONE = new RequestBody(TextNode.valueOf(""), List.of(), false);

    static final String CONTENT_TYPE = "Content-Type";
    static final Pattern BEGINS_AS_JSON = Pattern.compile("\\s*(\\{\\s*([\"}]|$)|[\\[\"])");

    /// A field of a multipart form.
    ///
    /// @param filename null unless it is a file
    /// @param file what is sent instead of the text; null: the text
    public record Part(
            String name,
            @Nullable String filename,
            String contentType,
            String text,
            @Nullable Payload file) {
        private Multipart.Part filled(Variables variables) {
            return new Multipart.Part(
                    variables.fill(name, Variables::text),
                    filename == null ? null : variables.fill(filename, Variables::text),
                    contentType,
                    file == null ? Payload.of(variables.fill(text, inText(contentType))) : file);
        }
    }

    /// A field in the body of a URL-encoded form. Its placeholders are encoded when they are filled.
    public static String formField(String name, String value) {
        return Variables.encodeLiterals(name, Urls::encoded)
                + "="
                + Variables.encodeLiterals(value, Urls::encoded);
    }

    /// All that may have placeholders.
    String texts() {
        return template
                + parts.stream()
                        .map(part -> " " + part.name + " " + part.filename + " " + part.text)
                        .collect(Collectors.joining());
    }

    /// Fills the placeholders, and adds the headers that describe the body.
    ///
    /// @throws ConnectException if it cannot be sent
    Payload fill(Variables variables, Map<String, String> headers) throws ConnectException {
        if (isCompressed) {
            headers.put("Content-Encoding", "gzip");
        }
        if (!parts.isEmpty()) {
            Multipart form =
                    new Multipart(parts.stream().map(part -> part.filled(variables)).toList());
            headers.put(CONTENT_TYPE, form.contentType());
            return isCompressed ? form.payload().gzipped() : form.payload();
        }
        defaultType().ifPresent(type -> headers.putIfAbsent(CONTENT_TYPE, type));
        String type = headers.getOrDefault(CONTENT_TYPE, "");
        return encoded(
                template.isTextual()
                        ? variables.fill(template.asText(), inText(type))
                        : variables.fill(template).toString(),
                type);
    }

    /// The type of a text or of JSON, unless a header says otherwise.
    Optional<String> defaultType() {
        if (!template.isTextual() || BEGINS_AS_JSON.matcher(template.asText()).lookingAt()) {
            return Optional.of("application/json");
        }
        return template.asText().isEmpty()
                ? Optional.empty()
                : Optional.of("text/plain; charset=utf-8");
    }

    /// A finished text in the charset of its type.
    ///
    /// @throws ConnectException if the charset lacks one of its characters, which would arrive as another value
    Payload encoded(String text, String type) throws ConnectException {
        Charset charset = BodyText.charsetOf(type).orElse(UTF_8);
        Payload payload = Payload.of(text);
        if (!charset.equals(UTF_8)) {
            boolean isForm = type.contains("urlencoded");
            if (!charset.canEncode()
                    || !charset.newEncoder().canEncode(isForm ? Urls.decoded(text) : text)) {
                throw new ConnectException(
                        "not sent: " + charset + " lacks a character of the body");
            }
            payload =
                    isForm
                            ? Payload.of(Urls.reencoded(text, charset))
                            : new Payload(text, text.getBytes(charset));
        }
        return isCompressed ? payload.gzipped() : payload;
    }

    private static Function<@Nullable Object, String> inText(String type) {
        if (type.contains("json")) {
            return RequestBody::inJson;
        }
        return type.contains("urlencoded") ? Urls::encoded : Variables::text;
    }

    /// The quotes around a text are the user's.
    private static String inJson(@Nullable Object value) {
        String json = EXACT_JSON.valueToTree(value).toString();
        return value instanceof String ? json.substring(1, json.length() - 1) : json;
    }
}
