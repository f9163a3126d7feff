package dev.ordeal.systems.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import dev.ordeal.descriptions.ScriptedServer;
import dev.ordeal.descriptions.http.Http;
import dev.ordeal.descriptions.http.Tls;
import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A call ends at its time limit wherever the server stalls, and its exception says what has happened.
@Timeout(60)
@Tag("landing")
final class JsonApiTest {
    private static final Duration SHORT = Duration.ofMillis(200);

    /// For the part that does arrive, also on a busy machine.
    private static final Duration ENOUGH = Duration.ofSeconds(5);

    private static final Duration LONG = Duration.ofSeconds(50);

    private static final String HEAD = "HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"", "HTTP/1.1 200 OK\r\n", HEAD, HEAD + "{\"a\":"})
    void aServerThatStallsAnywhereIsLeft(String answer) throws IOException {
        try (ScriptedServer server = new ScriptedServer(answer)) {
            assertThatExceptionOfType(HttpTimeoutException.class)
                    .isThrownBy(() -> new JsonApi(server.address()).get("/health", SHORT));
        }
    }

    @Test
    void aStreamThatStallsIsLeft() throws IOException {
        try (ScriptedServer server = new ScriptedServer(HEAD + "{\"a\":1}\n");
                MappingIterator<JsonNode> answers =
                        new JsonApi(server.address()).stream("/watch", Map.of(), ENOUGH)) {
            assertThat(answers.nextValue().path("a").asInt()).isEqualTo(1);
            assertThatExceptionOfType(IOException.class).isThrownBy(answers::hasNextValue);
        }
    }

    @Test
    void aServerThatDoesNotReadIsLeft() throws IOException {
        try (ServerSocket paused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            JsonApi api = new JsonApi(new Address("127.0.0.1", paused.getLocalPort()));
            assertThatExceptionOfType(HttpTimeoutException.class)
                    .isThrownBy(() -> api.post("/", "x".repeat(16 << 20), SHORT));
        }
    }

    @Test
    void anErrorHasItsText() throws IOException {
        String answer =
                "HTTP/1.1 503 No\r\nConnection: close\r\nContent-Length: 9\r\n\r\nno leader";
        try (ScriptedServer server = new ScriptedServer(answer)) {
            assertThatExceptionOfType(IOException.class)
                    .isThrownBy(() -> new JsonApi(server.address()).post("/put", Map.of(), LONG))
                    .withMessage("HTTP 503: no leader");
        }
    }

    /// Clients rely on it: nothing was sent, and so nothing happened.
    @Test
    void aRefusedConnectionIsToldFromATimeOut() throws IOException {
        // The port is held, so that no other program listens on it, but nobody listens here either.
        try (Socket held = new Socket()) {
            held.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            URI nobody = URI.create("http://127.0.0.1:" + held.getLocalPort());
            assertThatExceptionOfType(ConnectException.class)
                    .isThrownBy(() -> Http.probe(nobody, "", Tls.DEFAULT, ENOUGH));
            JsonApi api = new JsonApi(new Address("127.0.0.1", held.getLocalPort()));
            assertThatExceptionOfType(ConnectException.class).isThrownBy(() -> api.get("/", LONG));
        }
    }
}
