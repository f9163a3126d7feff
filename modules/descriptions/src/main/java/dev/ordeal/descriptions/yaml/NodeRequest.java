package dev.ordeal.descriptions.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.checker.io.SecretSink;
import dev.ordeal.descriptions.http.Endpoint;
import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.descriptions.http.Payload;
import dev.ordeal.descriptions.operations.HttpCall;
import dev.ordeal.descriptions.operations.Statuses;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// An HTTP request that an operator sends to a node: a chore, or a step of `bootstrap`, of `join` or of a fault. Its texts have placeholders.
record NodeRequest(
        String method, String path, Map<String, String> headers, JsonNode body, Statuses ok) {

    /// Reads the keys `headers`, `body` and `ok` beside `http`.
    ///
    /// @param typed the value of `http`
    /// @param onText gets each text that may have placeholders, after its key
    static NodeRequest read(Section step, String typed, BiConsumer<String, String> onText) {
        if (!typed.matches("[A-Z]+ +/[!-~]*")) {
            step.problem(
                    "http",
                    "http must be a method and a path, such as \"POST /join?id={id}\"; not \"%s\""
                            .formatted(typed));
        }
        String path = typed.substring(typed.lastIndexOf(' ') + 1);
        Map<String, String> headers = step.map("headers", Section::text);
        JsonNode body = step.json("body").orElse(TextNode.valueOf(""));
        onText.accept("http", path);
        headers.values().forEach(text -> onText.accept("headers", text));
        textsIn(body).forEach(text -> onText.accept("body", text));
        List<Statuses.Rule> ok = CallReader.rules(step, "ok", Statuses.Meaning.OK);
        return new NodeRequest(
                typed.split(" ", 2)[0],
                path,
                headers,
                body,
                new Statuses(
                        ok.isEmpty()
                                ? List.of(new Statuses.Rule("2xx", "", Statuses.Meaning.OK))
                                : ok));
    }

    /// Reads the key `port:` beside `http:`.
    static String readPort(Section step, List<String> ports) {
        String port = step.optionalText("port").orElse(TestedSystem.CLIENT);
        if (!ports.contains(port)) {
            step.problem("port", "port must be one of %s, not \"%s\"".formatted(ports, port));
        }
        return port;
    }

    private static Stream<String> textsIn(JsonNode json) {
        return json.isTextual()
                ? Stream.of(json.asText())
                : Stream.concat(
                        json.propertyStream().map(Map.Entry::getKey),
                        json.valueStream().flatMap(NodeRequest::textsIn));
    }

    /// Sends it once, and returns the response, whatever its status is.
    ///
    /// @param fill replaces the placeholders of a text
    HttpSession.Response send(
            Endpoint to, UnaryOperator<String> fill, SecretSink secrets, Duration timeout)
            throws IOException {
        HttpSession.Request request = request(fill);
        request.addTo(secrets);
        try (HttpSession session = new HttpSession(to)) {
            HttpSession.Response response =
                    session.send(request, System.nanoTime() + timeout.toNanos());
            response.addTo(secrets);
            return response;
        }
    }

    /// Sends it once, and throws if the response is not [#ok].
    HttpSession.Response sendAndRequireSuccess(
            Endpoint to, UnaryOperator<String> fill, SecretSink secrets, Duration timeout)
            throws IOException {
        HttpSession.Response response = send(to, fill, secrets, timeout);
        if (ok.of(response).isEmpty()) {
            throw new IOException(
                    "the answer was " + HttpCall.quoted(response.status(), response.body()));
        }
        return response;
    }

    private HttpSession.Request request(UnaryOperator<String> fill) {
        String text = body.isTextual() ? fill.apply(body.asText()) : filled(body, fill).toString();
        Map<String, String> sent = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (!body.isTextual() || text.startsWith("{") || text.startsWith("[")) {
            sent.put("Content-Type", "application/json");
        }
        headers.forEach((name, value) -> sent.put(name, fill.apply(value)));
        return new HttpSession.Request(method, fill.apply(path), sent, Payload.of(text));
    }

    /// A value that is only `{n}` or a port becomes a number.
    private static JsonNode filled(JsonNode template, UnaryOperator<String> fill) {
        JsonNodeFactory json = JsonNodeFactory.instance;
        if (template.isObject()) {
            ObjectNode object = json.objectNode();
            template.forEachEntry(
                    (name, value) -> object.set(fill.apply(name), filled(value, fill)));
            return object;
        }
        if (template.isArray()) {
            return json.arrayNode()
                    .addAll(template.valueStream().map(value -> filled(value, fill)).toList());
        }
        if (!template.isTextual()) {
            return template;
        }
        String text = fill.apply(template.asText());
        return template.asText().matches("\\{[\\w-]+}") && text.matches("\\d{1,5}")
                ? json.numberNode(Integer.parseInt(text))
                : json.textNode(text);
    }
}
