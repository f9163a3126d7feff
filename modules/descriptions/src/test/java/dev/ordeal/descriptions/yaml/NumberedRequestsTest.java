package dev.ordeal.descriptions.yaml;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.RepeatedRequests.Repeater;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests with `{client}` and `{request_number}`, and their repetition.
final class NumberedRequestsTest {
    private static final Duration WAIT = Duration.ofSeconds(30);
    private static final int CLIENTS = 4;

    @TempDir private Path directory;
    private final List<String> received = new CopyOnWriteArrayList<>();

    private YamlSystem read(String write, String keys) throws IOException {
        String text =
                """
                name: store
                ports: {client: 8000}
                start: [store]
                claims: {register: linearizable}
                %s
                operations:
                  read: {http: "GET /{key}/{client}/{request_number}", version: ETag}
                  cas: {http: "PUT /{key}/{client}/{request_number}?version={version}", body: "{value}"}
                  write: %s
                """
                        .formatted(keys, write);
        return new YamlSystem(
                Description.read(Files.writeString(directory.resolve("ordeal.yaml"), text)));
    }

    /// Every key has the value 1, and each answer has another version.
    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            received.add(
                    "%s %s %s %s"
                            .formatted(
                                    exchange.getRequestMethod(),
                                    exchange.getRequestURI(),
                                    exchange.getRequestHeaders().getOrDefault("Id", List.of()),
                                    new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
            exchange.getResponseHeaders().add("ETag", "v" + received.size());
            exchange.sendResponseHeaders(200, 1);
            exchange.getResponseBody().write('1');
        }
    }

    /// Sends a change from an added client, and then again on another connection.
    private void sendTwice(YamlSystem system, Operation change) throws Exception {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        Placement node = Placements.placeSingleNode(server.getAddress().getPort(), directory);
        system.beginRun(CLIENTS, List::of, flow -> {});
        system.addClient(7);
        OperationId id = system.identifyNextRequest(7).orElseThrow();
        try (Client first = system.open(node, 7);
                Repeater second = (Repeater) system.open(node, 7)) {
            assertThat(first.invoke(change, WAIT)).isInstanceOf(Completion.Ok.class);
            assertThat(second.again(change, id, WAIT)).isInstanceOf(Completion.Ok.class);
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {http: "PUT /{key}/{value}/{client}/{request_number}"}                               | | PUT /k1/9/4/1 []
                    {http: "PUT /{key}", body: "{value} {client} {request_number}"}                      | | PUT /k1 [] 9 4 1
                    {http: "PUT /{key}/{value}", headers: {Id: "{client}-{request_number}"}}             | | PUT /k1/9 [4-1]
                    {steps: [{http: GET /form}, {http: "PUT /{key}/{value}/{client}/{request_number}"}]} | | PUT /k1/9/4/1 []
                    {http: "PUT /{key}/{value}"} | http: {headers: {Id: "{client}-{request_number}"}}      | PUT /k1/9 [4-1]
                    """)
    void aCopyHasTheClientAndTheNumberOfTheFirstRequest(String write, String keys, String request)
            throws Exception {
        YamlSystem system = read(write, keys == null ? "" : keys);
        assertThat(system.deduplication().covers().test("write")).isTrue();

        sendTwice(system, Operation.write("k1", "9"));

        assertThat(received)
                .map(String::strip)
                .filteredOn(line -> line.startsWith("PUT"))
                .containsExactly(request, request);
    }

    @Test
    void aCopyOfACompareAndSetHasItsFirstVersion() throws Exception {
        sendTwice(read("{http: \"PUT /{key}/{value}\"}", ""), Operation.cas("k1", "1", "9"));

        assertThat(received)
                .containsExactly(
                        "GET /k1/4/1 [] ",
                        "PUT /k1/4/2?version=v1 [] 9",
                        "PUT /k1/4/2?version=v1 [] 9");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{http: 'PUT /{key}/{value}/{client}'}",
                "{http: 'PUT /{key}/{value}/{request_number}'}",
                "{steps: [{http: POST /open}, {http: 'PUT /{key}/{value}/{client}/{request_number}'}]}"
            })
    void aChangeThatTheServerCannotRecognizeIsNotRepeated(String write) throws IOException {
        assertThat(read(write, "").deduplication().covers().test("write")).isFalse();
    }

    @Test
    void statementsCanBeNumberedAndTheKeyNeedsNumbers() throws IOException {
        String description =
                """
                name: store
                ports: {client: 8000}
                start: [store]
                database: {driver: postgresql, name: app, user: app}
                claims: {counter: linearizable}
                deduplicates: true
                operations:
                  read: {sql: "select n from counters where name = {key}"}
                  increment: {sql: "select add_once({key}, {value}, %s)"}
                """;
        Path file = directory.resolve("ordeal.yaml");

        Files.writeString(file, description.formatted("{client}, {request_number}"));
        assertThat(
                        new YamlSystem(Description.read(file))
                                .deduplication()
                                .covers()
                                .test("increment"))
                .isTrue();

        Files.writeString(file, description.formatted("{client}"));
        assertThatThrownBy(() -> Description.read(file)).hasMessageContaining("deduplicates needs");
    }

    @Test
    void aKeyTakesThePromiseBack() throws IOException {
        assertThat(
                        read("{http: \"PUT /{key}/{value}\"}", "deduplicates: false")
                                .deduplication()
                                .isTurnedOff())
                .isTrue();
    }
}
