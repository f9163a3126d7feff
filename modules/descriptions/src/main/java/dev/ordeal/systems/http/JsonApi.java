package dev.ordeal.systems.http;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import dev.ordeal.checker.api.Internal;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.virtual.ProcessLocal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/// A client of a server with a JSON API over HTTP.
///
/// @param olderPaths the beginning that older servers know instead; empty: there is none
public record JsonApi(Address server, String paths, String olderPaths) {
    private static final ProcessLocal<HttpConnections> CONNECTIONS =
            new ProcessLocal<>(HttpConnections::new);

    public JsonApi(Address server) {
        this(server, "/", "");
    }

    /// Sends a GET request.
    ///
    /// @throws IOException also if the response is an error; its text is the message
    public JsonNode get(String path, Duration timeout) throws IOException {
        return ask("GET", path, new byte[0], Map.of(), timeout, JsonApi::answer);
    }

    /// Sends a request with these headers and no body, and returns the body of the response.
    ///
    /// @throws IOException also if its status is not 200
    @Internal
    public byte[] send(String method, String path, Map<String, String> headers, Duration timeout)
            throws IOException {
        return ask(
                method,
                path,
                new byte[0],
                headers,
                timeout,
                (connection, response) -> {
                    byte[] body = body(response);
                    release(connection, response);
                    return body;
                });
    }

    Optional<String> textIfSuccessful(String path, String host, Duration timeout)
            throws IOException {
        return ask(
                "GET",
                path,
                new byte[0],
                host.isEmpty() ? Map.of() : Map.of("Host", host),
                timeout,
                (connection, response) -> {
                    String body = new String(response.readAllBytes(), StandardCharsets.UTF_8);
                    release(connection, response);
                    return response.status / 100 == 2 ? Optional.of(body) : Optional.empty();
                });
    }

    /// Sends a POST request.
    ///
    /// @throws IOException also if the response is an error; its text is the message
    public JsonNode post(String path, Object body, Duration timeout) throws IOException {
        return ask("POST", path, JSON.writeValueAsBytes(body), Map.of(), timeout, JsonApi::answer);
    }

    /// Sends a POST request whose response is a stream of answers, which ends at the latest after the time-out.
    public MappingIterator<JsonNode> stream(String path, Object body, Duration timeout)
            throws IOException {
        return ask(
                "POST",
                path,
                JSON.writeValueAsBytes(body),
                Map.of(),
                timeout,
                (connection, response) -> JSON.readerFor(JsonNode.class).readValues(response));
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
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Decodes bytes. Many servers omit empty values, so a missing node is an empty text.
    public static String text(JsonNode base64) {
        return new String(Base64.getDecoder().decode(base64.asText("")), StandardCharsets.UTF_8);
    }

    private interface Reader<T> {
        T read(HttpConnection connection, HttpConnection.Response response) throws IOException;
    }

    /// A server that does not know the path has done nothing, and may know the older one.
    private <T> T ask(
            String method,
            String path,
            byte[] body,
            Map<String, String> headers,
            Duration timeout,
            Reader<T> reader)
            throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        HttpConnection connection = CONNECTIONS.get().to(server, timeout);
        try {
            HttpConnection.Response response =
                    connection.ask(method, path, body, headers, deadline);
            if (response.status != 404 || olderPaths.isEmpty() || !path.startsWith(paths)) {
                return reader.read(connection, response);
            }
            var unused = response.readAllBytes();
            release(connection, response);
        } catch (IOException e) {
            connection.close();
            throw e;
        }
        Duration left = Duration.ofNanos(deadline - System.nanoTime());
        String older = olderPaths + path.substring(paths.length());
        return new JsonApi(server).ask(method, older, body, headers, left, reader);
    }

    private static JsonNode answer(HttpConnection connection, HttpConnection.Response response)
            throws IOException {
        JsonNode answer = JSON.readTree(body(response));
        release(connection, response);
        return answer;
    }

    private static byte[] body(HttpConnection.Response response) throws IOException {
        if (response.status != 200) {
            String text = new String(response.readAllBytes(), StandardCharsets.UTF_8);
            throw new IOException("HTTP %s: %s".formatted(response.status, text.strip()));
        }
        return response.readAllBytes();
    }

    /// Call it when the whole response has been read.
    private static void release(HttpConnection connection, HttpConnection.Response response) {
        if (response.isLast()) {
            connection.close();
        } else {
            CONNECTIONS.get().keep(connection);
        }
    }
}
