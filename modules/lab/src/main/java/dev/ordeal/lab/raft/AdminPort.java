package dev.ordeal.lab.raft;

import static dev.ordeal.checker.io.Json.JSON;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.ClockReading;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.systems.http.JsonApi;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// Sends requests to the admin port of a node of our own service, over HTTP.
///
/// @param token the file with the node's token, which the node writes at each start
record AdminPort(Address address, Path token) {
    boolean answersOk(Duration timeout) throws IOException {
        return send("GET", "/health", timeout).length > 0;
    }

    NodeStatus status(Duration timeout) throws IOException {
        JsonNode status = json("/status", timeout);

        return new NodeStatus(
                new NodeId(required(status, "node").asText()),
                required(status, "incarnation").asLong(),
                required(status, "role").asText(),
                required(status, "term").asLong(),
                status.path("leader").isTextual()
                        ? Optional.of(new NodeId(status.path("leader").asText()))
                        : Optional.empty(),
                required(status, "commitIndex").asLong(),
                required(status, "appliedIndex").asLong(),
                required(status, "lastIndex").asLong(),
                required(status, "digest").asText(),
                names(required(status, "voters")),
                names(required(status, "learners")),
                required(status, "storm").asBoolean());
    }

    private static SortedSet<NodeId> names(JsonNode list) {
        SortedSet<NodeId> names = new TreeSet<>();
        list.forEach(name -> names.add(new NodeId(name.asText())));
        return names;
    }

    ClockReading clock(Duration timeout) throws IOException {
        JsonNode clock = json("/clock", timeout);
        return new ClockReading(
                required(clock, "wallNanos").asLong(), required(clock, "monotonicNanos").asLong());
    }

    /// Changes something on the node.
    void change(String path, Duration timeout) throws IOException {
        send("POST", path, timeout);
    }

    boolean flag(String path, Map<String, String> query, String name, Duration timeout)
            throws IOException {
        String asked =
                query.entrySet().stream()
                        .map(e ->
                                e.getKey()
                                        + "="
                                        + URLEncoder.encode(e.getValue(), StandardCharsets.UTF_8))
                        .collect(joining("&"));
        return required(json(path + "?" + asked, timeout), name).asBoolean();
    }

    private JsonNode json(String pathAndQuery, Duration timeout) throws IOException {
        return JSON.readTree(send("GET", pathAndQuery, timeout));
    }

    private static JsonNode required(JsonNode answer, String name) throws IOException {
        JsonNode value = answer.get(name);
        if (value == null) {
            throw new IOException("no \"" + name + "\" in " + answer);
        }
        return value;
    }

    private byte[] send(String method, String pathAndQuery, Duration timeout) throws IOException {
        Map<String, String> headers = Map.of();
        if (Files.exists(token)) {
            String secret = Files.readString(token).strip();
            // A power failure can leave zeros there, until the node starts again.
            if (secret.chars().anyMatch(Character::isISOControl)) {
                throw new IOException("the node has not written its token yet");
            }
            headers = Map.of("Authorization", "Bearer " + secret);
        }
        return new JsonApi(address).send(method, pathAndQuery, headers, timeout);
    }
}
