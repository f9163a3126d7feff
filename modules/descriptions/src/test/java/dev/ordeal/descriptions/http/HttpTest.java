package dev.ordeal.descriptions.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.ordeal.descriptions.ScriptedServer;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@Tag("landing")
final class HttpTest {

    private static final Duration LONG = Duration.ofSeconds(50);

    @Test
    void oneConnectionCarriesBodiesOfEachKind() throws IOException {
        String answers =
                "HTTP/1.1 404 Not Found\r\ncontent-length: 3\r\n\r\none"
                        + "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
                        + "a;x=y\r\n0123456789\r\n2\r\n\r\n\r\n0\r\nTrailer: 1\r\n\r\n"
                        + "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 4\r\n\r\nlast";
        List<String> seen = new ArrayList<>();
        try (ScriptedServer server = new ScriptedServer(answers);
                HttpConnection connection =
                        new HttpConnection(Endpoint.plain(server.address()), LONG)) {
            for (int i = 0; i < 3; i++) {
                long deadline = System.nanoTime() + LONG.toNanos();
                var request = connection.write("GET", "/", Map.of(), new byte[0], deadline);
                var response = connection.readResponse(request, deadline);
                String body = new String(response.readAllBytes(), UTF_8);
                seen.add(response.status + " " + body + " " + response.isLast);
            }
        }
        assertThat(seen)
                .containsExactly("404 one false", "200 0123456789\r\n false", "200 last true");
    }

    /// A response that a crash has cut off must never pass for a shorter one.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n12",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n01\r\n1\r\n01\r\n2\r\n0\r\n\r\n"
            })
    void aResponseThatEndsAnywhereTooEarlyHasAnUnknownOutcome(String whole) throws IOException {
        assertThat(send(whole).body()).isEqualTo("12");
        for (int length = 0; length < whole.length(); length++) {
            String part = whole.substring(0, length);
            assertThatExceptionOfType(IOException.class)
                    .as(part)
                    .isThrownBy(() -> send(part))
                    .isNotInstanceOf(ConnectException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.0 200\nContent-Length: 2\n\n12",
                "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nContent-Length: 2\r\n\r\n12",
                "HTTP/1.1 200 OK\r\nContent-Length : 2\r\n\r\n12",
                "HTTP/1.1 103 Early Hints\r\n\r\nHTTP/1.1 200 OK\r\n\r\n12"
            })
    void theResponsesOfSimpleServersAreRead(String answer) throws IOException {
        assertThat(send(answer).body()).isEqualTo("12");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-ERR unknown command\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: two\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n"
            })
    void anAnswerInAnotherProtocolIsNamed(String answer) {
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> send(answer))
                .withMessageContaining("does not answer in HTTP");
    }

    private static HttpSession.Response send(String answer) throws IOException {
        try (ScriptedServer server = ScriptedServer.closingAfter(answer);
                HttpSession session = new HttpSession(Endpoint.plain(server.address()))) {
            return session.send(
                    new HttpSession.Request("GET", "/", Map.of(), Payload.NONE),
                    System.nanoTime() + LONG.toNanos());
        }
    }
}
