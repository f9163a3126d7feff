package dev.ordeal.systems.http;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import dev.ordeal.descriptions.http.Endpoint;
import dev.ordeal.descriptions.http.HttpConnection;
import dev.ordeal.descriptions.http.HttpConnections;
import dev.ordeal.descriptions.operations.Variables;
import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;

/// A client of a server with a JSON API over HTTP.
///
/// @param olderPaths the beginning that older servers know instead; empty: there is none
public record JsonApi(Address server, String paths, String olderPaths) {
    private static final Map<String, String> AS_JSON = Map.of("Content-Type", "application/json");

    public JsonApi(Address server) {
        this(server, "/", "");
    }

    /// Sends a GET request.
    ///
    /// @throws IOException also if the response is an error; its text is the message
    public JsonNode get(String path, Duration timeout) throws IOException {
        return JSON.readTree(send("GET", path, Map.of(), timeout));
    }

    /// Sends a request with these headers and no body, and returns the body of the response.
    ///
    /// @throws IOException also if its status is not 200
    public byte[] send(String method, String path, Map<String, String> headers, Duration timeout)
            throws IOException {
        return readBody(ask(method, path, headers, new byte[0], timeout));
    }

    /// Sends a POST request.
    ///
    /// @throws IOException also if the response is an error; its text is the message
    public JsonNode post(String path, Object body, Duration timeout) throws IOException {
        return JSON.readTree(
                readBody(ask("POST", path, AS_JSON, JSON.writeValueAsBytes(body), timeout)));
    }

    /// Sends a POST request whose response is a stream of answers, which ends at the latest after the time-out.
    public MappingIterator<JsonNode> stream(String path, Object body, Duration timeout)
            throws IOException {
        byte[] json = JSON.writeValueAsBytes(body);
        HttpConnection.Response response = ask("POST", path, AS_JSON, json, timeout);
        try {
            return JSON.readerFor(JsonNode.class).readValues(response);
        } catch (IOException e) {
            response.close();
            throw e;
        }
    }

    /// Returns a number of an answer.
    ///
    /// @param pointer such as `/header/revision`
    /// @throws IOException if the answer has no such number
    public static long number(JsonNode answer, String pointer) throws IOException {
        JsonNode number = answer.at(pointer);
        if (number.isMissingNode()) {
            throw new IOException("an answer without " + pointer + ": " + answer);
        }
        return number.asLong();
    }

    public static String base64(String text) {
        return Variables.encodeBase64(text);
    }

    /// Decodes bytes. Many servers omit empty values, so a missing node is an empty text.
    public static String text(JsonNode base64) {
        return new String(Base64.getDecoder().decode(base64.asText("")), StandardCharsets.UTF_8);
    }

    /// Sends a request. After a 404, which has had no effect, it sends it again under the prefix `olderPaths`, if there is one.
    private HttpConnection.Response ask(
            String method, String path, Map<String, String> headers, byte[] body, Duration timeout)
            throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        HttpConnection.Response response =
                HttpConnections.ask(Endpoint.plain(server), method, path, headers, body, timeout);
        if (response.status != 404 || olderPaths.isEmpty() || !path.startsWith(paths)) {
            return response;
        }
        var _ = HttpConnections.finish(response);
        Duration left = Duration.ofNanos(deadline - System.nanoTime());
        String older = olderPaths + path.substring(paths.length());
        return new JsonApi(server).ask(method, older, headers, body, left);
    }

    /// Returns the body of a response with the status 200. Any other one closes its connection.
    private static byte[] readBody(HttpConnection.Response response) throws IOException {
        if (response.status == 200) {
            return HttpConnections.finish(response);
        }
        try (response) {
            String text = new String(response.readAllBytes(), StandardCharsets.UTF_8);
            throw new IOException("HTTP %s: %s".formatted(response.status, text.strip()));
        }
    }
}
