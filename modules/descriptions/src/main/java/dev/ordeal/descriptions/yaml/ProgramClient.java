package dev.ordeal.descriptions.yaml;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.history.Marks;
import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One lane of a [ClientProgram]: the client of one node for one process.
///
/// @param isOwn whether the answers of an operation go into the history as they are
record ProgramClient(ClientProgram program, Placement node, long lane, Predicate<String> isOwn)
        implements Client {
    /// The time for the program to load and to connect.
    static final Duration SET_UP_WAIT = Duration.ofSeconds(30);

    /// Sends the operation `setup`, with which the program prepares what it needs.
    ///
    /// @param inside has the addresses at which the nodes reach each other
    /// @throws IOException if the program says that this failed
    void setUp(Placement inside) throws Exception {
        ObjectNode request = request(TestedSystem.SETUP, null, null);
        ArrayNode nodes = request.putArray("nodes");
        node.addresses()
                .forEach((id, ports) -> {
                    ObjectNode entry = nodes.addObject().put("name", id.name());
                    if (ports.containsKey(TestedSystem.CLIENT)) {
                        entry.put("node", node.address(id, TestedSystem.CLIENT).toString());
                    }
                    ObjectNode addresses = entry.putObject("addresses");
                    ports.keySet()
                            .forEach(port ->
                                    addresses.put(port, inside.address(id, port).toString()));
                });
        JsonNode answer = program.setUp(request, SET_UP_WAIT);
        String type = answer.path("type").asText("");
        if (!List.of("ok", "fail", "info").contains(type)) {
            throw new ClusterException(
                    "the client program answered setup with %s: its type must be ok, fail or info"
                            .formatted(answer));
        }
        if (!type.equals("ok")) {
            throw new IOException("the client program answered setup with " + answer);
        }
    }

    @Override
    public Completion invoke(Operation operation, Duration timeout) throws Exception {
        ObjectNode request = request(operation.f(), operation.key(), operation.argument());
        return completion(operation, program.ask(request, timeout));
    }

    private ObjectNode request(String f, @Nullable String key, @Nullable Object value) {
        ObjectNode request =
                JSON.createObjectNode()
                        .put("id", 0)
                        .put("lane", lane)
                        .put("node", node.address(TestedSystem.CLIENT).toString())
                        .put("name", node.id().name())
                        .put("f", f);
        if (key != null) {
            request.put("key", key);
        }
        return value == null ? request : request.set("value", JSON.valueToTree(value));
    }

    /// An invalid response is an unknown outcome, because the operation may have happened.
    private Completion completion(Operation operation, JsonNode line) {
        String error = line.path("error").asText("");
        long version = line.path("version").asLong(Completion.NO_VERSION);
        JsonNode value = line.get("value");
        return switch (line.path("type").asText("")) {
            case "ok" ->
                    value == null
                            ? new Completion.Ok(new Result.Unknown(), version)
                            : Completion.saw(
                                    isOwn.test(operation.f())
                                            ? JSON.convertValue(value, Object.class)
                                            : program.value(value),
                                    version);
            case "fail" ->
                    line.path("observed").asBoolean()
                                    || Marks.read(line.path("observed").asText()).orElse(false)
                            ? new Completion.Refused(version)
                            : new Completion.Failed(
                                    error.isEmpty() ? "the client says that it failed" : error);
            case "info" ->
                    new Completion.Unknown(error.isEmpty() ? "the client does not know" : error);
            default ->
                    new Completion.Unknown(
                            "the client program answered with a type that is none of ok, fail, info: "
                                    + line);
        };
    }

    @Override
    public void close() {
        program.endLane(request("close", null, null));
    }
}
