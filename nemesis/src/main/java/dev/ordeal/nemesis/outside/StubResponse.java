package dev.ordeal.nemesis.outside;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.TreeMap;

/// An answer of a stub.
record StubResponse(int status, Map<String, String> headers, JsonNode body) {
    static StubResponse error(int status, String message) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.putObject("error").put("message", message);
        return new StubResponse(
                status, status == 429 ? Map.of("Retry-After", "1") : Map.of(), body);
    }

    /// @param isHead whether it answers a `HEAD` request
    /// @param isLast whether the connection is closed after it
    byte[] encode(boolean isHead, boolean isLast) {
        boolean hasBody = status != 204 && status != 304;
        String content = AnswerTemplate.text(body);
        Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (hasBody) {
            fields.put(
                    "Content-Type",
                    body.isTextual() ? "text/plain; charset=utf-8" : "application/json");
            fields.put("Content-Length", Integer.toString(content.getBytes(UTF_8).length));
        }
        if (isLast) {
            fields.put("Connection", "close");
        }
        fields.putAll(headers);
        StringBuilder message = new StringBuilder("HTTP/1.1 " + status + " " + reason() + "\r\n");
        fields.forEach((name, value) -> message.append(name + ": " + value + "\r\n"));
        return (message + "\r\n" + (hasBody && !isHead ? content : "")).getBytes(UTF_8);
    }

    /// HTTP allows an empty one, but applications print it in their logs.
    private String reason() {
        return switch (status) {
            case 200 -> "OK";
            case 400 -> "Bad Request";
            case 404 -> "Not Found";
            case 422 -> "Unprocessable Content";
            case 429 -> "Too Many Requests";
            case 503 -> "Service Unavailable";
            default -> "";
        };
    }
}
